using System.Threading.Channels;
using Tomada.Node.Peers;
using Tomada.Node.Peers.Links;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain.Tests.Peers;

/// <summary>Whose frame the loop takes next.</summary>
public sealed class IncomingQueuesTests
{
    private static readonly CompanyId s_loud = CompanyId.Parse("br-aaa");
    private static readonly CompanyId s_quiet = CompanyId.Parse("br-bbb");
    private static readonly CompanyId s_third = CompanyId.Parse("br-ccc");

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Streams_are_read_in_turn_and_each_keeps_its_order()
    {
        IncomingQueues queues = new();
        IncomingQueues.Lane loud = queues.Open(s_loud);
        for (byte i = 0; i < 4; i++)
        {
            await loud.AddAsync(new byte[] { i }, Stop);
        }

        await queues.Open(s_quiet).AddAsync(new byte[] { 10 }, Stop);
        await queues.Open(s_third).AddAsync(new byte[] { 20 }, Stop);
        Assert.Equal([0, 10, 20, 1, 2, 3], Drain(queues));
    }

    [Fact]
    public async Task Who_connects_again_has_neither_more_room_nor_more_turns()
    {
        IncomingQueues queues = new();
        for (int i = 0; i < PeerLimits.IncomingFramesMax; i++)
        {
            await queues.Open(s_loud).AddAsync(new byte[] { 1 }, Stop);
        }

        ValueTask first = queues.Open(s_loud).AddAsync(new byte[] { 2 }, Stop);
        ValueTask second = queues.Open(s_loud).AddAsync(new byte[] { 2 }, Stop);
        Assert.False(first.IsCompleted || second.IsCompleted);
        await queues.Open(s_quiet).AddAsync(new byte[] { 10 }, Stop);
        Assert.Equal([1, 10], Drain(queues).Take(2));
        await first;
        await second;
    }

    [Fact]
    public async Task A_full_queue_holds_its_own_stream_alone()
    {
        IncomingQueues queues = new();
        IncomingQueues.Lane loud = queues.Open(s_loud);
        for (int i = 0; i < PeerLimits.IncomingFramesMax; i++)
        {
            await loud.AddAsync(new byte[] { 1 }, Stop);
        }

        ValueTask held = loud.AddAsync(new byte[] { 2 }, Stop);
        Assert.False(held.IsCompleted);
        ValueTask free = queues.Open(s_quiet).AddAsync(new byte[] { 10 }, Stop);
        Assert.True(free.IsCompletedSuccessfully);

        Assert.True(queues.TryRead(out _));
        await held;
        Assert.Equal(PeerLimits.IncomingFramesMax + 1, Drain(queues).Length);
    }

    [Fact]
    public async Task Large_frames_fill_a_queue_by_their_bytes_and_one_always_fits()
    {
        IncomingQueues queues = new();
        IncomingQueues.Lane loud = queues.Open(s_loud);
        byte[] large = new byte[(PeerLimits.IncomingBytesMax / 2) + 1];
        await loud.AddAsync(large, Stop);
        ValueTask held = loud.AddAsync(large, Stop);
        Assert.False(held.IsCompleted);
        Assert.True(queues.TryRead(out _));
        await held;
    }

    [Fact]
    public async Task Who_is_reachable_comes_before_any_frame_and_only_the_newest_set()
    {
        IncomingQueues queues = new();
        await queues.Open(s_loud).AddAsync(new byte[] { 1 }, Stop);
        queues.Tell([s_loud]);
        queues.Tell([s_loud, s_quiet]);
        Assert.True(await queues.WaitToReadAsync(Stop));
        Assert.True(queues.TryRead(out PeerEvent? first));
        Assert.Equal(2, Assert.IsType<PeerEvent.ReachableChanged>(first).Reachable.Count);
        Assert.Equal([1], Drain(queues));
        queues.End();
        Assert.False(await queues.WaitToReadAsync(Stop));
    }

    [Fact]
    public async Task The_loop_takes_its_own_inputs_and_the_peers_by_turns()
    {
        Channel<OwnInput> own = Channel.CreateBounded<OwnInput>(8);
        IncomingQueues queues = new();
        LoopInputs inputs = new(own.Reader, queues, static _ => []);
        IncomingQueues.Lane lane = queues.Open(s_loud);
        for (byte i = 0; i < 3; i++)
        {
            await lane.AddAsync(new byte[] { i }, Stop);
            Assert.True(own.Writer.TryWrite(
                new OwnInput.Ready(new ReplicatorInput.Tick(i, new Timestamp(0)))));
        }

        Assert.True(await inputs.WaitAsync(Stop));
        List<bool> fromPeers = [];
        while (inputs.TryTake(out ReplicatorInput? input))
        {
            fromPeers.Add(input is ReplicatorInput.Received);
        }

        Assert.Equal([true, false, true, false, true, false], fromPeers);
    }

    [Fact]
    public async Task Frames_that_belong_together_reach_a_waiting_writer_together()
    {
        SendQueue queue = new();
        ValueTask<(ReadOnlyMemory<byte> Bytes, bool Several)> waiting = queue.DequeueAsync(Stop);
        Assert.False(waiting.IsCompleted);
        queue.Enqueue([1], [2]);
        (ReadOnlyMemory<byte> together, bool several) = await waiting;
        Assert.True(several);
        Assert.True(SendQueue.TrySplit(ref together, out ReadOnlyMemory<byte> first));
        Assert.True(SendQueue.TrySplit(ref together, out ReadOnlyMemory<byte> second));
        Assert.Equal([1, 2], (byte[])[.. first.Span, .. second.Span]);
    }

    [Fact]
    public async Task Small_frames_that_wait_are_written_together_and_come_apart_again()
    {
        SendQueue queue = new();
        byte[][] small = [[1], [2, 2], [3, 3, 3]];
        byte[] large = new byte[PeerLimits.BatchBytesMax];
        foreach (byte[] frame in (byte[][])[.. small, large, [4]])
        {
            queue.Enqueue(frame);
        }

        (ReadOnlyMemory<byte> together, bool several) = await queue.DequeueAsync(Stop);
        Assert.True(several);
        foreach (byte[] frame in small)
        {
            Assert.True(SendQueue.TrySplit(ref together, out ReadOnlyMemory<byte> one));
            Assert.Equal(frame, one.ToArray());
        }

        Assert.True(together.IsEmpty);
        Assert.False((await queue.DequeueAsync(Stop)).Several);
        Assert.Equal([4], (await queue.DequeueAsync(Stop)).Bytes.ToArray());
    }

    [Fact]
    public void Lengths_that_lie_are_no_batch()
    {
        foreach (byte[] bad in (byte[][])[[0, 0, 0], [0, 0, 0, 2, 1], [255, 255, 255, 255, 1]])
        {
            ReadOnlyMemory<byte> several = bad;
            Assert.False(SendQueue.TrySplit(ref several, out _));
        }
    }

    private static byte[] Drain(IncomingQueues queues)
    {
        List<byte> all = [];
        while (queues.TryRead(out PeerEvent? happened))
        {
            all.Add(Assert.IsType<PeerEvent.Arrived>(happened).Bytes.Span[0]);
        }

        return [.. all];
    }
}
