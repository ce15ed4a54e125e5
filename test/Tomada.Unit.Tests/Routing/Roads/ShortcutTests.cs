using CsCheck;

namespace Tomada.Routing.Tests;

public class ShortcutTests
{
    private static readonly VehicleModel s_car = Worlds.Car with { BatteryWh = 12_000 };

    private static readonly Gen<Slope> s_slopes = Gen.Select(
        Gen.Int[-500, 1_000], Gen.Int[-500, 1_000], (rise, fall) =>
            new Slope(Math.Max(0, rise), Math.Max(0, fall)));

    /// <summary>
    /// Few long roads, so that the battery is often too small, some ferries, and hills down which
    /// a car takes nothing.
    /// </summary>
    private static readonly Gen<(int Nodes, RoadRow[] Rows, int[] Stops)> s_worlds =
        from nodes in Gen.Int[2, 40]
        from rows in Gen.Select(
            Gen.Int[0, nodes - 1],
            Gen.Int[0, nodes - 1],
            Gen.Int[1, 40].Select(km => km * 1_000),
            Gen.Int[2, 12].Select(ten => ten * 10),
            Gen.Int[0, 9],
            s_slopes).Array[nodes, 4 * nodes]
        from stops in Gen.Int[0, nodes - 1].Array[1, 8]
        select (
            nodes,
            rows.Where(row => row.Item1 != row.Item2).Select(row => new RoadRow(
                row.Item1,
                row.Item2,
                row.Item3,
                row.Item4,
                0,
                row.Item5 == 0 ? RoadTraits.Ferry : RoadTraits.None,
                row.Item6)).ToArray(),
            stops.Distinct().Order().ToArray());

    [Fact]
    public void Drives_over_shortcuts_are_those_of_a_naive_search_over_all_roads() =>
        s_worlds.Sample(
            world => NaiveDrives.Compare(
                Graph(world.Nodes, world.Rows),
                s_car,
                world.Stops,
                [0, world.Nodes / 2, world.Nodes - 1]),
            iter: 1_000);

    [Fact]
    public void Routes_over_the_hierarchy_are_as_fast_as_those_of_a_search_over_all_roads() =>
        Gen.Select(s_worlds, Gen.Int[1, 3]).Sample(
            (world, twoWayEvery) =>
            {
                RoadGraph roads = Graph(world.Nodes, [
                    .. world.Rows,
                    .. world.Rows.Where((_, i) => i % twoWayEvery == 0)
                        .Select(row => row with { From = row.To, To = row.From }),
                ]);
                AccessWays ways = new(roads, s_car with { BatteryWh = 1_000_000 }, 120);
                Spot[] spots = [.. world.Stops.Select(node => new Spot(node))];
                LegSearch search = new LegCache(roads) { TreatsAsLarge = true }
                    .ForTrip(ways, [], spots).NewSearch();
                Assert.All(spots.SelectMany(_ => spots, ValueTuple.Create), pair => Assert.Equal(
                    roads.FastestPath(IdOf(pair.Item1), IdOf(pair.Item2), 120)?.Duration,
                    search.Routes(pair.Item1, pair.Item2).SingleOrDefault()?.Duration));

                PlaceId IdOf(Spot spot) => roads.Places[spot.Node].Id;
            },
            iter: 500);

    /// <summary>So many crossings that most are joined away and some must stay.</summary>
    [Fact]
    public void Drives_over_the_shortcuts_of_a_large_grid_are_those_of_a_naive_search()
    {
        const int Side = 40;
        List<RoadRow> rows = [];
        for (int node = 0; node < Side * Side; node++)
        {
            if ((node + 1) % Side > 0)
            {
                Join(node, node + 1);
            }

            if (node + Side < Side * Side)
            {
                Join(node, node + Side);
            }
        }

        RoadGraph roads = Graph(Side * Side, [.. rows]);
        int[] stops = [.. Enumerable.Range(0, 30).Select(i => i * 53)];
        NaiveDrives.Compare(roads, s_car, stops, [5, 777, 1_599]);
        Shortcuts shortcuts = new(new DriveArcs(new(roads, s_car, 120), []), Shortest.Time, stops);
        Assert.InRange(shortcuts.Core.Count, stops.Length + 1, Side * Side / 2);

        void Join(int one, int other)
        {
            // Any numbers without a pattern.
            int lengthM = 1_000 + (one * 7_919 % 2_003);
            int speedKmh = 40 + (other * 104_729 % 8 * 10);
            Slope slope = new(other * 31 % 47, one * 17 % 53);
            rows.Add(new RoadRow(one, other, lengthM, speedKmh, 0, RoadTraits.None, slope));
            rows.Add(new RoadRow(other, one, lengthM, speedKmh, 0, RoadTraits.None, slope.Back()));
        }
    }

    /// <summary>A road with very many bends is joined in few steps from any of them.</summary>
    [Fact]
    public void A_long_road_without_crossings_is_left_in_few_steps()
    {
        const int Bends = 4_000;
        RoadRow[] rows = [.. Enumerable.Range(0, Bends - 1).SelectMany(node => new[]
        {
            new RoadRow(node, node + 1, 10, 50, 0, RoadTraits.None),
            new RoadRow(node + 1, node, 10, 50, 0, RoadTraits.None),
        })];
        Shortcuts shortcuts = new(
            new DriveArcs(new(Graph(Bends, rows), s_car, 120), []), Shortest.Time, [0, Bends - 1]);
        Climb climb = new(shortcuts);
        for (int node = 0; node < Bends; node += 97)
        {
            climb.Run([Gate.At(node)], isBackward: false);
            Assert.InRange(climb.Steps.Count, 1, 40);
        }
    }

    private static RoadGraph Graph(int nodes, RoadRow[] rows)
    {
        Assert.True(
            RoadGraph.TryBuild(
                new RoadGraphParts(Places(nodes), ["r"], rows, []),
                out RoadGraph? graph,
                out string? why),
            why);
        return graph;
    }

    private static System.Collections.Immutable.ImmutableArray<Place> Places(int count) =>
        [.. Enumerable.Range(0, count).Select(i => new Place(
            PlaceId.Parse($"n{i:D6}"), "n", "BA", new GeoPoint(-12_000_000 + i, -38_000_000)))];
}
