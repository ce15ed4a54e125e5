using CsCheck;
using Tomada.Primitives;

namespace Tomada.Routing.Tests;

public class RoadGraphFileTests
{
    private static readonly Gen<RoadGraphParts> s_parts =
        from nodes in Gen.Int[2, 9]
        from rows in Gen.Select(
            Gen.Int[0, nodes - 1],
            Gen.Int[0, nodes - 1],
            Gen.Int[1, 50_000],
            Gen.Int[RoutingLimits.SpeedMinKmh, RoutingLimits.SpeedMaxKmh],
            Gen.Int[0, 2],
            Gen.Int[0, 3],
            Gen.Select(
                Gen.Int[0, RoutingLimits.RiseMaxM],
                Gen.Int[0, RoutingLimits.RiseMaxM],
                (rise, fall) => new Slope(rise, fall))).Array[0, 20]
        from passed in Gen.Int[0, nodes - 1].HashSet[0, nodes - 1]
        select new RoadGraphParts(
            Worlds.Places(nodes),
            ["BR-1", "Rua São João", "not used"],
            [
                .. rows.Where(row => row.Item1 != row.Item2).Select(row => new RoadRow(
                    row.Item1,
                    row.Item2,
                    row.Item3,
                    row.Item4,
                    row.Item5,
                    (RoadTraits)row.Item6,
                    row.Item7)),
            ],
            passed);

    [Fact]
    public void A_graph_comes_back_from_its_file_in_every_version() =>
        Gen.Select(s_parts, Gen.Bool).Sample(
            (parts, isPortable) =>
            {
                RoadGraph graph = Build(parts);
                RoadGraph read = Read(Write(parts, isPortable));
                Assert.Equal(graph.Places, read.Places);
                Assert.Equal(graph.StopPlaces, read.StopPlaces);
                Assert.Equal(graph.EdgeCount, read.EdgeCount);
                Assert.Equal(Ways(graph), Ways(read));
                byte[] file = RoadGraphFile.Write(read).ToArray();
                Assert.Equal(file, RoadGraphFile.Write(Read(file)).ToArray());
            },
            iter: 300);

    /// <summary>The example in docs/reference/import-files.md ends with this checksum.</summary>
    [Fact]
    public void The_tests_write_version_2_as_it_is_documented() => Assert.Equal(
        "64ea597b10fad73635b2963185f81d7f5127d19b071941d11c5306c733cba618",
        Convert.ToHexStringLower(PortableGraphWriter.Write(Example("BR-324"))[^Digest.Size..]));

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Shapes_and_towns_come_back(bool isPortable)
    {
        RoadGraphParts parts = Example("BR-324");
        (Place from, Place to) = (parts.Places[0], parts.Places[1]);
        RoadShape shape =
            new(1_112, RoadKind.Street, [from.At, new(-12_967_000, -38_500_100), to.At]);
        Town town = new("Salvador", from.At, 2_400_000);
        RoadGraph read = Read(Write(parts with { Drawing = new([shape], [town]) }, isPortable));
        Assert.Equal(town, Assert.Single(read.Towns));
        Assert.Equal(RoadKind.Street, read.Row(0).Kind);
        Assert.Equal([.. shape.Points], read.FastestPath(from.Id, to.Id)!.PointsOn(read));
        Assert.Equal(shape.Points.Reverse(), read.FastestPath(to.Id, from.Id)!.PointsOn(read));
    }

    [Fact]
    public void The_demo_region_comes_back_from_its_file()
    {
        byte[] file = RoadGraphFile.Write(DemoRegion.Graph).ToArray();
        Assert.True(RoadGraphFile.TryRead(file, out RoadGraph? read, out string? why), why);
        PlaceId salvador = PlaceId.Parse("salvador");
        PlaceId recife = PlaceId.Parse("recife");
        Assert.Equal(
            DemoRegion.Graph.FastestPath(salvador, recife)!.Edges,
            read.FastestPath(salvador, recife)!.Edges);
    }

    [Fact]
    public void A_file_with_any_byte_changed_or_missing_is_refused() => Gen.Select(
        s_parts, Gen.Bool, Gen.Int[0, 10_000], Gen.Byte[1, 255]).Sample(
        (parts, isPortable, place, change) =>
        {
            byte[] file = Write(parts, isPortable);
            int at = place % file.Length;
            Assert.False(RoadGraphFile.TryRead(file.AsSpan(0, at), out _, out string? cut));
            Assert.NotEmpty(cut);
            file[at] ^= change;
            Assert.False(RoadGraphFile.TryRead(file, out _, out string? changed));
            Assert.NotEmpty(changed);
        },
        iter: 500);

    [Fact]
    public void Of_a_file_with_a_right_checksum_the_fault_is_named()
    {
        byte[] file = PortableGraphWriter.Write(Example("Rua A"));
        Assert.Contains(
            "it has version 1, but this release reads 2 to 4; import the map again",
            Why(8, [1]),
            StringComparison.Ordinal);
        Assert.Contains("the count of nodes is", Why(16, [0, 0, 0, 127]), StringComparison.Ordinal);
        Assert.Contains("fewer nodes", Why(16, [0, 0, 1, 0]), StringComparison.Ordinal);
        Assert.Contains(
            "strings are out of order", Why(29, "\u007f"u8), StringComparison.Ordinal);
        Assert.Contains("ends too early", Cut(), StringComparison.Ordinal);
        Assert.Contains(
            "fall is -1; expected 0 to",
            Why(file.Length - Digest.Size - 4, [255, 255, 255, 255]),
            StringComparison.Ordinal);

        string Why(int at, ReadOnlySpan<byte> bytes)
        {
            byte[] changed = [.. file];
            bytes.CopyTo(changed.AsSpan(at));
            return Refused(changed.AsSpan(0, changed.Length - Digest.Size));
        }

        string Cut() => Refused(file.AsSpan(0, file.Length - Digest.Size - 1));
    }

    private static RoadGraphParts Example(string name) => new(
        [
            new(PlaceId.Parse("osm-1"), name, "--", new(-12_970_000, -38_500_000)),
            new(PlaceId.Parse("osm-2"), name, "--", new(-12_960_000, -38_500_000)),
        ],
        ["BR-324"],
        [new(0, 1, 1_112, 68, 0, RoadTraits.None), new(1, 0, 1_112, 68, 0, RoadTraits.None)],
        []);

    private static byte[] Write(RoadGraphParts parts, bool isPortable) =>
        isPortable ? PortableGraphWriter.Write(parts) : RoadGraphFile.Write(Build(parts)).ToArray();

    private static RoadGraph Read(byte[] file)
    {
        Assert.True(RoadGraphFile.TryRead(file, out RoadGraph? read, out string? why), why);
        return read;
    }

    private static string Refused(ReadOnlySpan<byte> content)
    {
        byte[] file = [.. content, .. Digest.Of(content).ToArray()];
        Assert.False(RoadGraphFile.TryRead(file, out _, out string? why));
        return why;
    }

    private static IEnumerable<RouteEdge?> Ways(RoadGraph graph) =>
        from source in graph.Places
        from target in graph.Places
        from edge in graph.FastestPath(source.Id, target.Id)?.Edges ?? []
        select edge;

    private static RoadGraph Build(RoadGraphParts parts)
    {
        Assert.True(RoadGraph.TryBuild(parts, out RoadGraph? graph, out string? why), why);
        return graph;
    }
}
