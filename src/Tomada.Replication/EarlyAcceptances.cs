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

    /// <summary>When they have waited long enough; monotonic milliseconds.</summary>
    public long WakeAtMs => EndMs > clock.NowMs ? EndMs : long.MaxValue;

    private long EndMs => _sinceMs + ReplicationLimits.EarlyAcceptanceMs ?? long.MaxValue;

    /// <summary>A block was decided, and had those in it that had waited.</summary>
    public void OnBlock() => _sinceMs = null;

    /// <summary>Whether nothing else is pending, and their moment is not over.</summary>
    public bool MayWait(LedgerState state)
    {
        if (pending.Count is 0 or > ReplicationLimits.EarlyAcceptancesMax || !AreAllEarly(state))
        {
            return false;
        }

        _sinceMs ??= clock.NowMs;
        return clock.NowMs < EndMs;
    }

    private bool AreAllEarly(LedgerState state)
    {
        // Near the deadline the wait could turn an answer into silence, which counts against it.
        Timestamp near = new(
            clock.NextBlock(state).UnixMs
            + (ReplicationLimits.ClockToleranceMs * state.Clock.Factor));
        Dictionary<TripId, int>? unanswered = null;
        foreach (SignedTransaction each in pending.All)
        {
            if (each.Content.Body is not AnswerLeg { Accepted: true } answer
                || !state.Trips.TryGetValue(answer.Leg.Trip, out Trip? trip)
                || trip.State != TripState.Held || trip.DecideBy <= near)
            {
                return false;
            }

            unanswered ??= [];
            unanswered.TryAdd(trip.Id, trip.Legs.Count(leg => leg.State == LegState.Held));
            if (--unanswered[trip.Id] == 0)
            {
                return false;
            }
        }

        return true;
    }
}
