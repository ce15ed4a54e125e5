using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Chain;

/// <summary>
/// Remembers the EVSEs whose availability may still change through a submitted transaction. A
/// renewal repeats the state that it has read, so it would undo such a change. Thread-safe.
/// </summary>
internal sealed class RecentOffers(TimeProvider wall)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<EvseId, long> _submittedAtMs = [];

    // Transactions from before a restart are unknown, and may still be pending.
    private readonly long _startedAtMs = wall.MonotonicMs();

    /// <summary>Call it before a transaction is queued.</summary>
    public void Note(Body body)
    {
        if (body is SetEvseAvailability offer)
        {
            lock (_gate)
            {
                _submittedAtMs[offer.Evse] = wall.MonotonicMs();
            }
        }
    }

    /// <summary>
    /// Runs code that queues transactions while no other offer can be queued. Its argument returns
    /// whether an EVSE is free of pending changes.
    /// </summary>
    public T RunExclusively<T>(Func<Func<EvseId, bool>, T> submit)
    {
        lock (_gate)
        {
            long expiredMs = wall.MonotonicMs() - (long)LedgerClient.Patience.TotalMilliseconds;
            _submittedAtMs.Where(each => each.Value < expiredMs)
                .ToList().ForEach(each => _submittedAtMs.Remove(each.Key));
            return submit(evse => _startedAtMs < expiredMs && !_submittedAtMs.ContainsKey(evse));
        }
    }
}
