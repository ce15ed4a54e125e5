using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain.Tests.Recovery;

public sealed class SnapshotStartTests
{
    [Fact]
    public async Task A_start_takes_up_the_newest_snapshot_and_executes_the_rest()
    {
        using TempDirectory directory = new();
        await using LoneNode node = new(directory.Path);
        (Digest tip, Digest root) = await WithSnapshotsAsync(node);

        node.Start(snapshotEntriesMin: 1_000);
        long snapshot = node.Store.Snapshots.ReadHeads()[0].Height;
        Assert.InRange(snapshot, 2, node.Desk.State.Height - 1);
        Assert.Equal((tip, root), (node.Desk.State.Tip, node.Desk.State.StateRoot));
        Assert.True(node.Said($"replayed the blocks after {snapshot} in"));
        // What came from the snapshot takes part as before.
        await node.GrowAsync(node.Desk.State.Height + 3);
    }

    [Fact]
    public async Task A_damaged_snapshot_is_skipped_for_an_older_one_and_then_for_the_chain()
    {
        using TempDirectory directory = new();
        await using LoneNode node = new(directory.Path);
        (Digest tip, _) = await WithSnapshotsAsync(node);

        Damage(directory.Path, "UPDATE parts SET bytes = x'00' "
            + "WHERE height = (SELECT max(height) FROM heads)");
        node.Start(snapshotEntriesMin: 1_000);
        Assert.True(node.Said("is unusable: part 0 is missing or damaged"));
        Assert.Equal(tip, node.Desk.State.Tip);
        Assert.Single(node.Store.Snapshots.ReadHeads());
        await node.StopAsync();

        Damage(directory.Path, "UPDATE heads SET bytes = x'00'");
        node.Start(snapshotEntriesMin: 1_000);
        Assert.True(node.Said("replayed the blocks after 0 in"));
        Assert.Equal(tip, node.Desk.State.Tip);
    }

    [Fact]
    public async Task A_snapshot_whose_rows_are_not_those_of_the_seal_is_not_used()
    {
        using TempDirectory directory = new();
        await using LoneNode node = new(directory.Path);
        (Digest tip, _) = await WithSnapshotsAsync(node);
        using (SnapshotStore snapshots = SnapshotStore.Open(directory.Path))
        {
            // Sound by its checksum: an older state under a newer name.
            SnapshotHead[] heads = [.. snapshots.ReadHeads()];
            Assert.Equal(2, heads.Length);
            byte[] older = snapshots.ReadPart(heads[1].Height, 0)!;
            snapshots.WritePart(heads[0].Height, 0, older);
        }

        node.Start(snapshotEntriesMin: 1_000);
        Assert.True(node.Said("is unusable: the rows' root is"));
        Assert.Equal(tip, node.Desk.State.Tip);
    }

