namespace Tomada.Consensus;

/// <summary>
/// Estimates how fast this member's proposals reach a quorum (spec/consensus.md, Large values). It
/// times its own proposals, so no peer reports anything, and members outside the fastest quorum
/// have no effect.
/// </summary>
internal sealed class Uplink
{
    /// <summary>A small value moves the fixed time up by one part in this many.</summary>
    private const int FixedTimeSmoothing = 8;

    /// <summary>One stall divides the estimate by at most this number.</summary>
    private const int FallMax = 4;

    private const int RiseMax = 2;

    private const long BytesPerMsMin = Limits.UplinkKbitsPerSecondMin / 8;

    private long _bytesPerMs = Limits.InitialUplinkKbitsPerSecond / 8;
    private long _fixedMs;
    private (long Height, int Bytes, int Peers, long AtMs)? _proposal;

    /// <summary>The round trip of the fastest quorum. No decision is faster.</summary>
    public int RoundTripMs { get; set; }

    /// <summary>Returns the size of a value that this many peers receive in time.</summary>
    public int ValueBytesFor(int peers) => peers == 0
        ? Limits.ValueBytesMax
        : (int)Math.Min(_bytesPerMs * Limits.ProposalTransferMs / peers, Limits.ValueBytesMax);

    /// <summary>Returns the time to send a value to this many peers.</summary>
    public long TransferMs(int bytes, int peers) => (long)bytes * peers / _bytesPerMs;

    /// <summary>Starts timing. Only the first proposal of a height counts.</summary>
    public void OnProposed(long height, int bytes, int peers, long nowMs)
    {
        if (peers > 0 && _proposal?.Height != height)
        {
            _proposal = (height, bytes, peers, nowMs);
        }
    }

    /// <summary>Updates the estimate, if this member has proposed at the height.</summary>
    public void OnDecided(long height, long nowMs)
    {
        if (_proposal is { } own && own.Height == height)
        {
            Measure(own.Bytes, own.Peers, nowMs - own.AtMs);
        }

        _proposal = null;
    }

    private void Measure(int bytes, int peers, long elapsedMs)
    {
        // Round trips and syncs take the same time for any size, so a smaller value cannot help.
        // At the lowest estimate, every value is as small as it can get.
        if (elapsedMs < _fixedMs)
        {
            _fixedMs = elapsedMs;
        }
        else if (bytes <= Limits.SmallValueBytesMax || _bytesPerMs == BytesPerMsMin)
        {
            _fixedMs += (elapsedMs - _fixedMs) / FixedTimeSmoothing;
        }

        long transferMs = Math.Max(1, elapsedMs - Math.Max(_fixedMs, RoundTripMs));
        long measured = (long)bytes * peers / transferMs;

        // A value far below the limit shows nothing about the limit, unless it was slow.
        if (bytes >= ValueBytesFor(peers) / RiseMax
            || (bytes > Limits.SmallValueBytesMax && transferMs > Limits.ProposalTransferMs))
        {
            _bytesPerMs = Math.Clamp(
                measured, Math.Max(BytesPerMsMin, _bytesPerMs / FallMax), _bytesPerMs * RiseMax);
        }
    }
}
