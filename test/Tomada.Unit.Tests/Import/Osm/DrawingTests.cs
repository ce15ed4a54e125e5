using CsCheck;
using Tomada.Routing;

namespace Tomada.Import.Tests.Osm;

/// <summary>The shapes of roads and the towns that an import keeps for the map.</summary>
public class DrawingTests
{
    private static readonly GeoPoint[] s_zigzag =
        [new(0, 0), new(1000, 1000), new(0, 2000), new(1000, 3000), new(0, 4000)];

    [Fact]
    public void A_route_keeps_the_bends_of_joined_ways_in_both_directions()
    {
        RoadGraph graph = Zigzag().Import();
        Assert.Equal(2, graph.Places.Length);
        Assert.Equal(s_zigzag, Along(1, 5));
        Assert.Equal(Enumerable.Reverse(s_zigzag), Along(5, 1));

        List<GeoPoint> Along(long from, long to) =>
            graph.FastestPath(MapText.Id(from), MapText.Id(to))!.PointsOn(graph);
    }

    [Fact]
    public void Ways_are_joined_whatever_their_order_direction_and_IDs() => Gen.Int.Sample(seed =>
    {
        Random random = new(seed);
        long[] ids = [.. Enumerable.Range(-5, 11).OrderBy(_ => random.Next())];
        MapText map = new();
        foreach (int i in Enumerable.Range(0, ids.Length).OrderBy(_ => random.Next()))
        {
            map.Node(ids[i], i, i % 2).Node(100 + i, 9, 9);
            if (i % 2 == 1)
            {
                int step = random.Next(2) == 0 ? 1 : -1;
                map.Way(i, [ids[i - step], ids[i], ids[i + step]], "highway=primary");
            }
        }

        RoadGraph graph = map.Import();
        Assert.Equal(2, graph.Places.Length);
        Assert.Equal(
            ids.Select((_, i) => new GeoPoint(i % 2 * 1000, i * 1000)),
            graph.FastestPath(MapText.Id(ids[0]), MapText.Id(ids[^1]))!.PointsOn(graph));
    });

    [Fact]
    public void A_road_keeps_its_class_whatever_its_speed()
    {
        RoadGraph graph = Zigzag().Node(6, 2, 5).Way(12, [3, 6], "highway=residential").Import();
        Assert.Equal(
            [(RoadKind.Primary, "Rua A"), (RoadKind.Street, "residential")],
            graph.Edges.Items.ToArray()
                .Select(edge => (edge.Kind, graph.Places.Names[edge.Highway])).Distinct().Order());
    }

    [Fact]
    public void Named_towns_are_kept_with_the_largest_first() => Assert.Equal(
        [new Town("Alta", new(7000, 7000), 52_000), new Town("Vila", new(6000, 6000), 1_000)],
        Zigzag()
            .Node(6, 6, 6, "place=village", "name=Vila", "population=many")
            .Node(7, 7, 7, "place=town", "name=Alta", "population=52000")
            .Node(8, 8, 8, "place=town")
            .Node(9, 9, 9, "place=farm", "name=Sítio")
            .Import().Towns);

    /// <summary>The example of Google's description of the format.</summary>
    [Fact]
    public void A_line_is_encoded_as_a_polyline() => Assert.Equal(
        "_p~iF~ps|U_ulLnnqC_mqNvxq`@",
        Polyline.Encode(
        [
            new(38_500_000, -120_200_000), new(40_700_000, -120_950_000),
            new(43_252_000, -126_453_000),
        ]));

    [Theory]
    [InlineData(60, 5)]
    [InlineData(120, 2)]
    public void Bends_within_the_tolerance_are_dropped(double toleranceM, int points) =>
        Assert.Equal(points, Polyline.Simplify(s_zigzag, toleranceM).Count);

    /// <summary>Two ways that run towards each other, too slow for a primary road.</summary>
    private static MapText Zigzag() => new MapText()
        .Node(1, 0, 0).Node(2, 1, 1).Node(3, 2, 0).Node(4, 3, 1).Node(5, 4, 0)
        .Way(10, [1, 2, 3], "highway=primary", "name=Rua A", "maxspeed=30")
        .Way(11, [5, 4, 3], "highway=primary", "name=Rua A", "maxspeed=30");
}
