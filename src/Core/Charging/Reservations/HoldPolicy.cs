using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>Decides about a held leg from the calendar and the EVSE's last status.</summary>
public static class HoldPolicy
{
    /// <summary>Returns why the leg is rejected, or null to accept it.</summary>
    /// <param name="state">The ledger.</param>
    /// <param name="id">The held leg.</param>
    /// <param name="status">The last status of its EVSE.</param>
    /// <param name="location">The EVSEs of its location.</param>
    /// <param name="promisedMax">How many of them may be promised at the same time.</param>
    /// <param name="now">The ledger time.</param>
    public static RefusalReason? Decide(
        LedgerState state, LegId id, EvseStatus status, IEnumerable<EvseId> location,
        int promisedMax, Timestamp now)
    {
        Leg leg = state.FindLeg(id)!;
        return status switch
        {
            _ when !state.IsPriced(leg.Request) => RefusalReason.StationRefused,
            EvseStatus.Unknown => RefusalReason.StationUnreachable,
            EvseStatus.OUTOFORDER => RefusalReason.Faulted,
            EvseStatus.Inoperative => RefusalReason.Inoperative,
            not EvseStatus.Available when IsDue(state, leg, now) => RefusalReason.Occupied,
            _ when IsPromised(state, leg.Request.Evse)
                && CountPromised(state, id, location) >= promisedMax => RefusalReason.Occupied,
            _ => null,
        };
    }

    /// <summary>
    /// Returns whether the EVSE must be kept for a leg now: its lead time has begun, and the window
    /// of the leg before it has ended.
    /// </summary>
    public static bool IsDue(LedgerState state, Leg leg, Timestamp now) =>
        LegReports.StartWindow(state.Rules, leg).Contains(now)
        && !state.Calendar.GetValueOrDefault(leg.Request.Evse, []).Any(each =>
            each.Window.Until > now && each.Window.From < leg.Request.Window.From);

    private static bool IsPromised(LedgerState state, EvseId evse) =>
        state.Evses.GetValueOrDefault(evse)?.Published.Guarantee == ReservationGuarantee.Promised;

    /// <summary>Counts the most promises that overlap each other during a leg's window.</summary>
    private static int CountPromised(LedgerState state, LegId id, IEnumerable<EvseId> location)
    {
        TimeWindow window = state.FindLeg(id)!.Request.Window;
        List<TimeWindow> others =
        [
            .. from evse in location
               where IsPromised(state, evse)
               from booking in state.Calendar.GetValueOrDefault(evse, [])
               where booking.Window.From < window.Until && booking.Window.Until > window.From
               where ComesFirst(state, booking.Leg, id)
               select booking.Window,
        ];
        return others.Select(each => each.From).Append(window.From).Where(window.Contains)
            .Max(time => others.Count(each => each.Contains(time)));
    }

    /// <summary>Legs that are held at the same time are served in the order of their requests.
    /// </summary>
    private static bool ComesFirst(LedgerState state, LegId other, LegId id)
    {
        Trip trip = state.Trips[id.Trip];
        if (trip.Replaces == other.Trip && (trip.ReplacedLeg ?? other.Number) == other.Number)
        {
            return false;
        }

        return state.FindLeg(other) is { GivenUpAt: null } leg
            && (leg.State != LegState.Held
                || (state.Trips[other.Trip].ProposedAt, other).CompareTo((trip.ProposedAt, id))
                < 0);
    }
}
