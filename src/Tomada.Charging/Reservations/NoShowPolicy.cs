using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>
/// Decides which no-show fees the CPO credits. The ledger books one for every leg that ends
/// without a session, even while the CPO's node is down.
/// </summary>
public static class NoShowPolicy
{
    public static bool HasFee(LedgerState state, Trip trip, Leg leg) =>
        NoShowRules.CostOf(state, trip, leg, null).Amount > 0;

    /// <summary>Returns the credit of all that is left of a leg's fee, or null if nothing is.
    /// </summary>
    public static CreditCdr? CreateCredit(LedgerState state, LegId id)
    {
        if (state.Of(Tables.BrokenLegs).GetValueOrDefault(id)
            is not { Reason: BreakReason.NotUsed, Penalty.Amount: > 0 } fee)
        {
            return null;
        }

        Dispute? dispute = state.Of(Tables.Disputes).GetValueOrDefault(id);
        bool stands = dispute is { State: DisputeState.Credited }
            ? dispute.Admitted.Amount > 0
            : fee.State != PenaltyState.Credited;
        return stands ? new CreditCdr(id, Money.Zero(fee.Penalty.Currency)) : null;
    }

    /// <summary>Lists the legs at a session's location whose fee stands, although the session may
    /// be their holder's.</summary>
    public static IEnumerable<LegId> ListDisproved(
        LedgerState state, CpoSession session, IReadOnlySet<EvseId> location) =>
        from fee in state.Of(Tables.BrokenLegs).Values
        where state.Edition.CorrectsCharges && fee.Home == session.Home
        where CreateCredit(state, fee.Leg) is not null
        from id in ListReplacements(state, fee.Leg).Prepend(fee.Leg)
        let leg = state.FindLeg(id)
        where leg is not null && location.Contains(leg.Request.Evse)
        where leg.Request.Window.From.Since(session.Start) <= ChargingLimits.HolderEarlyMax
        where HolderPolicy.MayBeOfHolder(state.Trips[id.Trip], leg, session)
        where HolderPolicy.ExcuseOf(state, leg, session) != LegExcuse.None
        group id by fee.Leg into disproved
        select disproved.Key;

    /// <summary>
    /// Lists the legs whose fee a backend's CDR disproves. Only the eMSP knows whose card it was,
    /// but if another of its drivers had taken the EVSE, no fee is due either.
    /// </summary>
    public static IEnumerable<LegId> ListDisproved(LedgerState state, FeeCheck cdr) =>
        from fee in state.Of(Tables.BrokenLegs).Values
        where fee.Home == cdr.Home && fee.Owner == cdr.Evse.Company
        where CreateCredit(state, fee.Leg) is not null
        from id in ListReplacements(state, fee.Leg).Prepend(fee.Leg)
        let leg = state.FindLeg(id)
        where leg is { State: LegState.Unused } && !(cdr.Start >= leg.GivenUpAt)
        where leg.Request.Evse == cdr.Evse || id == cdr.Leg
        where LegReports.StartWindow(state.Rules, leg).Contains(cdr.Start)
        group id by fee.Leg into disproved
        select disproved.Key;

    /// <summary>Returns the credit of a leg from a time whose data the node has lost, or null.
    /// Nothing shows that the node ran in that time, so it counts as an outage.</summary>
    public static CreditCdr? FindLostCredit(LedgerState state, LegId id, TimeWindow lost)
    {
        if (!state.Edition.CorrectsCharges || state.FindLeg(id) is not { } leg)
        {
            return null;
        }

        Timestamp from =
            new[] { lost.From, leg.Request.Window.From, state.Trips[id.Trip].ProposedAt }.Max();
        Timestamp until = new[] { lost.Until, LegWatch.EndOf(leg) }.Min();
        return until.Since(from) >= ReservationPolicy.WaitOf(leg) ? CreateCredit(state, id) : null;
    }

