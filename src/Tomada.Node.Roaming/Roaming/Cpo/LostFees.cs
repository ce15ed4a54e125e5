using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>
/// After a loss of data, credits the no-show fees of the lost time. The node has no watch of a leg
/// that was reserved after its backup, and that ended before it returned.
/// </summary>
/// <param name="ledger">The ledger.</param>
/// <param name="wall">The wall clock.</param>
/// <param name="dataAt">The time of the backup; null if the node started from its keys.</param>
/// <param name="restoredAt">The end of the lost time.</param>
internal sealed class LostFees(
    HandlerLedger ledger, TimeProvider wall, DateTimeOffset? dataAt, DateTimeOffset restoredAt)
{
    private readonly LedgerSubmitter _submitter = new(ledger);
    private readonly HashSet<LegId> _due = [];
    private bool _hasAll;

    public Worker CreateWorker() =>
        new("lost fees", StepAsync) { Retry = new(CpoLimits.RetryMin, CpoLimits.RetryMax) };

    private async Task<Due> StepAsync(CancellationToken ct)
    {
        if (wall.GetUtcNow() - restoredAt > CpoLimits.LostFeesCreditedFor)
        {
            return Due.Done;
        }

        LedgerState state = ledger.State();
        TimeWindow lost = new(
            dataAt is { } at ? ToLedger(state, at) : default, ToLedger(state, restoredAt));
        if (_due.Count == 0 && !_hasAll)
        {
            if (MayBookMore(state, lost))
            {
                return Due.In(CpoLimits.RetryMax);
            }

            _hasAll = !ledger.Archive.HasGaps(state);
            _due.UnionWith(ListDue(state, lost));
        }

        foreach (LegId leg in _due.ToArray())
        {
            if (NoShowPolicy.FindLostCredit(ledger.StateWith(leg), leg, lost) is { } credit)
            {
                await _submitter.SubmitAsync($"credit {leg}", credit, ct);
            }
            else
            {
                _due.Remove(leg);
            }
        }

        if (_due.Count > 0)
        {
            return Due.In(CpoLimits.RetryMax);
        }

        return _hasAll ? Due.Done : Due.In(CpoLimits.ArchiveWait);
    }

    private static Timestamp ToLedger(LedgerState state, DateTimeOffset at) =>
        state.Clock.ToLedger(new(at.ToUnixTimeMilliseconds()));

    /// <summary>Returns whether the node is still behind, or a leg of that time is open.</summary>
    private bool MayBookMore(LedgerState state, TimeWindow lost) =>
        state.Time < lost.Until
        || state.Trips.Values.SelectMany(trip => trip.Legs).Any(leg =>
            leg.Owner == ledger.Self && leg.State == LegState.Confirmed
            && leg.Request.Window.From < lost.Until);

    private IEnumerable<LegId> ListDue(LedgerState state, TimeWindow lost)
    {
        IEnumerable<BrokenLeg> archived = state.Evses.Keys
            .Where(evse => evse.Company == ledger.Self)
            .SelectMany(evse => ListArchived(state, evse, lost));
        return state.Of(Tables.BrokenLegs).Values.Concat(archived)
            .Where(fee => fee.Owner == ledger.Self).Select(fee => fee.Leg)
            .Where(leg => NoShowPolicy.FindLostCredit(ledger.StateWith(leg), leg, lost) != null);
    }

    /// <summary>One search returns only some records, so each day gets its own.</summary>
    private IEnumerable<BrokenLeg> ListArchived(LedgerState state, EvseId evse, TimeWindow lost)
    {
        if (ledger.Archive.FindAt(state, evse, lost).Records.Length == 0)
        {
            return [];
        }

        return
            from back in Enumerable.Range(0, CpoLimits.LostFeeDaysMax)
            let until = lost.Until.Plus(TimeSpan.FromDays(-back))
            where until > lost.From
            let day = new TimeWindow(until.Plus(TimeSpan.FromDays(-1)), until)
            from record in ledger.Archive.FindAt(state, evse, day).Records
            from fee in record.Broken
            select fee;
    }
}
