using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Evses;

/// <summary>Reads the current and future reservations of EVSEs from the ledger.</summary>
internal static class Reservations
{
    /// <summary>Lists them, earliest first, with the penalty for not honoring each.</summary>
    public static IEnumerable<EvseReservationAnswer> List(
        LedgerState state, IEnumerable<EvseId> evses, Timestamp now) => evses
        .SelectMany(evse => Open(state, evse, now))
        .OrderBy(each => each.Window.From.UnixMs)
        .Select(each => Describe(state, each));

    /// <summary>Counts those whose session has not started.</summary>
    public static int CountPending(LedgerState state, EvseId evse, Timestamp now) =>
        Open(state, evse, now).Count(each => LegOf(state, each).State != LegState.Charging);

    private static IEnumerable<Booking> Open(LedgerState state, EvseId evse, Timestamp now) => state
        .Calendar.GetValueOrDefault(evse, []).Where(each => LegOf(state, each).State switch
        {
            LegState.Charging => true,
            LegState.Held or LegState.Accepted or LegState.Confirmed => now < each.Window.Until,
            _ => false,
        });

    private static Leg LegOf(LedgerState state, Booking booking) =>
        state.Trips[booking.Leg.Trip].Legs[booking.Leg.Number - 1];

    private static EvseReservationAnswer Describe(LedgerState state, Booking booking)
    {
        Leg leg = LegOf(state, booking);
        return new EvseReservationAnswer(
            booking.Leg.ToString(),
            leg.Request.Evse.ToString(),
            state.Trips[booking.Leg.Trip].Home.Value,
            EnumNames.UpperSnake(leg.State.ToString()),
            booking.Window.From,
            booking.Window.Until,
            leg.Request.EnergyWh,
            new Timestamp(booking.Window.From.UnixMs - state.Rules.LeadMs),
            leg.State == LegState.Charging ? null : PenaltyPreview.Of(state, booking.Leg),
            EvseZones.Of(state, leg.Request.Evse));
    }
}
