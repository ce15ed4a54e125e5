using Tomada.Primitives;

namespace Tomada.Node.Peers.Fencing;

/// <summary>What a restored copy knows about the node that it was made from.</summary>
internal enum Original
{
    Unknown,
    Running,
    Gone,
}

/// <summary>
/// Finds out whether the node that a restored copy would replace is still running. The copy
/// connects without a mark, which a peer accepts only if that node is not connected to it. The peer
/// also shows the newest mark of that node, which rises while it runs. Not thread-safe.
/// </summary>
internal sealed class OriginalWatch(TimeProvider wall)
{
    private readonly Dictionary<CompanyId, InstanceMark> _first = [];
    private readonly HashSet<CompanyId> _accepting = [];
    private long _acceptedSince;

    /// <summary>Takes the result of one connection.</summary>
    /// <param name="peer">The other side.</param>
    /// <param name="shown">The newest mark of this company that it knows.</param>
    /// <param name="isAccepted">Whether it accepted the connection.</param>
    /// <param name="others">The other members; null to decide by the time alone.</param>
    public Original Observe(
        CompanyId peer, InstanceMark? shown, bool isAccepted, IEnumerable<CompanyId>? others)
    {
        if (shown is not null && _first.Count < PeerLimits.KnownPeersMax)
        {
            _first.TryAdd(peer, shown);
        }

        // Peers are not compared with each other, because one may have missed the last marks.
        if (shown is not null && _first.GetValueOrDefault(peer)?.IsOlderThan(shown) == true)
        {
            return Original.Running;
        }

        if (!isAccepted)
        {
            _accepting.Clear();
            return Original.Unknown;
        }

        _acceptedSince = _accepting.Count == 0 ? wall.GetTimestamp() : _acceptedSince;
        if (_accepting.Count < PeerLimits.KnownPeersMax)
        {
            _accepting.Add(peer);
        }

        return (others is not null && _accepting.IsSupersetOf(others))
            || wall.GetElapsedTime(_acceptedSince) >= PeerLimits.RestoredWaitMax
            ? Original.Gone
            : Original.Unknown;
    }
}
