using System.Buffers.Binary;
using System.IO.Compression;
using System.Text;
using Tomada.Import.Osm;
using Tomada.Routing;

namespace Tomada.Import.Tests.Osm;

/// <summary>
/// Maps in .osm.pbf that other programs than the usual write: without all that tells who changed
/// what, nodes one by one, and blocks that are not packed.
/// </summary>
public class PbfTests
{
    private static readonly string[] s_texts =
        ["", "highway", "primary", "ref", "BR-1", "building", "residential"];

    [Theory]
    [InlineData(true, true, false)]
    [InlineData(true, false, true)]
    [InlineData(false, true, true)]
    public void A_map_is_read_whoever_wrote_it(bool isDense, bool isPacked, bool hasVersions)
    {
        RoadGraph graph = Import(File(isDense, isPacked, hasVersions));
        RouteEdge edge = Assert.Single(graph.FastestPath(MapText.Id(1), MapText.Id(3))!.Edges);
        Assert.Equal(("BR-1", 222), (edge.Highway, edge.LengthM));
    }

    /// <summary>Editors give new objects negative IDs. Overpass writes ways first.</summary>
    [Fact]
    public void Negative_IDs_and_ways_before_their_nodes_are_read()
    {
        RoadGraph graph = Import(
        [
            .. Data(Field(4, Number(1, -20))),
            .. Data(Way(-10, 1, Deltas(-1, -1))),
            .. Data(Dense(Deltas(-1, -1), Deltas(0, 10_000))),
        ]);
        Assert.Equal(157, graph.FastestPath(MapText.Id(-1), MapText.Id(-2))!.LengthM);
    }

    [Theory]
    [InlineData(-12.97, -38.51, true)] // Salvador
    [InlineData(4.48, -61.15, true)] // Pacaraima
    [InlineData(-3.85, -32.42, true)] // Fernando de Noronha
    [InlineData(39.45, -31.13, false)] // Flores, in the Azores
    [InlineData(52.52, 13.40, false)] // Berlin
    public void The_location_chooses_the_default_limits(double north, double east, bool isBrazil)
    {
        byte[] pbf =
        [
            .. Data(Field(3, [
                .. Number(1, 10), .. Field(2, [1]), .. Field(3, [6]), .. Field(8, Deltas(1, 1))])),
            .. Data(Field(2, [
                .. Field(1, Deltas(1, 1)), .. Field(8, Deltas((long)(north * 1e7), 0)),
                .. Field(9, Deltas((long)(east * 1e7), 10_000))])),
        ];
        byte[] xml = Encoding.UTF8.GetBytes(FormattableString.Invariant(
            $"""
            <osm><way id="10"><nd ref="1"/><nd ref="2"/><tag k="highway" v="residential"/></way>
            <node id="1" lat="{north}" lon="{east}"/>
            <node id="2" lat="{north}" lon="{east + 0.01}"/></osm>
            """));

        foreach ((string name, byte[] map) in new[] { ("map.osm.pbf", pbf), ("map.osm", xml) })
        {
            Assert.Equal(Convert(isBrazil), Convert(null));
            Assert.NotEqual(Convert(!isBrazil), Convert(null));

            byte[] Convert(bool? country) => RoadGraphFile.Write(
                OsmImport.Read(name, new MemoryStream(map), country, new ImportReport("ways")))
                .ToArray();
        }
    }

    [Fact]
    public void Buildings_and_their_nodes_allocate_nothing()
    {
        const int Count = 4_000;

        // The first import also initializes types.
        Allocated(1, Count);
        long ofBlocks = Allocated(21, Count) - Allocated(1, Count);
        long withMore = Allocated(21, 2 * Count) - Allocated(1, 2 * Count);
        Assert.True(withMore - ofBlocks < 20 * Count, "less than a byte for each building");

        static long Allocated(int districts, int count)
        {
            byte[] steps = Deltas([.. Enumerable.Repeat(10L, count)]);
            byte[] district =
            [
                .. Data(Dense(steps, steps)),
                .. Data([.. Enumerable.Range(11, count).SelectMany(id => Way(id, 5, steps[..4]))]),
            ];
            byte[] file =
            [
                .. File(true, true, false),
                .. Enumerable.Repeat(district, districts).SelectMany(each => each),
            ];
            long before = GC.GetAllocatedBytesForCurrentThread();
            Import(file);
            return GC.GetAllocatedBytesForCurrentThread() - before;
        }
    }

    [Fact]
    public void A_map_that_is_cut_short_is_refused()
    {
        byte[] whole = File(true, true, false);
        for (int length = 1; length < whole.Length; length += 7)
        {
            Assert.Throws<OsmUnreadableException>(() => Import(whole[..length]));
        }
    }

