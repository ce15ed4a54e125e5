using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Control.Staff;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.Tests.Control;

/// <summary>A transaction's audit entry shares its sync, and is never lost.</summary>
public sealed class TransactionAuditTests
{
    // The rules reject it, but in a block.
    private static readonly ClosePeriod s_rejected = new(9);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_entry_that_missed_the_database_is_recovered_once()
    {
        await using TestNetwork network = new(founders: 1);
        InProcessNode node = network.Add();
        await network.StartAsync(Stop);
        SubmitAnswer stored, missed;
        using (ControlClient control = ControlClient.Open(node.Data))
        {
            stored = await control.SubmitAsync(s_rejected, Stop);
            Execute(
                node,
                "CREATE TRIGGER broken BEFORE INSERT ON audit_log "
                + "BEGIN SELECT RAISE(FAIL, 'disk is full'); END");
            missed = await control.SubmitAsync(s_rejected, Stop);

            // The failure is known now, so a further change is not made.
            long size = node.Ledger.State.Size;
            await Assert.ThrowsAnyAsync<Exception>(() => control.SubmitAsync(s_rejected, Stop));
            Assert.Equal(size, node.Ledger.State.Size);
            Execute(node, "DROP TRIGGER broken");
        }

        await node.StopAsync();
        await node.StartAsync(Stop);

        Assert.Equal(
            [$"ClosePeriod {missed.Id} ", $"ClosePeriod {stored.Id} 409"], await ReadAsync(node));
        Assert.Empty(NotesOf(node));
    }

    [Fact]
    public async Task Notes_are_released_once_their_entries_are_synced()
    {
        const int Count = StaffLimits.AuditEntriesPerSync;
        await using TestNetwork network = new(founders: 1);
        InProcessNode node = network.Add();
        await network.StartAsync(Stop);
        using ControlClient control = ControlClient.Open(node.Data);
        await Parallel.ForAsync(
            0, Count, Stop, async (_, stop) => await control.SubmitAsync(s_rejected, stop));
        Assert.Equal(Count, NotesOf(node).Length);

        await control.SubmitAsync(s_rejected, Stop);

        Assert.Single(NotesOf(node));
    }

    [Fact]
    public async Task A_request_that_waits_for_a_block_is_listed_and_then_gets_its_result()
    {
        await using TestNetwork network = new(founders: 2);
        (InProcessNode node, InProcessNode other) = (network.Add(), network.Add());
        await network.StartAsync(Stop);
        await other.StopAsync();
        using ControlClient control = ControlClient.Open(node.Data);

        Task<SubmitAnswer> waiting = control.SubmitAsync(s_rejected, Stop);

        // A standby and shipped events copy this table, also if nobody reads the log.
        await Eventually.UntilAsync(() => Execute(node, "UPDATE audit_log SET time = time") > 0);
        string[] running = await ReadAsync(node);
        await other.StartAsync(Stop);

        string subject = $"ClosePeriod {(await waiting).Id}";
        Assert.Equal([$"{subject} "], running);
        Assert.Equal([$"{subject} 409"], await ReadAsync(node));
    }

    private static string[] NotesOf(InProcessNode node) =>
        node.Services.GetRequiredService<NodeStore>().VoteLog.Notes.List();

    private static int Execute(InProcessNode node, string sql)
    {
        using SqliteConnection db = SqliteFiles.Connect(
            Path.Combine(node.Data, StaffDatabase.FileName), SqliteOpenMode.ReadWrite);
        return db.Execute(sql);
    }

    private static async Task<string[]> ReadAsync(InProcessNode node)
    {
        using ControlClient control = ControlClient.Open(node.Data);
        AuditPageAnswer page = await new StaffClient(control).AuditLogAsync(null, null, Stop);
        return [.. page.Items.Select(each => $"{each.Subject} {each.Status}")];
    }
}
