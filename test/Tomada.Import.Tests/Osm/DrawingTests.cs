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
            RoadLines.Along(graph, graph.FastestPath(MapText.Id(from), MapText.Id(to))!);
    }

    [Fact]
    public void A_road_is_one_line_of_its_own_class_across_junctions()
    {
        RoadGraph graph = Zigzag().Node(6, 2, 5).Way(12, [3, 6], "highway=residential").Import();
        RoadLine[] lines = [.. RoadLines.Of(graph).OrderBy(line => line.Kind)];
        Assert.Equal(
            [(RoadKind.Primary, "Rua A", 5), (RoadKind.Street, null, 2)],
            lines.Select(line => (line.Kind, line.Name, line.Points.Length)));
    }

    [Fact]
    public void Named_towns_are_kept_with_the_largest_first() => Assert.Equal(
        [new Town("Alta", new(7000, 7000), 52_000), new Town("Vila", new(6000, 6000), 1_000)],
        Zigzag()
            .Node(6, 6, 6, "place=village", "name=Vila", "population=many")
            .Node(7, 7, 7, "place=town", "name=Alta", "population=52000")
            .Node(8, 8, 8, "place=town")
            .Node(9, 9, 9, "place=farm", "name=Sítio")
            .Import().Drawing.Towns);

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
