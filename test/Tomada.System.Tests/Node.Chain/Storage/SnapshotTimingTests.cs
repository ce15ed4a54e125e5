using Tomada.Node.Chain.Tests.Recovery;
using Tomada.Node.Common;

namespace Tomada.Node.Chain.Tests.Storage;

public sealed class SnapshotTimingTests
{
    [Theory]
    [InlineData(50, 10_000)]
    [InlineData(60_000, 10_000)]
    [InlineData(320_000, 20_000)]
    [InlineData(2_000_000, 125_000)]
    public void The_interval_follows_the_cost_of_a_snapshot(long records, long entries) =>
        Assert.Equal(entries, SnapshotKeeper.IntervalOf(
            records, NodeLimits.SnapshotEntriesMin, NodeLimits.SnapshotPause));

    [Theory]
    [InlineData(500, 10_000)]
    [InlineData(60_000, 60_000)]
    [InlineData(320_000, 100_000)]
    [InlineData(2_000_000, 125_000)]
    public void Right_after_a_snapshot_the_next_one_waits_longer(long records, long entries) =>
        Assert.Equal(entries, SnapshotKeeper.IntervalOf(
            records, NodeLimits.SnapshotEntriesMin, NodeLimits.SnapshotPause / 2));

    [Fact]
    public async Task A_stop_writes_a_snapshot_only_if_it_saves_a_long_replay()
    {
        using TempDirectory directory = new();
        await using LoneNode node = new(directory.Path);
        node.Start(long.MaxValue);
        await node.GrowAsync(10);
        await node.StopAsync();

        ReplicationLoop loop = node.Open(long.MaxValue);
        long entries = node.Desk.State.Size;
        loop.WriteSnapshotAtStop();
        loop.WriteSnapshotAtStop(replayMin: entries + 1);
        Assert.Empty(node.Store.Snapshots.ReadHeads());
        loop.WriteSnapshotAtStop(replayMin: entries);
        await node.StopAsync();

        node.Lines.Clear();
        node.Open(long.MaxValue).WriteSnapshotAtStop(replayMin: 1);
        Assert.Equal(entries, node.Desk.State.Size);
        Assert.False(node.Said("replayed the blocks"));
        Assert.False(node.Said("Wrote a snapshot"));
    }
}
