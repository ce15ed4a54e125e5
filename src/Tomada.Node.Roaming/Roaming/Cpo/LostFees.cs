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

        // Without a start, every archived fee is credited, however old its batch is.
        bool lacksBatch = lost.From == default && ledger.Archive.HasGaps(state);
        List<(LedgerState View, LegId Leg)> found = [];
        bool mustRepeat = credits.Gaps.Search(
            $"the outage that ended at {lost.Until}", state, FindPastStart(state, lost),
            since: lost.Until, () => found.AddRange(Search(state, lost)));
        foreach ((LedgerState view, LegId leg) in found)
        {
            await credits.AddAsync(view, leg);
        }

        return mustRepeat || lacksBatch ? Due.In(CpoLimits.FeeCheckInterval) : Finish();
    }

    /// <summary>
    /// Returns from when the fees that have left the ledger are checked. The last offer of a node
    /// without any data shows that it still ran. It has lost the watches of one grace period more.
    /// </summary>
    private Timestamp FindPastStart(LedgerState state, TimeWindow lost)
    {
        if (lost.From != default)
        {
            return lost.From;
        }

        Timestamp foundAt = state.Clock.ToLedger(new(time.AtMs));
        if (ledger.Archive.FindLastOffer(state, ledger.Self, foundAt) is { } last)
        {
            return new(last.UnixMs - state.Rules.SessionGraceMs);
        }

        GenesisDraft genesis = state.Genesis.Draft;
        ConcludedChange? admission = state.MemberHistory.Values
            .FirstOrDefault(each => each.Change.Joining?.Member.Company == ledger.Self);
        return admission is null || genesis.Founders.Any(x => x.Member.Company == ledger.Self)
            ? genesis.Time
            : admission.At;
    }

    private IEnumerable<(LedgerState View, LegId Leg)> Search(LedgerState state, TimeWindow lost)
    {
        // A history that is still being rebuilt can show a start that is far too early.
        Timestamp pastFrom = FindPastStart(state, lost);
        if (lost.From != default || !ledger.Archive.MayLackPastFees(state, ledger.Self, pastFrom))
        {
            state = ledger.Archive.IncludePastFees(state, ledger.Self, new(pastFrom, lost.Until));
        }

        return
            from leg in ListFees(state, lost).Distinct()
            let view = ledger.Archive.Include(state, leg.Trip)
            where NoShowPolicy.FindLostCredit(view, leg, lost) is not null && IsAffected(view, leg)
            select (view, leg);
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
