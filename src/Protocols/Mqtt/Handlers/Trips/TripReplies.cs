using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Devices;
using Tomada.Node.Evses;
using Tomada.Node.Roaming.Emsp.Trips;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Handlers.Trips;

/// <summary>How a car reads the end of its reservation.</summary>
internal static class TripReplies
{
    /// <summary>With the secrets that open the plugs.</summary>
    public static ReserveReply Confirmed(LedgerState state, Trip trip, KeptReservation kept)
    {
        PinnedPlan? plan = kept.Plan;
        ImmutableArray<(byte[] Secret, string? Code)> shown = kept.Codes;
        return new ReserveReply(trip.Id, (ReservationState)trip.State,
        [
            .. trip.Legs.Select((leg, i) => new ReservedLegBody(
                new LegId(trip.Id, leg.Number), leg.Request.Evse, leg.Request.Window,
                leg.Request.EnergyWh, leg.Request.Tariff, TripCosts.CapOf(state, leg, plan),
                shown[i].Secret, shown[i].Code, EvseZones.Of(state, leg.Request.Evse))),
        ]);
    }

    /// <summary>An owner refused a leg; which one is not known after a restart.</summary>
    public static (ReplyCode Code, string Why, ReserveReply Body) Refused(
        TripId trip, TripRefused? refusal) => refusal is null
        ? (
            ReplyCode.Unavailable,
            "a CPO rejected a leg; nothing is reserved",
            new ReserveReply(trip, ReservationState.Refused))
        : (
            refusal.Reason == RefusalReason.Occupied ? ReplyCode.Occupied : ReplyCode.Unavailable,
            $"leg {refusal.Leg.Number}: the CPO rejected it ({refusal.Reason}); nothing is "
                + "reserved",
            new ReserveReply(
                trip,
                ReservationState.Refused,
                RefusedLeg: refusal.Leg,
                Reason: EnumNames.UpperSnake(refusal.Reason.ToString())));
}
