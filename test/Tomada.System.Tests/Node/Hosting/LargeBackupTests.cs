using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Backup;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Hosting;
using Tomada.Node.Storage;
using Tomada.Primitives;
using static Tomada.Node.Tests.Hosting.TestClockTests;

namespace Tomada.Node.Tests.Hosting;

/// <summary>A whole node that is restored from a backup without its old blocks.</summary>
public sealed class LargeBackupTests
{
    private readonly TestClock _clock = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task It_votes_fetches_its_history_and_issues_the_same_statement(bool isPruned)
    {
        await using TestNetwork network = new(founders: 3, _clock);
        InProcessNode[] nodes = [network.Add(), network.Add(), network.Add()];

        // A node relies only on a member with an earlier ID.
        Array.Reverse(nodes);
        (InProcessNode node, InProcessNode keeper) = (nodes[0], nodes[2]);
        await network.StartAsync(Stop);
        await ClosePeriodAsync(network, node, nodes[1]);
        await WriteSnapshotsAsync(network, node);
        if (isPruned)
        {
            await PruneAsync(network, node);
            await WriteSnapshotsAsync(network, node);
        }

        // Members report their blocks when they connect, and the founders had none then.
        string archive = Path.Combine(network.Folder, "backup");
        await keeper.StopAsync();
        await network.TickDuringAsync(keeper.StartAsync(Stop));
        await network.AdvanceAsync(NodeLimits.OldBlocksPeriod);
        OmittedBlocks omitted = BackUp(node, archive).Omitted!;
        long kept = StoreOf(node).Chain.KeptHeight;
        Assert.Equal((kept, keeper.Ledger.Self), (omitted.From, omitted.KeptBy));
        await SubmitAsync(network, keeper, LedgerWorld.Site(keeper.Ledger.Self));
        StatementPageAnswer expected = await StatementAsync(node);
        long periodEnd = Assert.Single(StoreOf(node).States.PeriodEnds);

        // Without peers, it has its state, but a history only if it could not rebuild one.
        await Task.WhenAll(nodes.Select(each => each.StopAsync()));
        Restore(node, archive);
        node.Launch();
        await network.TickDuringAsync(node.RunningAsync(Stop));
        Assert.Equal([new(omitted.From, omitted.To)], StoreOf(node).Chain.ReadMissing());
        Assert.Equal(isPruned, (await StatementAsync(node)).Complete);
        Assert.NotNull(StoreOf(node).Chain.FindTransaction(
            Assert.Single(BlockRows.TransactionsOf(
                StoreOf(node).Chain.ReadBlock(omitted.To + 1)!)).Id));

        await RejoinAsync(network, nodes);
        StatementPageAnswer actual = await StatementAsync(node);
        Assert.True(actual.Complete);
        Assert.Equivalent(Assert.Single(expected.Items), Assert.Single(actual.Items), strict: true);
        Assert.Equal(expected.Head, actual.Head);
        Assert.True(StoreOf(node).States.Has(periodEnd));
    }

    private static NodeStore StoreOf(InProcessNode node) =>
        node.Services.GetRequiredService<NodeStore>();

    private static ReplicationLoop LoopOf(InProcessNode node) =>
        node.Services.GetRequiredService<ReplicationLoop>();

    private static async Task<StatementPageAnswer> StatementAsync(InProcessNode node)
    {
        using ControlClient control = ControlClient.Open(node.Data);
        return await control.StatementAsync(1, null, null, Stop);
    }

    private static async Task WriteSnapshotsAsync(TestNetwork network, InProcessNode node)
    {
        for (int count = 0; count < NodeLimits.SnapshotsKept; count++)
        {
            long before = node.Ledger.State.Height;
            while (StoreOf(node).Snapshots.ReadHeads().All(each => each.Height <= before))
            {
                await SubmitAsync(network, node, LedgerWorld.Site(node.Ledger.Self));
                LoopOf(node).WriteSnapshotAtStop(replayMin: 1);
            }
        }
    }

    private static void Restore(InProcessNode node, string archive)
    {
        using Restoration restoration =
            Restoration.Stage(archive, null, node.Data, replace: true, BackupSite.Silent);
        LocalRestore.Run(
            restoration.Staging, restoration.Manifest.CreatedAt.ToDateTimeOffset(), events: null,
            review: false, BackupSite.Silent);
        restoration.Install();
    }

    /// <summary>Starts the others, and ends with a quorum that needs the restored node.</summary>
    private static async Task RejoinAsync(TestNetwork network, InProcessNode[] nodes)
    {
        InProcessNode node = nodes[0];
        PublicKey retired = node.Ledger.State.Members[node.Ledger.Self].VotingKey;
        nodes[1].Launch();
        nodes[2].Launch();
        await network.TickDuringAsync(TestNetwork.ReadyAsync(nodes, Stop));
        await network.TickDuringAsync(Eventually.UntilAsync(
            () => node.Ledger.State.Members[node.Ledger.Self].VotingKey != retired
                && StoreOf(node).Chain.ReadMissing() is []));
        await network.SettleAsync();
        await nodes[2].StopAsync();
        Task<TransactionResult> submitted =
            node.Ledger.SubmitAsync(LedgerWorld.Site(node.Ledger.Self), Stop);
        await network.TickDuringAsync(submitted);
        Assert.True((await submitted).IsApplied);
        long height = node.Ledger.State.Height;
        await network.TickDuringAsync(
            Eventually.UntilAsync(() => LoopOf(node).Log.Newest?.Height >= height));
        await network.TickDuringAsync(
            Eventually.UntilAsync(() => StatementAsync(node), page => page.Complete));
    }

    private async Task ClosePeriodAsync(TestNetwork network, InProcessNode emsp, InProcessNode cpo)
    {
        await using InProcessStations station = await OpenStationAsync(network, cpo, _clock);
        await ChargeAsync(network, cpo, await ReserveAsync(network, emsp, slotsAhead: 1));
        await network.TickDuringAsync(Eventually.UntilAsync(
            () => emsp.Ledger.State.Cdrs.Values.Single().State == CdrState.Accepted));
        await SubmitAsync(network, cpo, new ClosePeriod(1));
    }

    private async Task PruneAsync(TestNetwork network, InProcessNode node)
    {
        await network.AdvanceAsync(TimeSpan.FromSeconds(1));
        OldBlocks old = new(
            node.Ledger, StoreOf(node), LoopOf(node).Log, TimeSpan.Zero, _clock,
            NullLogger.Instance);
        old.Consider();
        await network.TickDuringAsync(old.RemoveAsync(Stop));
        Assert.Null(StoreOf(node).Chain.ReadBlock(2));
    }

    private BackupManifest BackUp(InProcessNode node, string archive) =>
        new BackupMaker(node.Data, BackupSite.Silent, _clock) { WholeChainBytesMax = 0 }
            .Run(archive, null);
}
