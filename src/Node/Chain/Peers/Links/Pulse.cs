using System.Buffers.Binary;
using Tomada.Node.Common;

namespace Tomada.Node.Peers.Links;

/// <summary>
/// The heartbeat that both sides of a link send each second. It measures the round-trip time and
/// the offset of the wall clocks.
/// </summary>
/// <remarks>
/// After its kind, a frame has the sender's monotonic clock, the latest monotonic clock that it
/// received (0 before the first), and the time since it received that: 8, 8 and 4 bytes. The
/// sender's Unix time, height and <see cref="VoterState"/> follow: 8, 8 and 1 bytes. The state's
/// highest bit is <see cref="Vitals.IsReceiverOutdated"/>.
/// Numbers are big-endian, and times are in milliseconds.
/// </remarks>
internal sealed class Pulse(TimeProvider wall)
{
    /// <summary>Bytes of a frame, including its kind.</summary>
    public const int Size = 38;

    /// <summary>The shortest of this many round trips counts, because load adds delay.</summary>
    private const int SamplesMax = 8;

    private const int HeardAt = 9;
    private const int HeldAt = 17;
    private const int WallAt = 21;
    private const int HeightAt = 29;
    private const int StateAt = 37;
    private const int OutdatedBit = 0x80;

    private static readonly long s_wallMsMax = DateTimeOffset.MaxValue.ToUnixTimeMilliseconds();

    private readonly Lock _gate = new();
    private readonly Queue<int> _samples = [];
    private long _theirs;
    private long _heardMs;
    private volatile Vitals? _vitals;
    private volatile ClockOffset? _clock;

    /// <summary>The round-trip time in milliseconds; null until it is known.</summary>
    public int? RoundTripMs
    {
        get
        {
            lock (_gate)
            {
                return _samples.Count == 0 ? null : _samples.Min();
            }
        }
    }

    /// <summary>The peer's latest report; null if it has sent none.</summary>
    public Vitals? Vitals => _vitals;

    /// <summary>The offset of the peer's wall clock; null until it is known.</summary>
    public ClockOffset? Clock => _clock;

    /// <summary>Returns the next frame to send.</summary>
    public byte[] Beat(Vitals own)
    {
        byte[] frame = new byte[Size];
        frame[0] = (byte)FrameKind.Alive;
        lock (_gate)
        {
            long now = NowMs();
            BinaryPrimitives.WriteInt64BigEndian(frame.AsSpan(1), now);
            BinaryPrimitives.WriteInt64BigEndian(frame.AsSpan(HeardAt), _theirs);
            BinaryPrimitives.WriteInt32BigEndian(
                frame.AsSpan(HeldAt), (int)Math.Min(now - _heardMs, int.MaxValue));
        }

        BinaryPrimitives.WriteInt64BigEndian(frame.AsSpan(WallAt), WallMs());
        BinaryPrimitives.WriteInt64BigEndian(frame.AsSpan(HeightAt), own.Height);
        frame[StateAt] = (byte)((int)own.State | (own.IsReceiverOutdated ? OutdatedBit : 0));
        return frame;
    }

    /// <summary>Reads the peer's frame. One with impossible times measures nothing.</summary>
    /// <param name="frame">Of <see cref="Size"/> bytes.</param>
    public void Hear(ReadOnlySpan<byte> frame)
    {
        // The wall clock is read first, so that a pause here can only widen the offset's bounds.
        long wallMs = WallMs();
        int? tripMs = MeasureRoundTrip(frame);
        _vitals = new Vitals(
            Math.Max(0, BinaryPrimitives.ReadInt64BigEndian(frame[HeightAt..])),
            (VoterState)(frame[StateAt] & ~OutdatedBit))
        {
            IsReceiverOutdated = (frame[StateAt] & OutdatedBit) != 0,
        };
        if (tripMs is { } delayMaxMs)
        {
            long aheadMs = Math.Clamp(
                BinaryPrimitives.ReadInt64BigEndian(frame[WallAt..]), 0, s_wallMsMax) - wallMs;
            ClockOffset latest = new(aheadMs, aheadMs + delayMaxMs);
            _clock = _clock?.With(latest) ?? latest;
        }
    }

    private int? MeasureRoundTrip(ReadOnlySpan<byte> frame)
    {
        long mine = BinaryPrimitives.ReadInt64BigEndian(frame[HeardAt..]);
        int heldMs = BinaryPrimitives.ReadInt32BigEndian(frame[HeldAt..]);
        lock (_gate)
        {
            long now = NowMs();
            (_theirs, _heardMs) = (BinaryPrimitives.ReadInt64BigEndian(frame[1..]), now);
            if (mine <= 0 || mine > now || heldMs < 0 || now - mine < heldMs)
            {
                return null;
            }

            if (_samples.Count == SamplesMax)
            {
                _samples.Dequeue();
            }

            int tripMs = (int)Math.Min(now - mine - heldMs, int.MaxValue);
            _samples.Enqueue(tripMs);
            return tripMs;
        }
    }

    private long NowMs() => wall.MonotonicMs();

    private long WallMs() => wall.GetUtcNow().ToUnixTimeMilliseconds();
}
