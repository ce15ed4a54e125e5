using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>
/// Finds the no-show fees of a lost time. The node has no watch of a leg that was reserved after
/// its backup, and a watch does not find a fee that has left the ledger.
/// </summary>
internal sealed class LostFees(
    HandlerLedger ledger, TimeProvider wall, FeeCredits credits, LostTimes times, LostTime time)
{
    private readonly long _untilMs = time.UntilMs ?? wall.GetUtcNow().ToUnixTimeMilliseconds();
    private bool _isEndStored = time.UntilMs is not null;

    public Worker CreateWorker() => new($"lost fees {time.Id}", StepAsync)
    {
        Retry = new(CpoLimits.RetryMin, CpoLimits.RetryMax),
    };

    private async Task<Due> StepAsync(CancellationToken ct)
    {
        LedgerState state = ledger.State();
        if (!state.MayPrecede(state.Genesis.Draft.Time, time.AtMs))
        {
            return Finish();
        }

        TimeWindow lost = new(FindStart(state), state.Clock.ToLedger(new(_untilMs)));
        if (state.Time < lost.Until)
        {
            // A node that stops before it has caught up has still not seen the open legs.
            return Due.In(CpoLimits.RetryMax);
        }

        if (!_isEndStored)
        {
            times.Save(time with { UntilMs = _untilMs });
            _isEndStored = true;
        }

        if (HasOpenLeg(state, lost))
        {
            return Due.In(CpoLimits.RetryMax);
        }

        // Without a start, the search would cover every period since the network began.
        bool hasPast = lost.From != default;
        bool hasGaps = ledger.Archive.HasGaps(state)
            || (hasPast && ledger.Archive.MayLackPastFees(state, lost.From));
        state = hasPast ? ledger.Archive.IncludePastFees(state, ledger.Self, lost) : state;
        foreach (LegId leg in ListFees(state, lost).Distinct())
        {
            LedgerState view = ledger.Archive.Include(state, leg.Trip);
            if (NoShowPolicy.FindLostCredit(view, leg, lost) is not null && IsAffected(view, leg))
            {
                await credits.AddAsync(view, leg);
            }
        }

        TimeSpan waited = wall.GetUtcNow() - DateTimeOffset.FromUnixTimeMilliseconds(_untilMs);
        return hasGaps && waited < CpoLimits.LostFeesSoughtFor
            ? Due.In(CpoLimits.ArchiveWait)
            : Finish();
    }

    private Timestamp FindStart(LedgerState state)
    {
        if ((time.DataAtMs is { } ms ? state.Clock.ToLedger(new(ms)) : time.TipAt) is not { } start)
        {
            return default;
        }

        // The lost file also had the watches of the legs that were in their grace period.
        return time.IsOcpiOnly ? new(start.UnixMs - state.Rules.SessionGraceMs) : start;
    }

    private Due Finish()
    {
        times.Remove(time);
        return Due.Done;
    }

    private bool IsAffected(LedgerState state, LegId leg) => !time.IsOcpiOnly
        || state.Evses.GetValueOrDefault(state.FindLeg(leg)!.Request.Evse)?.Published.IsAtBackend
            == true;

    private bool HasOpenLeg(LedgerState state, TimeWindow lost) =>
        state.Trips.Values.SelectMany(trip => trip.Legs).Any(leg =>
            leg.Owner == ledger.Self && leg.State == LegState.Confirmed
            && leg.Request.Window.From < lost.Until);

    private IEnumerable<LegId> ListFees(LedgerState state, TimeWindow lost)
    {
        IEnumerable<BrokenLeg> archived = state.Evses.Keys
            .Where(evse => evse.Company == ledger.Self)
            .SelectMany(evse => ListArchived(state, evse, lost));
        return state.Of(Tables.BrokenLegs).Values.Concat(archived)
            .Where(fee => fee.Owner == ledger.Self).Select(fee => fee.Leg);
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
