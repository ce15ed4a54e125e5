using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>
/// Decides whether the pending transactions can wait for others before they start a block. Any
/// other transaction takes them along. Two kinds wait:
/// <list type="bullet">
/// <item>Leg acceptances that leave their trips undecided. CPOs respond at about the same time, so
/// a block for the first would confirm nothing and delay the others.</item>
/// <item><see cref="RoutineTransactions"/>, which would otherwise make most blocks.</item>
/// </list>
/// Every member waits, so that none starts its ballot timer while the leader may still wait.
/// </summary>
internal sealed class BlockDelay(PendingQueue pending, ReplicaClock clock)
{
    private const long NoWait = long.MinValue;
    private const long NoneWaits = long.MaxValue;

    private long? _acceptancesSinceMs;
    private long _endMs = NoWait;

    // Each routine block adds one wait to this time, which is never before the present.
    private long _busyUntilMs;

    /// <summary>The measured round trips to the reachable peers.</summary>
    public ImmutableSortedDictionary<CompanyId, int> RoundTripsMs { get; set; } =
        ImmutableSortedDictionary<CompanyId, int>.Empty;

    /// <summary>When they have waited long enough; monotonic milliseconds.</summary>
    public long WakeAtMs => _endMs > clock.NowMs ? _endMs : long.MaxValue;

    /// <summary>A block was decided, and had those in it that had waited.</summary>
    public void OnBlock(AppliedBlock block)
    {
        (_acceptancesSinceMs, _endMs) = (null, NoWait);
        IEnumerable<SignedTransaction> decided = block.Transactions.OfType<SignedTransaction>();
        if (decided.Any() && decided.All(each => RoutineTransactions.Includes(each.Content.Body)))
        {
            long waitMs = RoutineWaitMs(block.After);
            _busyUntilMs = Math.Min(
                Math.Max(_busyUntilMs, clock.NowMs) + waitMs,
                clock.NowMs + (ReplicationLimits.RoutineBurstBlocks * waitMs));
        }
    }

    /// <summary>Returns whether all pending transactions can still wait.</summary>
    /// <param name="state">The newest state.</param>
    /// <param name="leads">Whether this company proposes next.</param>
    public bool MayWait(LedgerState state, bool leads)
    {
        _endMs = pending.RoutineCount >= ReplicationLimits.RoutineBatchMin
            ? NoWait
            : Math.Min(FindAcceptancesEndMs(state), FindRoutineEndMs(state, leads));
        return clock.NowMs < _endMs;
    }

    // A simulated network's stations and deadlines run faster, so the wait is in ledger time.
    private static long RoutineWaitMs(LedgerState state) =>
        ReplicationLimits.RoutineWaitMs / state.Clock.Factor;

    private long FindRoutineEndMs(LedgerState state, bool leads)
    {
        if (pending.RoutineCount == 0)
        {
            return NoneWaits;
        }

        // Only the leader shortens the wait, because members can disagree about the recent load.
        long waitMs = RoutineWaitMs(state);
        long latestMs = pending.OldestRoutineMs + waitMs;
        long quietMs = _busyUntilMs - ((ReplicationLimits.RoutineBurstBlocks - 1) * waitMs);
        return leads ? Math.Min(latestMs, quietMs) : latestMs;
    }

    private long FindAcceptancesEndMs(LedgerState state)
    {
        int count = pending.Count - pending.RoutineCount;
        if (count == 0)
        {
            return NoneWaits;
        }

        if (count > ReplicationLimits.EarlyAcceptancesMax
            || FindUnanswered(state) is not { } unanswered)
        {
            return NoWait;
        }

        // A CPO can learn of the hold one delay after this node, and its response takes another.
        int farthestMs = unanswered.Max(
            leg => RoundTripsMs.TryGetValue(leg.Request.Evse.Company, out int ms) ? ms : 0);
        _acceptancesSinceMs ??= clock.NowMs;
        return _acceptancesSinceMs.Value + ReplicationLimits.EarlyAcceptanceMs
            + Math.Min(farthestMs, ReplicationLimits.EarlyAcceptanceRoundTripMsMax);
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
        foreach (SignedTransaction each in pending.All.Where(each => !pending.IsRoutine(each)))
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
