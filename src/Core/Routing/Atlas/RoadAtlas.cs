namespace Tomada.Routing;

/// <summary>
/// A graph's indexes for maps and searches. They come from its file, or else each is built when it
/// is first needed. Thread-safe.
/// </summary>
public sealed class RoadAtlas
{
    /// <summary>A smaller graph's file has no atlas. This number is part of the format.</summary>
    private const int StoredEdgesMin = 1_000;

    private static readonly RoadKind[] s_kinds = Enum.GetValues<RoadKind>();

    private readonly RoadGraph _graph;
    private readonly Lazy<RoadLines[]> _lines;
    private readonly Lazy<NodeNames> _nodes;
    private readonly Lazy<Gazetteer> _towns;
    private readonly Lazy<Gazetteer> _streets;

    internal RoadAtlas(RoadGraph graph)
    {
        _graph = graph;
        _lines = new(() => [.. s_kinds.Zip(
            new LineJoiner(graph).Join(), (kind, lines) => new RoadLines(graph, kind, lines))]);
        _nodes = new(() => new NodeNames(graph.Places));
        _towns = new(() => TownList.Of(graph));
        _streets = new(() => StreetsOf(graph.IsImported ? FindStreets() : []));
    }

    private RoadAtlas(RoadGraph graph, ColumnReader reader)
    {
        _graph = graph;
        _lines = new(Array.ConvertAll(s_kinds, _ => new RoadLines(graph, reader)));
        _nodes = new(new NodeNames(graph.Places, reader));
        _towns = new(new Gazetteer(
            SearchNames.Read(reader), SearchNames.Read(reader), reader.Read<GazetteerRow>()));
        _streets = new(StreetsOf(reader.Read<GazetteerRow>()));
    }

    public NodeNames Nodes => _nodes.Value;

    /// <summary>The map's towns and the bundled ones. The detail is the region.</summary>
    public Gazetteer Towns => _towns.Value;

    /// <summary>One point for each street name in each town. The detail is the town.</summary>
    public Gazetteer Streets => _streets.Value;

    public RoadLines LinesOf(RoadKind kind) => _lines.Value[Array.IndexOf(s_kinds, kind)];

    internal static RoadAtlas Read(RoadGraph graph, ColumnReader reader) =>
        graph.EdgeCount < StoredEdgesMin ? new(graph) : new(graph, reader);

    internal void Write(ColumnWriter writer)
    {
        if (_graph.EdgeCount < StoredEdgesMin)
        {
            return;
        }

        Array.ForEach(_lines.Value, lines => lines.Write(writer));
        Nodes.Write(writer);
        Towns.Names.Write(writer);
        Towns.Details.Write(writer);
        writer.Write(Towns.Rows.Span);
        writer.Write(Streets.Rows.Span);
    }

    private Gazetteer StreetsOf(ReadOnlyMemory<GazetteerRow> rows) =>
        new(new SearchNames(_graph.Places.Names, Nodes.Words), Towns.Names, rows);

    private GazetteerRow[] FindStreets()
    {
        TownGrid towns = new(Towns.Rows.ToArray().Select(town => (town.At, town.Population)));
        Dictionary<(int Name, int Town), (GeoPoint At, int Points)> longest = [];
        List<GeoPoint> points = [];
        foreach (RoadLines lines in _lines.Value)
        {
            for (int line = 0; line < lines.Count; line++)
            {
                if (lines.NameOf(line) is not { } name)
                {
                    continue;
                }

                lines.Trace(line, points);
                GeoPoint middle = points[points.Count / 2];
                (int, int) key = (name, towns.Around(middle));
                if (points.Count > longest.GetValueOrDefault(key).Points)
                {
                    longest[key] = (middle, points.Count);
                }
            }
        }

        GazetteerRow[] rows = new GazetteerRow[longest.Count];
        int count = 0;
        foreach (((int name, int town), (GeoPoint at, _)) in longest)
        {
            rows[count++] = new(at, name, town, town < 0 ? 0 : Towns.Rows.Span[town].Population);
        }

        // A search then reads the names in their stored order.
        Array.Sort(Array.ConvertAll(rows, row => ((long)row.Name << 32) + row.Detail), rows);
        return rows;
    }
}
