using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp.Trips;

/// <summary>How a driver's wish for more becomes the ledger's.</summary>
internal static class Extending
{
    /// <summary>The additional energy that a driver can choose from, in Wh.</summary>
    private static readonly long[] s_energyStepsWh = [10_000, 20_000, 40_000];

    /// <summary>What must hold before more can be priced; the rest is for the rules to judge.
    /// </summary>
    public static (ReplyCode Code, string Why)? Refuse(
        LedgerState state, Trip trip, ExtendRequest request) =>
        request.Leg.Number > trip.Legs.Length
            ? (ReplyCode.Invalid, $"body.leg: the trip has {trip.Legs.Length} legs")
            : trip.State != TripState.Confirmed
            ? (ReplyCode.Conflict, $"body.leg: its trip is {trip.State}, not confirmed")
            : request.Until.UnixMs - trip.Legs[request.Leg.Number - 1].Request.Window.From.UnixMs
                > state.Rules.WindowMaxMs
            ? (ReplyCode.Invalid,
                $"body.until: a leg can last at most {state.Rules.WindowMaxMs / 3_600_000} hours")
            : FindPriceEnd(state, trip.Legs[request.Leg.Number - 1], request.Until) < request.Until
            ? (ReplyCode.Unavailable, $"body.until: {AdHocPolicy.NoPrice}")
            : null;

    /// <summary>Null when the leg has as much already.</summary>
    public static ExtendLeg? Make(
        LedgerState state, LegId id, Leg leg, Timestamp until, long? energyWh)
    {
        LegRequest before = leg.Request;
        long untilMs = Math.Max(
            before.Window.Until.UnixMs, Ceiling(until.UnixMs, state.Rules.GridMs));
        TimeWindow window = before.Window with { Until = new Timestamp(untilMs) };
        long wantedWh = Math.Max(before.EnergyWh, energyWh ?? Math.Min(
            LedgerLimits.EnergyWhMax,
            (long)((Int128)before.EnergyWh * LengthOf(window) / LengthOf(before.Window))));
        Money most = TariffBook.Most(state, before.Tariff, window, wantedWh);
        return window == before.Window && wantedWh == before.EnergyWh ? null : new ExtendLeg(
            id, window.Until, wantedWh,
            most with { Amount = Math.Max(most.Amount, before.PriceCap.Amount) });
    }

    /// <summary>Returns a leg's terms with at least that end and energy.</summary>
    public static LegRequest Lengthen(
        LedgerState state, LegId id, Leg leg, Timestamp until, long? energyWh) =>
        Make(state, id, leg, until, energyWh) is not { } more ? leg.Request : leg.Request with
        {
            Window = leg.Request.Window with { Until = more.Until },
            EnergyWh = more.EnergyWh,
            PriceCap = more.PriceCap,
        };

    public static ExtendReply Body(LedgerState state, LegId id, Leg leg, PinnedPlan? plan) => new(
        id, leg.Request.Window, leg.Request.EnergyWh, TripCosts.CapOf(state, leg, plan));

    /// <summary>Returns whether the ledger would extend a leg at its pinned tariff.</summary>
    public static bool IsPossible(LedgerState state, Timestamp now, Leg leg) =>
        now < leg.Request.Window.Until
        && leg is not { State: LegState.Confirmed, GivenUpAt: not null }
        && state.Evses[leg.Request.Evse].IsOffered(now)
        && Vouchers.TariffOf(state, leg.Request.Evse, leg.Request.Connector) == leg.Request.Tariff;

    /// <summary>Returns the latest end that the ledger would give a leg now, or null.</summary>
    public static Timestamp? FindLatestEnd(LedgerState state, Timestamp now, Trip trip, Leg leg)
    {
        if (!IsPossible(state, now, leg))
        {
            return null;
        }

        TimeWindow window = leg.Request.Window;
        Timestamp longest = new(window.From.UnixMs + state.Rules.WindowMaxMs);
        return trip.Legs.Skip(leg.Number).Where(TripCosts.IsOpen)
            .Select(next => next.Request.Window.From)
            .Append(ChargingNow.FreeUntil(state, state.Evses[leg.Request.Evse], now, window.Until))
            .Append(ChargingNow.Floor(FindPriceEnd(state, leg, longest), state.Rules.GridMs))
            .Min();
    }

    /// <summary>Longer stays that the ledger would give now, the shortest first.</summary>
    public static ImmutableArray<MoreBody> Offers(
        LedgerState state, Timestamp now, Trip trip, Leg leg)
    {
        LegRequest before = leg.Request;
        Timestamp? latest = FindLatestEnd(state, now, trip, leg);
        return
        [
            .. (from more in EmspLimits.MoreOffered
               let until = before.Window.Until.Plus(more)
               where until <= latest
               let longer = Make(state, new LegId(trip.Id, leg.Number), leg, until, null)
               where longer is not null
               select new MoreBody(
                   longer.Until, longer.EnergyWh, longer.PriceCap - before.PriceCap))
                .DistinctBy(each => each.Until),
        ];
    }

    /// <summary>Returns higher energy limits within the same window, or null.</summary>
    public static ImmutableArray<MoreBody>? EnergyOffers(
        LedgerState state, Timestamp now, LegId id, Leg leg) => !IsPossible(state, now, leg)
        ? null
        :
        [
            .. from step in s_energyStepsWh
               let energyWh = leg.Request.EnergyWh + step
               where energyWh <= LedgerLimits.EnergyWhMax
               let more = Make(state, id, leg, leg.Request.Window.Until, energyWh)!
               select new MoreBody(more.Until, more.EnergyWh, more.PriceCap - leg.Request.PriceCap),
        ];

    /// <summary>Limits a later end to the priced time.</summary>
    private static Timestamp FindPriceEnd(LedgerState state, Leg leg, Timestamp until) =>
        leg.Request is var terms
        && state.ListPriceGaps(terms.Evse, terms.Tariff, new(terms.Window.Until, until))
            is [var gap, ..]
            ? gap.From
            : until;

    private static long LengthOf(TimeWindow window) => window.Until.UnixMs - window.From.UnixMs;

    private static long Ceiling(long ms, long gridMs) => (ms + gridMs - 1) / gridMs * gridMs;
}
