using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Text;
using Tomada.Primitives;

namespace Tomada.Routing;

/// <summary>
/// Reads versions 2 and 3 of the graph file, which earlier releases and other programs write;
/// docs/reference/import-files.md describes the format. Each graph has exactly one encoding.
/// </summary>
internal static class PortableGraphFile
{
    /// <summary>
    /// The version of a graph without road shapes and towns. Version 1 has no slopes and is
    /// rejected, because its plans would treat mountains as level without anyone noticing.
    /// </summary>
    public const int Version = 2;

    /// <summary>The version of a graph with road shapes or towns.</summary>
    public const int DrawingVersion = 3;

    // Fewest bytes of one string, node, passed node and edge: a count that the file cannot hold is
    // refused before anything is made for it.
    private const int StringBytesMin = 2;
    private const int NodeBytesMin = 1 + 1 + 4 + 4 + 4 + 2 + 4;
    private const int EdgeBytes = 4 + 4 + 1 + 1 + 4 + 4 + 4;

    private static ReadOnlySpan<byte> Magic => "tmdroads"u8;

    /// <summary>Reads and validates a file.</summary>
    /// <param name="file">The whole file.</param>
    /// <param name="graph">The graph, when the answer is true.</param>
    /// <param name="why">Otherwise what is wrong, and where.</param>
    public static bool TryRead(
        ReadOnlySpan<byte> file,
        [NotNullWhen(true)] out RoadGraph? graph,
        [NotNullWhen(false)] out string? why)
    {
        graph = null;
        if (file.Length < Magic.Length + Digest.Size || !file.StartsWith(Magic))
        {
            why = "it is not a road graph file";
            return false;
        }

        ReadOnlySpan<byte> content = file[..^Digest.Size];
        if (!Digest.Of(content).ToArray().AsSpan().SequenceEqual(file[^Digest.Size..]))
        {
            why = RoadGraphFile.Damaged;
            return false;
        }

        RoadFileReader reader = new(content[Magic.Length..]);
        RoadGraphParts? parts = Read(ref reader);
        why = reader.Why;
        return parts is not null && why is null && RoadGraph.TryBuild(parts, out graph, out why);
    }

    private static RoadGraphParts? Read(ref RoadFileReader reader)
    {
        int version = reader.Int("version", 1, int.MaxValue);
        reader.Require(
            version is Version or DrawingVersion,
            $"it has version {version}, but this release reads {Version} to 4; "
                + "import the map again with 'tomada import osm'");
        int stringCount = reader.Count("strings", RoutingLimits.GraphEdgesMax, StringBytesMin);
        int nodeCount = reader.Count("nodes", RoutingLimits.GraphNodesMax, NodeBytesMin);
        int passedCount = reader.Count("passed nodes", nodeCount, sizeof(int));
        int edgeCount = reader.Count("edges", RoutingLimits.GraphEdgesMax, EdgeBytes);
        if (reader.Why is not null)
        {
            return null;
        }

        string[] strings = new string[stringCount];
        for (int i = 0; i < stringCount && reader.Why is null; i++)
        {
            strings[i] = reader.Text("string");
            reader.Require(
                i == 0 || string.CompareOrdinal(strings[i - 1], strings[i]) < 0,
                "strings are out of order");
        }

        bool[] isUsed = new bool[stringCount];
        Place[] places = new Place[nodeCount];
        for (int i = 0; i < nodeCount && reader.Why is null; i++)
        {
            places[i] = ReadPlace(ref reader, strings, isUsed)!;
        }

        int[] passedOnly = new int[passedCount];
        for (int i = 0; i < passedCount && reader.Why is null; i++)
        {
            passedOnly[i] = reader.Int("passed node", 0, nodeCount - 1);
            reader.Require(
                i == 0 || passedOnly[i - 1] < passedOnly[i], "passed nodes are out of order");
        }

        RoadRow[] rows = ReadRows(ref reader, nodeCount, edgeCount, isUsed);
        RoadDrawing drawing =
            version == DrawingVersion ? RoadDrawingFile.Read(ref reader) : RoadDrawing.Empty;
        reader.Require(reader.IsAtEnd, "bytes follow the last edge");
        reader.Require(Array.TrueForAll(isUsed, used => used), "a string is not used");
        return reader.Why is null
            ? new RoadGraphParts([.. places], [.. strings], rows, passedOnly) { Drawing = drawing }
            : null;
    }

