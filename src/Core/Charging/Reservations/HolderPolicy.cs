using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>
/// Decides when an ad hoc session takes the place of its driver's reservation. The ledger accepts
/// a station's reserved session only at the reserved EVSE and within the window, so the holder
/// charges ad hoc everywhere else.
/// </summary>
public static class HolderPolicy
{
    /// <summary>Lists the reservations that a driver of an eMSP may hold, the earliest first.
    /// </summary>
    /// <param name="state">The ledger.</param>
    /// <param name="home">The eMSP.</param>
    /// <param name="location">The EVSEs of the session's location.</param>
    /// <param name="start">The start of the session.</param>
    public static IEnumerable<LegId> ListCandidates(
        LedgerState state, CompanyId home, IEnumerable<EvseId> location, Timestamp start) =>
        from evse in location
        from booking in state.Calendar.GetValueOrDefault(evse, [])
        where start < booking.Window.Until
        where booking.Window.From.Since(start) <= ChargingLimits.HolderEarlyMax
        let trip = state.Trips[booking.Leg.Trip]
        let leg = trip.Legs[booking.Leg.Number - 1]
        where trip.Home == home && CanReplace(leg)
        orderby booking.Window.From
        select booking.Leg;

    /// <summary>Adds the eMSP's response: the candidate that the driver holds, or null.</summary>
    public static Grant WithResponse(Grant grant, IEnumerable<LegId> candidates, LegId? held)
    {
        if (held is { } leg)
        {
            return candidates.Contains(leg) ? grant with { InPlaceOf = leg } : grant;
        }

        LegId[] before = [.. grant.NotHeld ?? []];
        LegId[] after = [.. before.Union(candidates).Take(ChargingLimits.NotHeldMax)];
        return after.Length == before.Length ? grant : grant with { NotHeld = [.. after] };
    }

    /// <summary>
    /// Returns whether a session at a leg's location is its holder's, or the eMSP has not ruled
    /// that out. A doubt waives the no-show fee, but must never cost the holder the reservation.
    /// </summary>
    public static bool MayBeOfHolder(Trip trip, Leg leg, CpoSession session)
    {
        if (session.Grant is not { } grant || grant.Home != trip.Home)
        {
            return false;
        }

        LegId id = new(trip.Id, leg.Number);

        // The eMSP is not asked again if the holder replaces the reservation during the session.
        if (grant.InPlaceOf is { } held && held.Trip != trip.Replaces)
        {
            return held == id;
        }

        // The eMSP is asked only about the legs that stand during the session.
        return session.Start < LegWatch.EndOf(leg) && session.Period.Until > trip.ProposedAt
            && grant.NotHeld?.Contains(id) != true;
    }

    /// <summary>
    /// Returns whether a remote start of a leg becomes an ad hoc start: the station would wait for
    /// the window, and the reserved tariff is still current.
    /// </summary>
    public static bool StartsAdHoc(
        LedgerState state, LegId id, Timestamp now, int? connector = null) =>
        state.FindLeg(id) is { Request: var request } leg
        && now < request.Window.From
        && !state.Evses[request.Evse].Published.IsAtBackend
        && CanReplace(leg)
        && Offer.At(state, request.Evse).Where(x => x.Connector == (connector ?? x.Connector))
            .Select(each => each.Tariff).Distinct().SequenceEqual([request.Tariff]);

    /// <summary>Returns whether one of the holder's sessions runs at the reserved EVSE.</summary>
    public static bool IsAtEvse(Leg leg, IEnumerable<CpoSession> sessions) =>
        sessions.Any(each => IsRunning(each) && each.Report.Evse == leg.Request.Evse);

    /// <summary>Returns what one of the holder's ad hoc sessions means for a leg.</summary>
    public static LegExcuse ExcuseOf(LedgerState state, Leg leg, CpoSession session)
    {
        TimeWindow window = LegReports.StartWindow(state.Rules, leg);
        if (!session.Period.Overlaps(window))
        {
            // The leg stands after an early charge, because it may be for the way back.
            bool isEarly = session.Start < window.From && session.Grant?.InPlaceOf is not null;
            return isEarly && session.HasCharged ? LegExcuse.Came : LegExcuse.None;
        }

        if (!session.HasCharged)
        {
            // The ledger does the same for a reserved attempt.
            return session.Report.Reason == SessionEndReason.Fault
                ? LegExcuse.Came
                : LegExcuse.None;
        }

        if (session.Report.Reason is SessionEndReason.Fault or SessionEndReason.WindowEnded)
        {
            // It was cut short, so the holder may still need the reservation.
            return LegExcuse.Came;
        }

        return IsSuitable(state, leg.Request, session) ? LegExcuse.Used : LegExcuse.Came;
    }

    private static bool IsRunning(CpoSession session) =>
        session is { State: CpoState.Charging, Report.Reason: null };

    private static bool CanReplace(Leg leg) =>
        leg is { State: LegState.Confirmed or LegState.Charging, GivenUpAt: null };

    /// <summary>The car has charged there, so only the power can make a connector worse.</summary>
    private static bool IsSuitable(LedgerState state, LegRequest leg, CpoSession session) =>
        session.Report.Evse == leg.Evse
        || PowerOf(state, session.Report.Evse, session.Report.Connector)
            >= PowerOf(state, leg.Evse, leg.Connector);

    private static int? PowerOf(LedgerState state, EvseId evse, int? connector) =>
        state.Evses.GetValueOrDefault(evse)?.Published.Connectors
            .Where(each => each.Number == (connector ?? each.Number))
            .Max(each => (int?)each.MaxPowerW);
}
