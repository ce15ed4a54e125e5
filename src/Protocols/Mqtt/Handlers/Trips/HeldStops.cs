using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Handlers.Plans;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Emsp.Trips;
using Tomada.Primitives;
using Tomada.Routing;
using Leg = Tomada.Ledger.Leg;

namespace Tomada.Node.Handlers.Trips;

/// <summary>A leg of a car, with the retail plan under which it was reserved.</summary>
internal sealed record HeldStop(Trip Trip, Leg Leg, PinnedPlan? Plan)
{
    public LegId Id => new(Trip.Id, Leg.Number);

    public bool IsReserved =>
        Leg is { State: LegState.Confirmed, GivenUpAt: null, ReplacedBy: null };

    /// <summary>Returns null if the leg is not the asking car's, or has left the state.</summary>
    public static HeldStop? Find(PlanWorld world, LegId id) =>
        world.OwnLegs.TryGetValue(id, out PinnedPlan? plan) && world.State.FindLeg(id) is { } leg
            ? new(world.State.Trips[id.Trip], leg, plan)
            : null;
}

/// <summary>Finds what the ledger allows for a car's legs, and prices their changes.</summary>
internal sealed class HeldStops(LedgerState state, Timestamp now, RetailPlan? plan)
{
    private long GridMs => state.Rules.GridMs;

    /// <summary>
    /// The time for which fees are shown: the end of the last grid slot in which the CPOs can
    /// confirm. A fee per hour then stays the same while the driver reads it.
    /// </summary>
    private Timestamp DecidedBy => new(
        ChargingNow.Ceiling(new(now.UnixMs + state.Rules.DecisionMaxMs + 1), GridMs).UnixMs - 1);

    public ChangeTerms TermsOf(HeldStop stop)
    {
        // The ledger accepts only windows that have not begun when it gets the transaction.
        Timestamp soon = now.Plus(EmspLimits.SoonDecided * state.Clock.Factor);
        return new(
            stop.IsReserved ? Extending.FindLatestEnd(state, now, stop.Trip, stop.Leg) : null,
            NoShowRules.FreeFrom(stop.Trip, stop.Leg),
            ChargingNow.Ceiling(soon, GridMs),
            FeeOf(stop).Amount == 0);
    }

    /// <summary>Returns null for a stop that stays as it is.</summary>
    public StopChangeBody? Describe(HeldStop stop, StopChange change, LegBody to) => change switch
    {
        StopChange.Extend => DescribeExtension(stop, to.Window.Until, to.EnergyWh),
        StopChange.Move => DescribeMove(stop, to),
        StopChange.Cancel when now < stop.Leg.Request.Window.Until =>
            new(stop.Id, StopAction.Cancel, FeeOf(stop)),
        _ => null,
    };

    private StopChangeBody? DescribeExtension(HeldStop stop, Timestamp until, long energyWh)
    {
        if (Extending.Make(state, stop.Id, stop.Leg, until, energyWh) is not { } more)
        {
            return null;
        }

        LegRequest request = stop.Leg.Request with
        {
            Window = stop.Leg.Request.Window with { Until = more.Until },
            EnergyWh = more.EnergyWh,
            PriceCap = more.PriceCap,
        };
        Leg longer = stop.Leg with { Request = request };
        return new(
            stop.Id, StopAction.Extend, Money.Zero(more.PriceCap.Currency),
            ReservationMaking.Body(request), TripCosts.CapOf(state, longer, stop.Plan),
            TripCosts.Of(state, now, stop.Trip, longer, stop.Plan).NotCome);
    }

    private StopChangeBody DescribeMove(HeldStop stop, LegBody to)
    {
        // All windows are on the network's grid, so a free window stays free when it is rounded.
        (Timestamp from, Timestamp until) = (to.Window.From, to.Window.Until);
        to = to with
        {
            Window = new(ChargingNow.Floor(from, GridMs), ChargingNow.Ceiling(until, GridMs)),
        };
        LegTermsBody terms = TripCosts.Preview(state, stop.Trip.Home, to, plan);
        bool isCredited = NoShowPolicy.IsSameVisit(state, stop.Leg, to.Evse, to.Window);

        // The node rejects the move if the price changes before the driver confirms it.
        return new(
            stop.Id, StopAction.Move, FeeOf(stop),
            to with { Tariff = terms.Tariff, Plan = terms.Plan }, terms.PriceCap, terms.NoShowFee,
            Credited: isCredited ? true : null);
    }

    private Money FeeOf(HeldStop stop)
    {
        if (!stop.IsReserved)
        {
            return Money.Zero(stop.Leg.Request.PriceCap.Currency);
        }

        LegCostsBody costs = TripCosts.Of(state, DecidedBy, stop.Trip, stop.Leg, stop.Plan);
        return costs.CancelNow ?? costs.NotCome!.Value;
    }
}
