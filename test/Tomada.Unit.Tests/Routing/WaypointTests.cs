using CsCheck;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Routing.Tests;

/// <summary>Round trips and stays, on three places in a row with one charger in the middle.
/// </summary>
public class WaypointTests
{
    private static readonly PlannerView s_free = new(Worlds.AllFree, Worlds.PriceOf);

    [Fact]
    public void A_round_trip_uses_the_only_charger_in_both_directions() =>
        Gen.Select(Gen.Int[75, 90], Gen.Int[0, 600]).Sample((km, minutes) =>
        {
            TripQuery trip = Worlds.Query(0, 600) with
            {
                Vias = [new(Worlds.Id(2), TimeSpan.FromMinutes(minutes))],
            };
            TripPlan plan = Best(Row(km, 50), trip, s_free);
            Assert.Equal(2, plan.Stops.Length);
            Assert.True(plan.Stops[0].Window.Until <= plan.Stops[1].Window.From);
        });

    [Fact]
    public void A_stay_at_the_charger_adds_only_what_exceeds_the_charging() =>
        Gen.Select(Gen.Int[80, 150], Gen.Int[7, 60], Gen.Int[1, 2_880]).Sample(CheckStay);

    [Fact]
    public void A_stay_about_as_long_as_the_charging_leaves_the_reserve() =>
        Gen.Select(Gen.Int[80, 150], Gen.Int[7, 60], Gen.Int[-7, 1]).Sample((km, kw, longer) =>
        {
            PlanStop stop = Assert.Single(Best(Row(km, kw), Straight(km), s_free).Stops);
            CheckStay(km, kw, (int)stop.ChargeUntil.Since(stop.Arrival).TotalMinutes + longer);
        });

    [Fact]
    public void A_stay_at_a_charger_makes_no_needless_stop()
    {
        TripQuery trip =
            Worlds.Query(2, 900) with { Vias = [new(Worlds.Id(1), TimeSpan.FromHours(1))] };
        Assert.Empty(Best(Row(40, 50), trip, s_free).Stops);
    }

    [Theory]
    [InlineData(0, 6)]
    [InlineData(5, 48)]
    public void A_stay_is_planned_around_the_reservations_of_others(int fromHour, int untilHour)
    {
        TimeWindow taken = new(
            Worlds.Start.Plus(TimeSpan.FromHours(fromHour)),
            Worlds.Start.Plus(TimeSpan.FromHours(untilHour)));
        TripQuery trip =
            Worlds.Query(2, 700) with { Vias = [new(Worlds.Id(1), TimeSpan.FromHours(8))] };
        TripPlan plan = Best(Row(120, 50), trip, s_free with { Busy = _ => [taken] });
        PlanStop stop = Assert.Single(plan.Stops);
        Assert.False(stop.Window.Overlaps(taken));
        Assert.Equal(plan.Vias[0].Departure.Plus(RoutingLimits.PlugOut), stop.Departure);
    }

    private static void CheckStay(int km, int kw, int minutes)
    {
        TripPlanner planner = Row(km, kw);
        TimeSpan stay = TimeSpan.FromMinutes(minutes);
        TripQuery trip = Straight(km) with { Vias = [new(Worlds.Id(1), stay)] };
        TripPlan plan = Best(planner, trip, s_free);
        (PlanStop stop, PlanVia via) = (Assert.Single(plan.Stops), plan.Vias[0]);

        // A car that has enough when the stay ends does not wait for a stop's usual extra charge.
        TripPlan straight = Best(planner, Straight(km), s_free);
        Timestamp parked = trip.Departure.Plus(plan.DrivingTime + stay + RoutingLimits.PlugOut);
        bool skipsExtra = plan.EnergyWh < straight.EnergyWh;
        Assert.Equal(
            skipsExtra ? parked.UnixMs : Math.Max(parked.UnixMs, straight.Arrival.UnixMs),
            plan.Arrival.UnixMs);
        Assert.InRange(plan.ArrivalSocPermille, trip.ReserveSocPermille, 1000);
        double possibleWh = stop.ChargeUntil.Since(stop.ChargeFrom).TotalHours * kw * 1_000;
        Assert.InRange(stop.EnergyWh, 1, possibleWh + 1);

        Assert.Equal((stop.Arrival, stop.Arrival.Plus(stay)), (via.Arrival, via.Departure));
        Assert.True(stop.Departure > via.Departure && stop.Departure > stop.ChargeUntil);
        Assert.True(stop.Window.From < stop.ChargeFrom && stop.ChargeUntil < stop.Window.Until);
        Assert.True(minutes > 600 || stop.Departure < stop.Window.Until);

        ReservedStop reserved =
            new(stop.Evse, stop.Window, stop.EnergyWh, stop.DepartureSocPermille, 1);
        RestOfTrip rest = planner.Check(new(trip, [reserved], trip.Departure), s_free, out _)!;
        Assert.Null(rest.Problem);
        Assert.InRange(rest.Arrival!.Value.Since(plan.Arrival).TotalMinutes, -1, 1);
    }

    private static TripQuery Straight(int km) => Worlds.Query(2, 100 + (km * 5));

    private static TripPlanner Row(int km, int powerKw) => new World(
        Worlds.Graph(3, Enumerable.Range(0, 2).Select(
            i => new Road(Worlds.Id(i), Worlds.Id(i + 1), "BR-1", km * 1_000, 90))),
        [Worlds.Site(0, 1, ConnectorStandard.Iec62196T2Combo, powerKw * 1_000)],
        Worlds.Query(2, 0)).Planner();

    private static TripPlan Best(TripPlanner planner, TripQuery trip, PlannerView view) =>
        Assert.IsType<PlanResult.Found>(planner.Plan(trip, view)).Best;
}
