using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Trips;

/// <summary>What a driver can still do with a trip, and what each costs.</summary>
internal static class TripCosts
{
    public static CostsReply Of(LedgerState state, Timestamp now, Trip trip) => new(
        trip.Id, [.. trip.Legs.Where(IsOpen).Select(leg => Of(state, now, trip, leg))]);

    public static bool IsOpen(Leg leg) => leg.State is LegState.Waiting or LegState.Held
        or LegState.Accepted or LegState.Confirmed or LegState.Charging;

    public static LegCostsBody Of(LedgerState state, Timestamp now, Trip trip, Leg leg)
    {
        LegId id = new(trip.Id, leg.Number);
        bool isConfirmed = leg.State == LegState.Confirmed;
        bool charges = leg.State == LegState.Charging;
        Timestamp freeUntil = isConfirmed
            ? new Timestamp(leg.Request.Window.From.UnixMs - state.Rules.LeadMs)
            : trip.DecideBy;
        bool isFree = !charges && now < freeUntil;
        bool canGiveUp = isConfirmed && state.Edition.LetsDriversGiveUp
            && leg.GivenUpAt is null && now < leg.Request.Window.Until;
        return new LegCostsBody(
            id,
            isConfirmed || charges ? Extending.Offers(state, now, trip, leg) : [],
            isFree ? freeUntil : null,
            isFree ? leg.Request.PriceCap with { Amount = 0 }
                : canGiveUp ? NoShowRules.CostOf(state, trip, leg, now)
                : null,
            // Nothing is kept for a leg that waits; its EVSE may be gone.
            charges || leg.State == LegState.Waiting
                ? null
                : NoShowRules.CostOf(state, trip, leg, null),
            isConfirmed || charges ? Extending.EnergyOffers(state, now, id, leg) : null);
    }
}
