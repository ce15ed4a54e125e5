using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp.Trips;

/// <summary>What a driver can still do with a trip, and what each costs.</summary>
internal static class TripCosts
{
    public static CostsReply Of(
        LedgerState state, Timestamp now, Trip trip, PinnedPlan? plan = null) => new(
        trip.Id, [.. trip.Legs.Where(IsOpen).Select(leg => Of(state, now, trip, leg, plan))]);

    /// <summary>Returns the most that the driver pays for a leg.</summary>
    public static Money CapOf(LedgerState state, Leg leg, PinnedPlan? plan) =>
        plan?.At(state, leg)?.Maximum(leg.Request) ?? leg.Request.PriceCap;

    /// <summary>Returns what the driver pays for a leg's fee at the list price.</summary>
    public static Money? FeeOf(LedgerState state, Leg leg, PinnedPlan? plan, Money? list) =>
        list is { } fee ? plan?.At(state, leg)?.Fee(leg.Request, fee).Total ?? fee : null;

    /// <summary>Prices a leg with the same code that prices its reservation.</summary>
    public static LegTermsBody Preview(
        LedgerState state, CompanyId home, LegBody asked, RetailPlan? plan)
    {
        Leg leg = new(
            1, ReservationMaking.Pin(state, asked, new byte[Digest.Size]), LegState.Held, 0);
        Trip trip = new(default, home, default, TripState.Confirmed, state.Time, state.Time, [leg]);
        PinnedPlan? pinned = ReservationMaking.PinPlan(state, new([asked]), plan);
        return new LegTermsBody(
            leg.Request.Tariff,
            CapOf(state, leg, pinned),
            FeeOf(state, leg, pinned, NoShowRules.CostOf(state, trip, leg, null))!.Value,
            new Timestamp(asked.Window.From.UnixMs - state.Rules.LeadMs),
            Plan: pinned?.Version);
    }

    public static bool IsOpen(Leg leg) => leg.State is LegState.Waiting or LegState.Held
        or LegState.Accepted or LegState.Confirmed or LegState.Charging;

    public static LegCostsBody Of(
        LedgerState state, Timestamp now, Trip trip, Leg leg, PinnedPlan? plan)
    {
        LegCostsBody list = AtListPrice(state, now, trip, leg);
        if (plan?.At(state, leg) is not { } retail)
        {
            return list;
        }

        return list with
        {
            More = Reprice(list.More),
            CancelNow = FeeOf(state, leg, plan, list.CancelNow),
            NotCome = FeeOf(state, leg, plan, list.NotCome),
            MoreEnergy = list.MoreEnergy is { } energy ? Reprice(energy) : null,
        };

        ImmutableArray<MoreBody> Reprice(ImmutableArray<MoreBody> offers) =>
        [
            .. from each in offers
               let cap = retail.Maximum(leg.Request.PriceCap + each.AtMost, each.EnergyWh)
               select each with { AtMost = cap - retail.Maximum(leg.Request) },
        ];
    }

    private static LegCostsBody AtListPrice(LedgerState state, Timestamp now, Trip trip, Leg leg)
    {
        LegId id = new(trip.Id, leg.Number);
        bool isConfirmed = leg.State == LegState.Confirmed;
        bool charges = leg.State == LegState.Charging;
        Timestamp freeUntil = isConfirmed
            ? new Timestamp(leg.Request.Window.From.UnixMs - state.Rules.LeadMs)
            : trip.DecideBy;
        bool isFree = !charges && now < freeUntil;
        bool canGiveUp = isConfirmed && leg.GivenUpAt is null && now < leg.Request.Window.Until;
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
