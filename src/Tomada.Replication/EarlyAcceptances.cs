using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>
/// The owners of a trip answer at about the same time. A block for the first of them would confirm
/// nothing, and the others would wait behind it. So acceptances that leave their trips undecided
/// are no reason for a block for a moment; any other transaction takes them along.
/// </summary>
internal sealed class EarlyAcceptances(PendingQueue pending, ReplicaClock clock)
{
    private long? _sinceMs;
    private long _waitMs;

    /// <summary>The measured round trips to the reachable peers.</summary>
    public ImmutableSortedDictionary<CompanyId, int> RoundTripsMs { get; set; } =
        ImmutableSortedDictionary<CompanyId, int>.Empty;

    /// <summary>When they have waited long enough; monotonic milliseconds.</summary>
    public long WakeAtMs => EndMs > clock.NowMs ? EndMs : long.MaxValue;

    private long EndMs => _sinceMs + _waitMs ?? long.MaxValue;

    /// <summary>A block was decided, and had those in it that had waited.</summary>
    public void OnBlock() => _sinceMs = null;

    /// <summary>Whether nothing else is pending, and their moment is not over.</summary>
    public bool MayWait(LedgerState state)
    {
        if (pending.Count is 0 or > ReplicationLimits.EarlyAcceptancesMax
            || FindUnanswered(state) is not { } unanswered)
        {
            return false;
        }

        // A CPO can learn of the hold one delay after this node, and its response takes another.
        int farthestMs = unanswered.Max(
            leg => RoundTripsMs.TryGetValue(leg.Request.Evse.Company, out int ms) ? ms : 0);
        _waitMs = ReplicationLimits.EarlyAcceptanceMs
            + Math.Min(farthestMs, ReplicationLimits.EarlyAcceptanceRoundTripMsMax);
        _sinceMs ??= clock.NowMs;
        return clock.NowMs < EndMs;
    }

    /// <summary>
    /// Returns the legs that the pending acceptances wait for, or null if anything pending must not
    /// wait.
    /// </summary>
    private IEnumerable<Leg>? FindUnanswered(LedgerState state)
    {
        // Near the deadline the wait could turn an answer into silence, which counts against it.
        Timestamp near = new(
            clock.NextBlock(state).UnixMs
            + (ReplicationLimits.ClockToleranceMs * state.Clock.Factor));
        Dictionary<TripId, List<Leg>>? unanswered = null;
        foreach (SignedTransaction each in pending.All)
        {
            if (each.Content.Body is not AnswerLeg { Accepted: true } answer
                || !state.Trips.TryGetValue(answer.Leg.Trip, out Trip? trip)
                || trip.State != TripState.Held || trip.DecideBy <= near)
            {
                return null;
            }

            unanswered ??= [];
            unanswered.TryAdd(trip.Id, [.. trip.Legs.Where(leg => leg.State == LegState.Held)]);
            unanswered[trip.Id].RemoveAll(leg => new LegId(trip.Id, leg.Number) == answer.Leg);
            if (unanswered[trip.Id].Count == 0)
            {
                return null;
            }
        }

        return unanswered?.Values.SelectMany(legs => legs);
    }
}
