using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>
/// Whom to ask for blocks that others already have. Claimed heights are reasons to ask, never
/// facts: what comes is proven block by block. All who claim more are asked in turn, so that
/// neither silence nor slow answers of some keep the others from being asked.
/// </summary>
internal sealed class CatchUp
{
    private readonly SortedDictionary<CompanyId, long> _claims = [];
    private ImmutableSortedSet<CompanyId> _reachable = [];
    private CompanyId? _asked;
    private bool _isAwaited;
    private long _askedAtMs;
    private long _patienceMs = ReplicationLimits.BlockRequestTimeoutMs;

    /// <summary>
    /// A peer claims to have decided this height. Whoever is not reached is not asked either: under
    /// its name somebody else may speak.
    /// </summary>
    public void Heard(CompanyId company, long height)
    {
        if (_reachable.Contains(company))
        {
            _claims[company] = height;
        }
    }

    /// <summary>Who can be reached; a claim outlives its peer's connection.</summary>
    public void Reach(ImmutableSortedSet<CompanyId> peers)
    {
        _reachable = peers;
        _isAwaited &= _asked is { } asked && peers.Contains(asked);
    }

    /// <summary>
    /// The highest height that more members claim than may lie; 0 when none is claimed so often.
    /// </summary>
    public long KnownHeight(MemberSet members)
    {
        if (_claims.Count <= members.F)
        {
            return 0;
        }

        List<long> claims =
        [
            .. _claims.Where(each => members.Contains(each.Key)).Select(each => each.Value)
                .OrderDescending(),
        ];
        return claims.Count > members.F ? claims[members.F] : 0;
    }

    /// <summary>
    /// The next request, unless one is under way or nobody in reach claims more than we have.
    /// </summary>
    public OutgoingMessage? Next(long nowMs, long height)
    {
        if (_isAwaited)
        {
            if (nowMs < _askedAtMs + _patienceMs)
            {
                return null;
            }

            // On a slow way the answers of several would delay each other.
            _patienceMs = Math.Min(2 * _patienceMs, ReplicationLimits.BlockRequestPatienceMaxMs);
        }

        List<CompanyId> ahead = _claims.Count == 0 ? [] : [.. Ahead(height)];
        _isAwaited = ahead.Count > 0;
        if (!_isAwaited)
        {
            return null;
        }

        CompanyId next = ahead.FirstOrDefault(each => _asked is null || each > _asked, ahead[0]);
        (_asked, _askedAtMs) = (next, nowMs);
        return new OutgoingMessage(next, new PeerMessage.BlockRequest(height + 1));
    }

    /// <summary>When the next request may be due, in monotonic milliseconds.</summary>
    public long WakeAtMs(long height) =>
        _isAwaited ? _askedAtMs + _patienceMs
        : Ahead(height).Any() ? 0
        : long.MaxValue;

    /// <summary>
    /// An answer came: ask on while somebody claims more. A peer whose answer brought nothing has
    /// no claim any more, until it makes one again.
    /// </summary>
    public OutgoingMessage? Answered(CompanyId from, bool helped, long nowMs, long height)
    {
        if (helped)
        {
            _patienceMs = Math.Max(ReplicationLimits.BlockRequestTimeoutMs, _patienceMs / 2);
        }

        if (_isAwaited && _asked == from)
        {
            _isAwaited = false;
            if (!helped)
            {
                _claims.Remove(from);
            }
        }

        return Next(nowMs, height);
    }

    private IEnumerable<CompanyId> Ahead(long height) => _claims
        .Where(each => each.Value > height && _reachable.Contains(each.Key))
        .Select(each => each.Key);
}
