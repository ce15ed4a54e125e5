using System.Buffers.Binary;
using Tomada.Import.Osm;
using Tomada.Routing;

namespace Tomada.Import.Tests.Osm;

/// <summary>
/// What a map's roads gain and lose in height: by its inclines, and by elevation tiles that these
/// tests write.
/// </summary>
public sealed class HeightTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("tomada-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("10%", 334, 0)]
    [InlineData("10", 334, 0)]
    [InlineData("-2.5 %", 0, 83)]
    [InlineData("10°", 588, 0)]
    [InlineData("0", 0, 0)]
    public void A_stated_incline_is_up_in_the_order_of_the_nodes(
        string incline, int riseM, int fallM)
    {
        MapText map = Road("incline=" + incline);
        RoadGraph graph = map.Import();
        Assert.Equal(new Slope(riseM, fallM), SlopeOf(graph, 1, 5));
        Assert.Equal(new Slope(fallM, riseM), SlopeOf(graph, 5, 1));
        Assert.Empty(map.Report.Corrections);
    }

    [Theory]
    [InlineData("up", "incline without a value ignored")]
    [InlineData("down", "incline without a value ignored")]
    [InlineData("steep", "invalid or implausible incline ignored")]
    [InlineData("36%", "invalid or implausible incline ignored")]
    [InlineData("-45°", "invalid or implausible incline ignored")]
    [InlineData("1000%", "invalid or implausible incline ignored")]
    public void An_incline_that_says_no_slope_is_counted_and_the_road_is_level(
        string incline, string rule)
    {
        MapText map = Road("incline=" + incline);
        Assert.Equal(default, SlopeOf(map.Import(), 1, 5));
        Assert.Equal([(rule, 1L)], Counts(map.Report));
    }

    /// <summary>Ways that are joined, and seen from either end, keep what they climb.</summary>
    [Theory]
    [InlineData(1_201)]
    [InlineData(3_601)]
    public void A_hill_of_a_tile_is_climbed_and_descended(int side)
    {
        // A ridge across the road, 300 m high at its middle.
        Tile(side, (_, east) => 100 + Math.Max(0, 300 - (Math.Abs(east - 0.015) * 30_000)));
        RoadGraph graph = new MapText()
            .Node(1, 0, 0).Node(2, 10, 0).Node(3, 15, 0).Node(4, 20, 0).Node(5, 30, 0)
            .Way(10, [1, 2, 3], "highway=primary", "incline=-20%")
            .Way(11, [5, 4, 3], "highway=primary").Import(_folder);
        Slope there = SlopeOf(graph, 1, 5);
        Assert.InRange(there.RiseM, 285, 300);
        Assert.InRange(there.FallM, 285, 300);
        Assert.Equal(there.Back(), SlopeOf(graph, 5, 1));
    }

    /// <summary>A valley of 200 m between two hills, and the same upside down.</summary>
    [Theory]
    [InlineData("bridge=yes", -200)]
    [InlineData("bridge=viaduct", -200)]
    [InlineData("tunnel=yes", 200)]
    public void Bridges_and_tunnels_of_several_ways_run_straight(string tag, int groundM)
    {
        Tile(1_201, (_, east) => 300 + (east * 1_000)
            + (east is > 0.0101 and < 0.0199 ? groundM : 0));
        RoadGraph graph = new MapText()
            .Node(1, 0, 0).Node(2, 10, 0).Node(3, 13, 0).Node(4, 14, 0).Node(5, 20, 0)
            .Node(6, 30, 0)
            .Way(10, [1, 2], "highway=primary")
            .Way(11, [2, 3, 4], "highway=primary", tag, "name=one")
            .Way(12, [4, 5], "highway=primary", tag, "name=other")
            .Way(13, [5, 6], "highway=primary").Import(_folder);
        Slope slope = SlopeOf(graph, 1, 6);
        Assert.InRange(slope.RiseM, 28, 32);
        Assert.InRange(slope.FallM, 0, 2);
    }

    /// <summary>Every height is up to 4 m too high or too low, at random.</summary>
    [Theory]
    [InlineData(1_201)]
    [InlineData(3_601)]
    public void A_level_road_on_a_noisy_tile_takes_what_a_level_road_takes(int side)
    {
        Random random = new(20261218);
        Tile(side, (_, _) => 50 + random.Next(-4, 5));
        MapText map = new();
        for (int node = 0; node <= 200; node++)
        {
            map.Node(node + 1, node, 0);
        }

        RoadGraph graph = map
            .Way(10, [.. Enumerable.Range(1, 201).Select(node => (long)node)], "highway=trunk")
            .Import(_folder);
        RoutePath path = graph.FastestPath(MapText.Id(1), MapText.Id(201))!;
        VehicleModel car = VehicleModels.All[0];
        double levelWh = path.Edges.Sum(edge => car.EnergyWh(edge.LengthM, edge.TopSpeedKmh));
        Assert.InRange(path.Edges.Sum(edge => edge.Slope.RiseM), 1, 22 * 10);
        Assert.InRange(path.EnergyWh(car), levelWh * 0.99, levelWh * 1.01);
    }

    [Fact]
    public void Where_a_tile_is_missing_or_has_a_gap_the_maps_incline_counts()
    {
        MapText missing = Road("incline=10%");
        Assert.Equal(new Slope(334, 0), SlopeOf(missing.Import(_folder), 1, 5));
        Assert.Equal(
            [("elevation tile missing", 1L)],
            Counts(missing.Report));

        Tile(1_201, (_, _) => short.MinValue);
        MapText gap = Road("incline=10%");
        Assert.Equal(new Slope(334, 0), SlopeOf(gap.Import(_folder), 1, 5));
        Assert.Equal(
            [("node without elevation: gap in its tile", 3L)],
            Counts(gap.Report));
    }

    [Fact]
    public void A_tile_that_is_cut_short_is_refused_by_its_name()
    {
        File.WriteAllBytes(Path.Combine(_folder, "N00E000.hgt"), new byte[2_884_800]);
        OsmUnreadableException refused = Assert.Throws<OsmUnreadableException>(
            () => Road("a=b").Import(_folder));
        Assert.Contains("N00E000.hgt has 2884800 bytes", refused.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(49, 8, "N49E008.hgt")]
    [InlineData(-13, -39, "S13W039.hgt")]
    [InlineData(0, -180, "N00W180.hgt")]
    public void Tiles_are_named_by_their_south_west_corner(int south, int west, string name) =>
        Assert.Equal(name, ElevationTile.NameOf(south, west));

    [Theory]
    [InlineData(TownMap.Packed)]
    [InlineData("heidelberg.osm.pbf")]
    public void The_inclines_of_a_whole_map_are_applied_or_counted(string name)
    {
        ImportReport report = new("ways");
        using MemoryStream file = new(MapFileTests.Read(name));
        RoadGraph graph = OsmImport.Read(name, file, isBrazil: false, report);
        int steep = Enumerable.Range(0, graph.EdgeCount)
            .Count(edge => graph.Row(edge).Slope != default);
        Assert.InRange(steep, 100, 1_000);
        Assert.Contains(
            report.Corrections,
            each => each.Rule == "incline without a value ignored" && each.Count > 10);
    }

    /// <summary>3.3 km to the east along the equator, with a bend.</summary>
    private static MapText Road(string tag) => new MapText()
        .Node(1, 0, 0).Node(3, 15, 0).Node(5, 30, 0)
        .Way(10, [1, 3, 5], "highway=primary", tag);

    private static Slope SlopeOf(RoadGraph graph, long from, long to)
    {
        RoutePath path = graph.FastestPath(MapText.Id(from), MapText.Id(to))!;
        return new Slope(
            path.Edges.Sum(edge => edge.Slope.RiseM), path.Edges.Sum(edge => edge.Slope.FallM));
    }

    /// <summary>Writes the tile under the small maps, by degrees north and east.</summary>
    private void Tile(int side, Func<double, double, double> heightM)
    {
        byte[] tile = new byte[side * side * sizeof(short)];
        for (int row = 0; row < side; row++)
        {
            for (int column = 0; column < side; column++)
            {
                double steps = side - 1;
                BinaryPrimitives.WriteInt16BigEndian(
                    tile.AsSpan(((row * side) + column) * sizeof(short)),
                    (short)Math.Round(heightM(1 - (row / steps), column / steps)));
            }
        }

        File.WriteAllBytes(Path.Combine(_folder, "N00E000.hgt"), tile);
    }

    private static (string Rule, long Count)[] Counts(ImportReport report) =>
        [.. report.Corrections.Select(each => (each.Rule, each.Count))];
}