    private static Place? ReadPlace(
        ref RoadFileReader reader, string[] strings, bool[] isUsed)
    {
        string id = reader.Text("place");
        GeoPoint at = reader.Point();
        int name = reader.Int("name", 0, strings.Length - 1);
        string state = reader.Fixed("state", 2);
        reader.Require(IdRules.IsName(id), "a place's id is not a name");
        if (reader.Why is not null)
        {
            return null;
        }

        isUsed[name] = true;
        return new Place(PlaceId.Parse(id), strings[name], state, at);
    }

    private static RoadRow[] ReadRows(
        ref RoadFileReader reader, int nodeCount, int edgeCount, bool[] isUsed)
    {
        int[] ends = new int[nodeCount];
        for (int node = 0; node < nodeCount; node++)
        {
            ends[node] = reader.Int("end of a node's edges", 0, edgeCount);
            reader.Require(node == 0 || ends[node - 1] <= ends[node], "ends are out of order");
        }

        reader.Require(ends.Length > 0 && ends[^1] == edgeCount, "the last end is not the last");
        RoadRow[] rows = new RoadRow[edgeCount];
        int from = 0;
        for (int edge = 0; edge < edgeCount && reader.Why is null; edge++)
        {
            while (ends[from] <= edge)
            {
                from++;
            }

            int to = reader.Int("target", 0, nodeCount - 1);
            int lengthM = reader.Int("length", 1, RoutingLimits.RoadLengthMaxM);
            int speedKmh = reader.Byte();
            RoadTraits traits = (RoadTraits)reader.Byte();
            int highway = reader.Int("highway", 0, isUsed.Length - 1);
            Slope slope = new(
                reader.Int("rise", 0, RoutingLimits.RiseMaxM),
                reader.Int("fall", 0, RoutingLimits.RiseMaxM));
            rows[edge] = new RoadRow(from, to, lengthM, speedKmh, highway, traits, slope);
            reader.Require(edge == 0 || rows[edge - 1] <= rows[edge], "edges are out of order");
            if (reader.Why is null)
            {
                isUsed[rows[edge].Highway] = true;
            }
        }

        return rows;
    }
}

/// <summary>Reads what was written; the first thing wrong is kept and ends all reading.</summary>
internal ref struct RoadFileReader(ReadOnlySpan<byte> rest)
{
    private ReadOnlySpan<byte> _rest = rest;

    public string? Why { get; private set; }

    public readonly bool IsAtEnd => _rest.IsEmpty;

    public void Require(bool isTrue, string why) => Why ??= isTrue ? null : why;

    public byte Byte() => Take(1) is { Length: 1 } bytes ? bytes[0] : (byte)0;

    public int Int(string what, int min, int max)
    {
        ReadOnlySpan<byte> bytes = Take(sizeof(int));
        int value = bytes.IsEmpty ? 0 : BinaryPrimitives.ReadInt32LittleEndian(bytes);
        if (Why is null && (value < min || value > max))
        {
            Why = $"{what} is {value}; expected {min} to {max}";
        }

        return Why is null ? value : 0;
    }

    public GeoPoint Point() => new(
        Int("latitude", -90_000_000, 90_000_000), Int("longitude", -180_000_000, 180_000_000));

    /// <summary>A count of items that take so many bytes at least.</summary>
    public int Count(string what, int max, int bytesMin)
    {
        int count = Int($"the count of {what}", 0, max);
        Require((long)count * bytesMin <= _rest.Length, $"there are fewer {what} than declared");
        return Why is null ? count : 0;
    }

    public string Text(string what) => Fixed(what, Byte());

    public string Fixed(string what, int length)
    {
        ReadOnlySpan<byte> bytes = Take(length);
        if (Why is null && (length == 0 || !System.Text.Unicode.Utf8.IsValid(bytes)))
        {
            Why = $"a {what} is empty or not UTF-8";
        }

        return Why is null ? Encoding.UTF8.GetString(bytes) : string.Empty;
    }

    private ReadOnlySpan<byte> Take(int length)
    {
        if (Why is not null || _rest.Length < length)
        {
            Why ??= "it ends too early";
            return [];
        }

        ReadOnlySpan<byte> taken = _rest[..length];
        _rest = _rest[length..];
        return taken;
    }
}