    [Theory]
    [InlineData(0x1A, 0x7F)] // A way that is longer than its block.
    [InlineData(0x1A, 2, 0x08, 0x80)] // A way whose ID does not end.
    [InlineData(0x1F, 0)] // An unknown type of field.
    public void A_damaged_block_is_reported_as_such(params int[] group) => Assert.Equal(
        "map.osm.pbf: damaged file: truncated or invalid field",
        Assert.Throws<OsmUnreadableException>(
            () => Import(Data([.. group.Select(each => (byte)each)]))).Message);

    [Fact]
    public void A_map_that_needs_more_is_refused_by_its_need() => Assert.Contains(
        "HistoricalInformation",
        Assert.Throws<OsmUnreadableException>(() => Import(Block(
            "OSMHeader", Field(4, "HistoricalInformation"u8), isPacked: false))).Message,
        StringComparison.Ordinal);

    private static RoadGraph Import(byte[] file) => OsmImport.Read(
        "map.osm.pbf", new MemoryStream(file), isBrazil: true, new ImportReport("ways"));

    /// <summary>Three nodes in a row to the east, and a road over them.</summary>
    private static byte[] File(bool isDense, bool isPacked, bool hasVersions)
    {
        byte[] nodes = isDense
            ? Field(2, [
                .. Field(1, Deltas(1, 1, 1)),
                .. hasVersions ? Field(5, Field(1, [1, 1, 1])) : [],
                .. Field(8, Deltas(0, 0, 0)),
                .. Field(9, Deltas(0, 10_000, 10_000))])
            : [.. Enumerable.Range(1, 3).SelectMany(id => Field(1, [
                .. Number(1, Signed(id)), .. Number(8, 0), .. Number(9, Signed((id - 1) * 10_000)),
            ]))];
        byte[] way = Field(3, [
            .. Number(1, 10), .. Field(2, [1, 3]), .. Field(3, [2, 4]),
            .. Field(8, Deltas(1, 1, 1)),
        ]);
        return
        [
            .. Block("OSMHeader", Field(4, "DenseNodes"u8), isPacked),
            .. Block("OSMData", [
                .. Texts(), .. Field(2, nodes), .. Field(2, way),
            ], isPacked),
        ];
    }

    private static byte[] Texts() =>
        Field(1, [.. s_texts.SelectMany(each => Field(1, Encoding.UTF8.GetBytes(each)))]);

    private static byte[] Data(byte[] group) =>
        Block("OSMData", [.. Texts(), .. Field(2, group)], isPacked: true);

    private static byte[] Dense(byte[] ids, byte[] degrees) =>
        Field(2, [.. Field(1, ids), .. Field(8, degrees), .. Field(9, degrees)]);

    private static byte[] Way(long id, byte key, byte[] nodes) =>
        Field(3, [.. Number(1, id), .. Field(2, [key]), .. Field(3, [2]), .. Field(8, nodes)]);

    private static byte[] Block(string kind, byte[] content, bool isPacked)
    {
        byte[] blob = isPacked ? [.. Number(2, content.Length), .. Field(3, Pack(content))]
            : Field(1, content);
        byte[] header = [.. Field(1, Encoding.UTF8.GetBytes(kind)), .. Number(3, blob.Length)];
        byte[] length = new byte[4];
        BinaryPrimitives.WriteInt32BigEndian(length, header.Length);
        return [.. length, .. header, .. blob];
    }

    private static byte[] Pack(byte[] content)
    {
        using MemoryStream packed = new();
        using (ZLibStream zlib = new(packed, CompressionLevel.Fastest))
        {
            zlib.Write(content);
        }

        return packed.ToArray();
    }

    private static byte[] Field(int number, ReadOnlySpan<byte> bytes) =>
        [.. Varint((number << 3) | 2), .. Varint(bytes.Length), .. bytes];

    private static byte[] Number(int number, long value) =>
        [.. Varint(number << 3), .. Varint(value)];

    private static byte[] Deltas(params long[] values) =>
        [.. values.SelectMany(each => Varint(Signed(each)))];

    private static long Signed(long value) => (value << 1) ^ (value >> 63);

    private static List<byte> Varint(long value)
    {
        List<byte> bytes = [];
        for (ulong rest = unchecked((ulong)value); ; rest >>= 7)
        {
            bytes.Add((byte)((rest & 0x7F) | (rest > 0x7F ? 0x80u : 0)));
            if (rest <= 0x7F)
            {
                return bytes;
            }
        }
    }
}