    /// <summary>Lists the legs that took a leg's place at its location, one after the other.
    /// </summary>
    public static IEnumerable<LegId> ListReplacements(LedgerState state, LegId id)
    {
        Leg? old = state.FindLeg(id);
        for (Leg? leg = old; leg?.ReplacedBy is { } by && state.Trips.ContainsKey(by);)
        {
            leg = state.Trips[by].Legs.FirstOrDefault(
                each => IsSameVisit(state, old!, each.Request.Evse, each.Request.Window));
            if (leg is not null)
            {
                yield return new LegId(by, leg.Number);
            }
        }
    }

    /// <summary>Returns whether a reservation is at a leg's location, and not much later.</summary>
    public static bool IsSameVisit(LedgerState state, Leg old, EvseId evse, TimeWindow window) =>
        window.From <= old.Request.Window.Until.Plus(ChargingLimits.HolderEarlyMax)
        && state.Evses.GetValueOrDefault(evse)?.Published.Location
            == state.Evses.GetValueOrDefault(old.Request.Evse)?.Published.Location;

    /// <summary>Returns the credit of a leg whose driver came for its replacement, or null.
    /// </summary>
    /// <param name="state">The ledger, with the trips of all those legs.</param>
    /// <param name="id">The replaced leg.</param>
    /// <param name="sessionsOf">Lists the ad hoc sessions that may be a leg's holder's.</param>
    public static CreditCdr? FindMovedCredit(
        LedgerState state, LegId id, Func<LegId, IEnumerable<CpoSession>> sessionsOf)
    {
        if (!state.Edition.CorrectsCharges || CreateCredit(state, id) is not { } credit)
        {
            return null;
        }

        LegId[] replacements = [.. ListReplacements(state, id)];
        return replacements.Length > 0 && replacements.Union(ListOtherStops(state, id)).Any(HasCome)
            ? credit
            : null;

        // A driver whom the CPO has failed there could not come.
        bool HasCome(LegId next) => state.FindLeg(next) is { } leg
            && (leg.State is LegState.Charging or LegState.Fulfilled or LegState.Broken
                || leg.Attempt > 0
                || sessionsOf(next).Any(
                    each => HolderPolicy.ExcuseOf(state, leg, each) != LegExcuse.None));
    }

    /// <summary>Returns the credit that is due for a leg that has ended, or null.</summary>
    /// <param name="state">The ledger, with the leg's trip even if it is archived.</param>
    /// <param name="id">The leg.</param>
    /// <param name="watch">What the node saw of it.</param>
    /// <param name="sessions">The ad hoc sessions that may be its holder's. They are read only if
    /// a fee stands.</param>
    public static CreditCdr? FindCredit(
        LedgerState state, LegId id, LegWatch watch, IEnumerable<CpoSession> sessions)
    {
        if (!state.Edition.CorrectsCharges || state.FindLeg(id) is not { } leg)
        {
            return null;
        }

        if (CreateCredit(state, id) is not { } credit)
        {
            return null;
        }

        // A last observation counts the time that the node has missed.
        watch = watch.WithSessions(state, leg, sessions).See(
            state.Trips[id.Trip], leg, null, hasTried: false, state.Time, state.Clock.Factor);
        bool isExcused = watch.Excuse == LegExcuse.Moved
            ? leg.MovedFrom is not null
            : watch.Excuse != LegExcuse.None;
        return isExcused || watch.Denied is not null ? credit : null;
    }

    /// <summary>
    /// Lists the journey's later legs at the same location. On a round trip, an ad hoc session can
    /// count for either stop there.
    /// </summary>
    private static IEnumerable<LegId> ListOtherStops(LedgerState state, LegId id)
    {
        (Trip first, Leg old) = (state.Trips[id.Trip], state.FindLeg(id)!);
        while (first.Replaces is { } before && state.Trips.ContainsKey(before))
        {
            first = state.Trips[before];
        }

        return
            from planned in first.Legs.Select(leg => new LegId(first.Id, leg.Number))
            from each in ListReplacements(state, planned).Prepend(planned)
            let request = state.FindLeg(each)!.Request
            where request.Window.From > old.Request.Window.From
            where IsSameVisit(state, old, request.Evse, request.Window)
            select each;
    }
}
