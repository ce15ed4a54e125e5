using Tomada.Node.Chain.Tests.Recovery;
using Tomada.Node.Chain.Tests.Storage;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Replication;
using AppendedBlock = Tomada.Node.Storage.AppendedBlock;

namespace Tomada.Node.Chain.Tests.History;

/// <summary>The gap that a node with its own history has after loading a peer's snapshot.</summary>
public sealed class HistoryGapTests
{
    private const long Never = long.MaxValue;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_gap_is_filled_without_reading_the_blocks_below_the_last_own_snapshot()
    {
        using TempDirectory first = new();
        using TempDirectory second = new();
        await using LoneNode founder = new(first.Path);
        await using LoneNode behind = new(second.Path, founder);
        long own = await FallBehindAsync(founder, behind);

        // The blocks of the gap are withheld, while the node writes more snapshots than it keeps.
        long peers = founder.Store.Snapshots.ReadHeads()[0].Height;
        founder.Forge = message =>
            message is PeerMessage.BlockAnswer { Blocks: [var lowest, ..] } && lowest.Height < peers
                ? null
                : message;
        behind.Reach(LoneNode.Self);
        ReplicationLoop loop = behind.Open(snapshotEntriesMin: 1);
        await loop.SyncAsync(gapMin: 1, Stop);
        behind.Run(loop);
        NodeStore store = behind.Store;
        await GrowUntilAsync(founder, () => store.Snapshots.ReadHeads()
            .Count(each => each.Height > peers) == NodeLimits.SnapshotsKept);
        await Eventually.UntilAsync(() => behind.Published.View.Height >= own);
        Assert.NotNull(store.History.Hole(HistoryPart.Retired, peers));

        // A pruned node would never replay the gap.
        Assert.Equal(1, await OldBlocksTests.PruneAsync(behind));

        // Reading one of these blocks would report it as damaged.
        store.Write(db => db.Execute("UPDATE blocks SET sha256 = x'' WHERE height < ?1", own));
        founder.Forge = message => message;
        await Eventually.UntilAsync(() => store.History.Hole(HistoryPart.Retired, peers) is null);
        Assert.Empty(store.Chain.SetDamagedAside());
        Assert.False(behind.Said("does not match its checksum"));

        await GrowUntilAsync(founder, () => store.Snapshots.ReadHeads()[^1].Height > peers);
    }

    [Fact]
    public void The_rest_of_a_gap_follows_its_newest_stored_block()
    {
        using TempDirectory directory = new();
        using NodeStore store = NodeStore.Open(directory.Path);
        store.Chain.Adopt(BlockAt(4), []);
        MissingBlocks gap = new(1, 3);
        Assert.Equal(gap, store.Chain.Narrow(gap));
        store.Chain.WriteMissing([BlockAt(1), BlockAt(2)]);
        Assert.Equal(new MissingBlocks(3, 3), store.Chain.Narrow(gap));
        store.Chain.WriteMissing([BlockAt(3)]);
        Assert.Null(store.Chain.Narrow(gap));

        static AppendedBlock BlockAt(long height) => new(height, height, [1], [2], []);
    }

    /// <summary>Lets a node follow and stop. Returns the height of its last snapshot.</summary>
    private static async Task<long> FallBehindAsync(LoneNode founder, LoneNode behind)
    {
        founder.Start(snapshotEntriesMin: 10);
        behind.Start(snapshotEntriesMin: 10);
        founder.Reach(LoneNode.Peer);
        behind.Reach(LoneNode.Self);

        // In edition 1, nothing leaves the state, so nothing is replayed.
        Assert.True(founder.Desk.State.Edition.LetsGoOfWhatEnded);
        await GrowUntilAsync(
            founder, () => behind.Store.Snapshots.ReadHeads() is [{ Height: > 3 }, ..]);
        founder.Forge = _ => null;
        await behind.StopAsync();

        behind.Open(Never);
        (long own, long tip) =
            (behind.Store.Snapshots.ReadHeads()[0].Height, behind.Store.Chain.TipHeight);
        await behind.StopAsync();
        await GrowUntilAsync(
            founder, () => founder.Store.Snapshots.ReadHeads()[0].Height > tip + 5);
        return own;
    }

    private static async Task GrowUntilAsync(LoneNode founder, Func<bool> isDone)
    {
        while (!isDone())
        {
            await founder.GrowAsync(founder.Desk.State.Height + 1);
        }
    }
}
