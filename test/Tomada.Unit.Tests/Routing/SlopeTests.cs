using System.Text.Json;
using CsCheck;
using Tomada.Ledger;

namespace Tomada.Routing.Tests;

/// <summary>What hills take and give back.</summary>
public class SlopeTests
{
    private static readonly
        Gen<(int Car, int LengthM, int SpeedKmh, int RiseM, int FallM)> s_drives = Gen.Select(
            Gen.Int[0, DemoRegion.Cars.Length - 1],
            Gen.Int[1, 50_000],
            Gen.Int[RoutingLimits.SpeedMinKmh, RoutingLimits.SpeedMaxKmh],
            Gen.Int[0, 3_000],
            Gen.Int[0, 3_000]);

    [Fact]
    public void No_hill_takes_less_than_nothing_and_none_that_only_rises_less_than_a_level_road() =>
        s_drives.Sample(drive =>
        {
            Assert.True(Wh(drive, new Slope(drive.RiseM, drive.FallM)) >= 0);
            Assert.True(Wh(drive, new Slope(drive.RiseM, 0)) >= Wh(drive, default));
            Assert.True(Wh(drive, new Slope(0, drive.FallM)) <= Wh(drive, default));
        });

    [Fact]
    public void Over_a_hill_and_back_never_takes_less_than_a_level_road_both_ways() =>
        s_drives.Sample(drive =>
        {
            Slope there = new(drive.RiseM, drive.FallM);
            Assert.True(
                Wh(drive, there) + Wh(drive, there.Back()) >= (2 * Wh(drive, default)) - 1e-6);
        });

    /// <summary>
    /// 1,900 kg by 1,000 m are 5.18 kWh, and an efficiency of 0.85 makes 6.09 of them.
    /// </summary>
    [Fact]
    public void A_climb_takes_what_lifting_the_car_takes()
    {
        Consumption car = new((int)Math.Round(1_900 * 9.81 * 0.0085 / 0.85 / 3.6), 75, 1_000);
        double liftedWh = car.EnergyWh(20_000, 50, new Slope(1_000, 0)) - car.EnergyWh(20_000, 50);
        Assert.Equal(6_090, liftedWh, 50.0);
    }

    [Fact]
    public void Gentle_ups_and_downs_take_what_a_level_road_takes()
    {
        VehicleModel car = DemoRegion.Car;
        Assert.Equal(car.EnergyWh(10_000, 80), car.EnergyWh(10_000, 80, new Slope(90, 90)), 1e-6);
        Assert.True(car.EnergyWh(10_000, 80, new Slope(500, 500)) > 1.2 * car.EnergyWh(10_000, 80));
    }

    [Fact]
    public void Load_takes_more_energy_up_a_hill_than_on_a_level_road()
    {
        Slope pass = new(1_000, 0);
        VehicleModel car = DrivingConditions.Of(Worlds.Query(1, 900));
        VehicleModel laden = DrivingConditions.Of(Worlds.Query(1, 900) with { PayloadKg = 500 });
        double levelWh = laden.EnergyWh(20_000, 60) - car.EnergyWh(20_000, 60);
        Assert.True(levelWh > 0);
        Assert.True(laden.EnergyWh(20_000, 60, pass) - car.EnergyWh(20_000, 60, pass) > levelWh);
    }

    [Fact]
    public void What_a_road_gains_one_way_it_loses_the_other_way()
    {
        Road road = new(Worlds.Id(0), Worlds.Id(1), "BR-1", 9_000, 60, Slope: new(700, 20));
        RoadGraph roads = Worlds.Graph(2, [road]);
        Assert.Equal(new Slope(700, 20), Only(0, 1));
        Assert.Equal(new Slope(20, 700), Only(1, 0));

        Slope Only(int from, int to) =>
            Assert.Single(roads.FastestPath(Worlds.Id(from), Worlds.Id(to))!.Edges).Slope;
    }

    [Fact]
    public void A_regions_file_may_say_what_a_road_gains_and_loses()
    {
        const string Text = """
            [{"from": "a", "to": "b", "highway": "BR-1", "lengthM": 9000, "speedKmh": 60,
              "slope": {"riseM": 700, "fallM": 20}}]
            """;
        using JsonDocument json = JsonDocument.Parse(Text);
        Assert.True(
            RegionFiles.Roads.TryReadJson(json.RootElement, out var roads, out string? why), why);
        Assert.Equal(new Slope(700, 20), roads[0].Slope);
    }

    /// <summary>150 km that the battery is just enough for when they are level.</summary>
    [Theory]
    [InlineData(0, 0, 0)]
    [InlineData(1_500, 0, 1)]
    [InlineData(0, 1_500, 0)]
    [InlineData(2_000, 2_000, 1)]
    public void A_mountain_on_the_way_needs_a_stop_that_a_level_road_does_not(
        int riseM, int fallM, int stops)
    {
        RoadGraph roads = Worlds.Graph(
            3,
            [
                new(Worlds.Id(0), Worlds.Id(1), "BR-1", 75_000, 80, Slope: new(riseM, fallM)),
                new(Worlds.Id(1), Worlds.Id(2), "BR-1", 75_000, 80),
            ]);
        World world = new(
            roads,
            [Worlds.Site(0, 1, ConnectorStandard.Iec62196T2Combo, 60_000)],
            Worlds.Query(2, 750) with { SpeedMaxKmh = 80 });
        PlanResult.Found found = Assert.IsType<PlanResult.Found>(
            world.Planner().Plan(world.Query, Worlds.AllFree, Worlds.PriceOf));
        Assert.Equal(stops, found.Best.Stops.Length);
    }

    private static double Wh(
        (int Car, int LengthM, int SpeedKmh, int RiseM, int FallM) drive, Slope slope) =>
        DemoRegion.Cars[drive.Car].EnergyWh(drive.LengthM, drive.SpeedKmh, slope);
}
