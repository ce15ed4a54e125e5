using Microsoft.Extensions.Time.Testing;
using Tomada.Consensus;
using Tomada.Node.Common;
using Tomada.Node.Keys;
using Tomada.Node.Sqlite;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain.Tests.Recovery;

/// <summary>A node that must get a block back before it takes part.</summary>
public sealed class MendingTests
{
    private const long Never = long.MaxValue;

    [Fact]
    public async Task Who_has_not_got_the_missing_block_is_asked_again_only_after_the_others()
    {
        using TempDirectory directory = new();
        await using LoneNode node = new(directory.Path);
        node.Start(Never);
        await node.GrowAsync(5);
        Damage(node, 3);
        await node.StopAsync();
        node.Open(Never);
        ChainStart start = new(
            new Replicator(
                new ReplicatorOptions(
                    LoneNode.Self, _ => throw new InvalidOperationException(), Ed25519.Verify),
                node.Genesis),
            node.Store, node, node);
        ChainServer server = new(node.Store, node.Published, node);
        Assert.Equal(2, start.Execute().Count());
        start.Step(new ReplicatorInput.PeersReachable([LoneNode.Peer, LoneNode.Third]), server);

        while (node.Sent.TryRead(out _))
        {
            // What it said while it was whole.
        }

        List<CompanyId?> asked = [];
        for (int turn = 0; turn < 3; turn++)
        {
            start.Step(new ReplicatorInput.Tick(turn, default), server);
            Assert.True(node.Sent.TryRead(out (CompanyId? To, PeerMessage Message) sent));
            Assert.Equal(new PeerMessage.BlockRequest(3), sent.Message);
            asked.Add(sent.To);
            Assert.Empty(start.Step(
                new ReplicatorInput.Received(
                    sent.To!.Value, PeerMessage.Codec.Encode(new PeerMessage.BlockAnswer([]))),
                server));
        }

        Assert.Equal([LoneNode.Peer, LoneNode.Third, LoneNode.Peer], asked);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(NodeLimits.KeptMessagesMax)]
    [InlineData(3 * NodeLimits.KeptMessagesMax)]
    public async Task A_node_catches_up_however_many_messages_arrived_during_its_start(int messages)
    {
        using TempDirectory directory = new();
        await using LoneNode node = new(directory.Path);
        ReplicationLoop loop = node.Open(Never);
        node.Reach(LoneNode.Peer);
        for (int i = 0; i < messages; i++)
        {
            node.Receive(new PeerMessage.Voting(new ConsensusMessage.Tip(100 + i)));
        }

        node.Receive(new PeerMessage.Syncing(new SyncMessage.SnapshotOffered(null, null)));
        await loop.SyncAsync(
            ReplicationLimits.SnapshotGapMin, TestContext.Current.CancellationToken);
        Assert.Equal(0, node.Incoming.Count);
        node.Run(loop);

        Assert.Equal(1, await node.AskedAsync());
    }

    [Fact]
    public async Task Who_fills_a_hole_block_by_block_is_asked_in_turn_with_the_others()
    {
        using TempDirectory directory = new();
        await using LoneNode node = new(directory.Path);
        node.Start(Never);
        await node.GrowAsync(5);
        ConsensusMessage.Decided block = node.Block(3);
        await node.StopAsync();
        node.Open(Never);
        Damage(node, 3);
        Damage(node, 4);
        Assert.Null(ChainRows.Read(node.Store, 3));
        Assert.Null(ChainRows.Read(node.Store, 4));
        while (node.Sent.TryRead(out _))
        {
            // What it said while it was whole.
        }

        using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(
            TestContext.Current.CancellationToken);
        ChainRepair repair = new(node.Store, node, new FakeTimeProvider(), node, node.Genesis)
        {
            Reachable = [LoneNode.Peer, LoneNode.Third],
        };
        Task running = repair.Prepare().RunAsync(new FakeTimeProvider(), node, stop.Token);
        Assert.Equal(
            (LoneNode.Peer, new PeerMessage.BlockRequest(3)),
            await node.Sent.ReadAsync(stop.Token));
        repair.Offer(new OlderBlocks(LoneNode.Peer, [block]));
        Assert.Equal(
            (LoneNode.Third, new PeerMessage.BlockRequest(4)),
            await node.Sent.ReadAsync(stop.Token));
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
    }

    [Fact]
    public async Task Two_nodes_that_miss_different_blocks_help_each_other()
    {
        using TempDirectory first = new();
        using TempDirectory second = new();
        await using LoneNode founder = new(first.Path);
        await using LoneNode other = new(second.Path, founder);
        founder.Start(Never);
        other.Start(Never);
        founder.Reach(LoneNode.Peer);
        other.Reach(LoneNode.Self);
        while (other.Desk.State.Height < 8)
        {
            await founder.GrowAsync(founder.Desk.State.Height + 1);
        }

        Damage(founder, 4);
        Damage(other, 6);
        await founder.StopAsync();
        await other.StopAsync();
        founder.Start(Never);
        other.Start(Never);
        Assert.True(founder.Said("Blocks are missing between block 4 and"));
        Assert.True(other.Said("Blocks are missing between block 6 and"));
        founder.Reach(LoneNode.Peer);
        other.Reach(LoneNode.Self);

        await founder.StandsAtAsync(8, start: 3);
        await other.StandsAtAsync(8, start: 5);
    }

    private static void Damage(LoneNode node, long height) => node.Store.Write(
        connection => connection.Execute(
            "UPDATE blocks SET bytes = x'00' WHERE height = ?1", height));
}
