using System.Buffers.Binary;
using System.Threading.Channels;
using Tomada.Node.Peers.Calls;

namespace Tomada.Node.Peers.Links;

/// <summary>
/// Frames that wait for one peer. Consensus frames leave first, then small calls, then large ones.
/// Each has its own limits, so none displaces another. A full consensus queue drops its oldest
/// frames, because votes are resent and a slow peer needs the newest. A full call queue rejects.
/// </summary>
internal sealed class SendQueue
{
    private readonly Lock _gate = new();
    private readonly Lane _consensus = new();
    private readonly Lane _smallCalls = new();
    private readonly Lane _largeCalls = new();

    // Who queues a frame for an idle link writes it: that never blocks, and wakes no thread.
    private readonly Channel<bool> _signal = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1)
        {
            AllowSynchronousContinuations = true,
            FullMode = BoundedChannelFullMode.DropWrite,
        });

    public void Enqueue(params ReadOnlySpan<byte[]> frames)
    {
        int dropped = 0;
        lock (_gate)
        {
            foreach (byte[] frame in frames)
            {
                _consensus.Add(frame);
            }

            while (_consensus.Count > PeerLimits.SendFramesMax
                || _consensus.Bytes > PeerLimits.SendBytesMax)
            {
                _consensus.Take();
                dropped++;
            }
        }

        if (dropped > 0)
        {
            PeerMetrics.FramesDropped(dropped);
        }

        _signal.Writer.TryWrite(true);
    }

    /// <summary>Queues a request or a reply. Returns false if its queue is full.</summary>
    public bool TryEnqueueCall(byte[] frame)
    {
        Lane lane = frame.Length <= CallLimits.UrgentBytesMax ? _smallCalls : _largeCalls;
        lock (_gate)
        {
            if (lane.Count >= CallLimits.QueuedMax
                || lane.Bytes + frame.Length > CallLimits.QueuedBytesMax)
            {
                PeerMetrics.FramesDropped(1);
                return false;
            }

            lane.Add(frame);
        }

        _signal.Writer.TryWrite(true);
        return true;
    }

    /// <summary>
    /// What is to be written next: one frame, or, when several small ones wait, all that fit into
    /// <see cref="PeerLimits.BatchBytesMax"/> together, so that they cost one write.
    /// </summary>
    /// <param name="stop">Stops waiting.</param>
    public async ValueTask<(ReadOnlyMemory<byte> Bytes, bool Several)> DequeueAsync(
        CancellationToken stop)
    {
        while (true)
        {
            lock (_gate)
            {
                if (Next_NeedsLock() is { } lane)
                {
                    ReadOnlyMemory<byte> first = lane.Take();
                    return FitsAfter_NeedsLock(PrefixBytes + first.Length)
                        ? (Together_NeedsLock(first), true)
                        : (first, false);
                }
            }

            await _signal.Reader.ReadAsync(stop).ConfigureAwait(false);
        }
    }

    /// <summary>Takes the next frame off several; false when they are malformed.</summary>
    public static bool TrySplit(
        ref ReadOnlyMemory<byte> several, out ReadOnlyMemory<byte> frame)
    {
        frame = default;
        if (several.Length < PrefixBytes)
        {
            return false;
        }

        uint length = BinaryPrimitives.ReadUInt32BigEndian(several.Span);
        if (length > several.Length - PrefixBytes)
        {
            return false;
        }

        frame = several.Slice(PrefixBytes, (int)length);
        several = several[(PrefixBytes + (int)length)..];
        return true;
    }

    private const int PrefixBytes = sizeof(uint);

    private Lane? Next_NeedsLock()
    {
        foreach (Lane lane in (ReadOnlySpan<Lane>)[_consensus, _smallCalls, _largeCalls])
        {
            if (lane.Count > 0)
            {
                return lane;
            }
        }

        return null;
    }

    private bool FitsAfter_NeedsLock(int used) =>
        Next_NeedsLock() is { } lane
        && used + PrefixBytes + lane.FirstLength <= PeerLimits.BatchBytesMax;

    private byte[] Together_NeedsLock(ReadOnlyMemory<byte> first)
    {
        List<ReadOnlyMemory<byte>> batch = [first];
        int used = PrefixBytes + first.Length;
        while (FitsAfter_NeedsLock(used))
        {
            ReadOnlyMemory<byte> next = Next_NeedsLock()!.Take();
            used += PrefixBytes + next.Length;
            batch.Add(next);
        }

        byte[] together = new byte[used];
        Span<byte> rest = together;
        foreach (ReadOnlyMemory<byte> frame in batch)
        {
            BinaryPrimitives.WriteUInt32BigEndian(rest, (uint)frame.Length);
            frame.Span.CopyTo(rest[PrefixBytes..]);
            rest = rest[(PrefixBytes + frame.Length)..];
        }

        return together;
    }

    private sealed class Lane
    {
        private readonly Queue<byte[]> _frames = [];

        public int Count => _frames.Count;

        public long Bytes { get; private set; }

        public int FirstLength => _frames.Peek().Length;

        public void Add(byte[] frame)
        {
            _frames.Enqueue(frame);
            Bytes += frame.Length;
        }

        public byte[] Take()
        {
            Bytes -= FirstLength;
            return _frames.Dequeue();
        }
    }
}