    [Fact]
    public async Task A_file_that_holds_no_snapshots_is_replaced()
    {
        using TempDirectory directory = new();
        await using LoneNode node = new(directory.Path);
        (Digest tip, _) = await WithSnapshotsAsync(node);
        await File.WriteAllTextAsync(
            System.IO.Path.Combine(directory.Path, SnapshotStore.FileName),
            new string('x', 8_192),
            TestContext.Current.CancellationToken);

        node.Start(snapshotEntriesMin: 1_000);
        Assert.Equal(tip, node.Desk.State.Tip);
        Assert.Empty(node.Store.Snapshots.ReadHeads());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_file_that_opens_and_is_malformed_further_in_is_replaced_when_it_is_read(
        bool isNewest)
    {
        using TempDirectory directory = new();
        await using LoneNode node = new(directory.Path);
        (Digest tip, _) = await WithSnapshotsAsync(node);
        // A row that fills a page, so that the two snapshots never share one.
        Damage(
            directory.Path,
            """
            UPDATE parts SET bytes = zeroblob((SELECT page_size FROM pragma_page_size) - 100)
            WHERE height = (SELECT min(height) FROM heads)
            """);
        TornFile.BreakLeaf(directory.Path, "parts", SnapshotStore.FileName, isNewest);

        node.Start(snapshotEntriesMin: 1_000);
        Assert.Equal(isNewest, node.Said("is unusable: part 0 is missing or damaged"));
        Assert.Equal(tip, node.Desk.State.Tip);
        if (!isNewest)
        {
            // A peer may ask for any that it was offered.
            long older = node.Store.Snapshots.ReadHeads()[1].Height;
            Assert.Null(node.Store.Snapshots.ReadPart(older, 0));
        }

        Assert.Empty(node.Store.Snapshots.ReadHeads());
        await node.StopAsync();

        // The file works again.
        node.Start(snapshotEntriesMin: 10);
        await node.GrowAsync(node.Desk.State.Height + 10);
        while (node.Store.Snapshots.ReadHeads().Count == 0)
        {
            await node.GrowAsync(node.Desk.State.Height + 1);
        }
    }

    [Fact]
    public async Task A_node_that_stops_gives_its_snapshot_up_without_a_warning()
    {
        using TempDirectory directory = new();
        await using LoneNode node = new(directory.Path);
        await WithSnapshotsAsync(node);
        node.Open(long.MaxValue);
        StartPoint standing = new SnapshotKeeper(node.Store, node).Newest(node.Genesis)!;
        node.Store.Snapshots.Remove(standing.State.Height);
        node.Lines.Clear();

        SnapshotKeeper stopped = new(node.Store, node, entriesMin: 1);
        stopped.Consider(() => standing, standing.State, new CancellationToken(canceled: true));
        await stopped.Writing;
        Assert.Single(node.Store.Snapshots.ReadHeads());
        Assert.Empty(node.Lines);

        SnapshotKeeper running = new(node.Store, node, entriesMin: 1);
        running.Consider(() => standing, standing.State, TestContext.Current.CancellationToken);
        await running.Writing;
        Assert.Equal(standing.State.Height, node.Store.Snapshots.ReadHeads()[0].Height);
    }

    [Fact]
    public async Task A_node_has_not_stopped_while_its_snapshot_is_at_work()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        using TempDirectory directory = new();
        using TempDirectory beside = new();
        using ManualResetEventSlim released = new();
        TaskCompletionSource held = new(TaskCreationOptions.RunContinuationsAsynchronously);
        await using LoneNode node = new(directory.Path);
        node.Hear = line =>
        {
            if (line.StartsWith("Wrote a snapshot of block", StringComparison.Ordinal))
            {
                held.SetResult();
                released.Wait(stop);
            }
        };
        node.Start(snapshotEntriesMin: 1);
        Rules rules = node.Desk.State.Rules;
        await node.Desk.SubmitAsync(new SetRules(rules with { Version = 2 }), stop);
        await held.Task.WaitAsync(stop);

        Task stopping = node.StopAsync();
        // Another node lives a whole life meanwhile.
        await using (LoneNode other = new(beside.Path))
        {
            other.Start(long.MaxValue);
            await other.GrowAsync(10);
        }

        bool hasStopped = stopping.IsCompleted;
        released.Set();
        await stopping;
        node.Open(long.MaxValue);
        Assert.False(hasStopped);
        Assert.Single(node.Store.Snapshots.ReadHeads());
    }

    private static void Damage(string directory, string sql)
    {
        using SqliteConnection file = SqliteFiles.Connect(
            System.IO.Path.Combine(directory, SnapshotStore.FileName), SqliteOpenMode.ReadWrite);
        file.Execute(sql);
    }

    /// <summary>Forty blocks with a snapshot now and then; the node is stopped.</summary>
    private static async Task<(Digest Tip, Digest Root)> WithSnapshotsAsync(LoneNode node)
    {
        node.Start(snapshotEntriesMin: 10);
        await node.GrowAsync(40);
        while (node.Store.Snapshots.ReadHeads().Count < 2)
        {
            await node.GrowAsync(node.Desk.State.Height + 1);
        }

        await node.StopAsync();
        // No snapshot of the tip: there is something left to execute.
        node.Start(snapshotEntriesMin: 100_000);
        await node.GrowAsync(node.Desk.State.Height + 2);
        (Digest, Digest) end = (node.Desk.State.Tip, node.Desk.State.StateRoot);
        await node.StopAsync();
        return end;
    }
}
