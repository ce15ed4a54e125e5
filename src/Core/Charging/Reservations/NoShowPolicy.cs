using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>
/// Decides which no-show fees the CPO credits. The ledger books one for every leg that ends
/// without a session, even while the CPO's node is down. It stands only if the node has evidence.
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

    /// <summary>Returns why a fee is not due, or null if it stands.</summary>
    /// <param name="state">The ledger. It need not have the fee any more.</param>
    /// <param name="fee">The fee and its watch.</param>
    /// <param name="later">The result of <see cref="ListLaterStops"/>.</param>
    /// <param name="sessions">The sessions at the leg's location.</param>
    public static CreditReason? Decide(
        LedgerState state, NoShowFee fee, IReadOnlyList<(Trip Trip, Leg Leg)> later,
        IReadOnlyList<CpoSession> sessions)
    {
        if (sessions.Any(each => ShowsArrival(state, fee.Trip, fee.Leg, each)))
        {
            return CreditReason.Came;
        }

        // A driver whom the CPO has failed at the later stop could not come.
        if (later.Any(stop => stop.Leg.Attempt > 0
            || stop.Leg.State is LegState.Charging or LegState.Fulfilled or LegState.Broken
            || sessions.Any(each => ShowsArrival(state, stop.Trip, stop.Leg, each))))
        {
            return CreditReason.Replaced;
        }

        // A last observation counts the time that the node has missed as an outage.
        return fee.Watch?.See(
            fee.Trip, fee.Leg, null, hasTried: false, fee.Booked.At, state.Clock.Factor) switch
        {
            null => CreditReason.NoEvidence,
            { Excuse: >= LegExcuse.Came } => CreditReason.Came,
            { Excuse: LegExcuse.Moved } when fee.Leg.MovedFrom is not null => CreditReason.Moved,
            { Denied: BreakReason.StationUnreachable } => CreditReason.Outage,
            { Denied: not null } => CreditReason.Unusable,
            _ => null,
        };
    }

    /// <summary>
    /// Lists the legs that took a leg's place at its location. If there is one, it adds the
    /// journey's later stops there, because on a round trip a session can count for either stop.
    /// </summary>
    public static List<(Trip Trip, Leg Leg)> ListLaterStops(
        LedgerState state, NoShowFee fee, Func<TripId, Trip?> findTrip)
    {
        Trip first = findTrip(fee.Trip.Id) ?? fee.Trip;
        List<(Trip Trip, Leg Leg)> replacements =
            [.. Follow(first, first.Legs[fee.Leg.Number - 1]).Skip(1)];
        if (replacements.Count == 0)
        {
            return [];
        }

        while (first.Replaces is { } id && findTrip(id) is { } before)
        {
            first = before;
        }

        return
        [
            .. replacements,
            .. from planned in first.Legs
               from stop in Follow(first, planned)
               let request = stop.Leg.Request
               where request.Window.From > fee.Leg.Request.Window.From
               where IsSameVisit(state, fee.Leg, request.Evse, request.Window)
               select stop,
        ];

        IEnumerable<(Trip Trip, Leg Leg)> Follow(Trip trip, Leg old)
        {
            for (Leg? leg = old; leg is not null;)
            {
                yield return (trip, leg);
                if (leg.ReplacedBy is not { } by || findTrip(by) is not { } next)
                {
                    yield break;
                }

                trip = next;
                leg = next.Legs.FirstOrDefault(
                    each => IsSameVisit(state, old, each.Request.Evse, each.Request.Window));
            }
        }
    }

    /// <summary>Returns whether a reservation is at a leg's location, and not much later.</summary>
    public static bool IsSameVisit(LedgerState state, Leg old, EvseId evse, TimeWindow window) =>
        window.From <= old.Request.Window.Until.Plus(ChargingLimits.HolderEarlyMax)
        && state.Evses.GetValueOrDefault(evse)?.Published.Location
            == state.Evses.GetValueOrDefault(old.Request.Evse)?.Published.Location;

    /// <summary>Returns whether a session can change a fee that was decided before it ended.
    /// </summary>
    public static bool MayBeLate(CpoSession session) => session.Backend is not null
        || session.Grant is { IsLate: true } or { Alias: not null } or { InPlaceOf: not null };

    private static bool ShowsArrival(LedgerState state, Trip trip, Leg leg, CpoSession session) =>
        leg.Request.Window.From.Since(session.Start) <= ChargingLimits.HolderEarlyMax
        && (HolderPolicy.MayBeOfHolder(trip, leg, session)
            || IsAtBackend(state, trip, leg, session))
        && HolderPolicy.ExcuseOf(state, leg, session) != LegExcuse.None;

    /// <summary>
    /// A backend can start a session without the node. Only the eMSP knows whose card it was, but
    /// if another of its drivers had taken the EVSE, no fee is due either.
    /// </summary>
    private static bool IsAtBackend(LedgerState state, Trip trip, Leg leg, CpoSession session)
    {
        LegId id = new(trip.Id, leg.Number);
        return session.Backend is { Stage: not BackendStage.Void }
            && session.Home == trip.Home
            && (session.Leg ?? session.Grant?.InPlaceOf ?? id) == id
            && (session.Report.Evse == leg.Request.Evse || session.Grant is null)
            && session.Start >= LegReports.StartWindow(state.Rules, leg).From
            && session.Start < LegWatch.EndOf(leg)
            && session.Period.Until > trip.ProposedAt;
    }
}
