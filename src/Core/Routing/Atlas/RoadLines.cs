using System.Collections.Immutable;

namespace Tomada.Routing;

/// <summary>Consecutive road sections of one name and class, as a map draws them.</summary>
/// <param name="Kind">Their class.</param>
/// <param name="Name">The road's number or name; null if it has neither.</param>
/// <param name="Points">The course.</param>
public sealed record RoadLine(RoadKind Kind, string? Name, ImmutableArray<GeoPoint> Points);

/// <summary>The lines of one class of road, indexed by area.</summary>
public sealed class RoadLines
{
    private const int CoarseToleranceM = 50;

    private readonly RoadGraph _graph;

    // Each line is its first node, followed by its edges.
    private readonly FlatLists<int> _lines;

    // Simplified courses, so that a country's overview reads few points. Streets have none.
    private readonly FlatLists<GeoPoint> _coarse;
    private readonly ReadOnlyMemory<int> _spansM;
    private readonly BoxTree _areas;

    internal RoadLines(RoadGraph graph, RoadKind kind, FlatLists<int> lines)
    {
        (_graph, _lines) = (graph, lines);
        List<GeoPoint> points = [];
        _coarse = FlatLists<GeoPoint>.Of(Enumerable.Range(0, kind == RoadKind.Street ? 0 : Count)
            .Select(line => Polyline.Simplify(Trace(line, points), CoarseToleranceM)));
        _spansM = Enumerable.Range(0, Count)
            .Select(line => (int)Start(line).DistanceM(graph.At(graph.Target(lines[line][^1]))))
            .ToArray();
        _areas = BoxTree.Build(Count, Start, line => Trace(line, points)
            .Aggregate(MapBox.Empty, (box, point) => box.With(MapBox.Of(point))));
    }

    internal RoadLines(RoadGraph graph, ColumnReader reader)
    {
        _graph = graph;
        _lines = FlatLists<int>.Read(reader);
        _coarse = FlatLists<GeoPoint>.Read(reader);
        _spansM = reader.Read<int>();
        _areas = BoxTree.Read(reader);
    }

    internal int Count => _lines.Count;

    /// <summary>Returns the lines in an area and a few near it, longest first.</summary>
    /// <param name="area">The area.</param>
    /// <param name="toleranceM">How far a line may be from its road.</param>
    public IEnumerable<RoadLine> Near(MapBox area, double toleranceM)
    {
        List<int> found = [];
        _areas.Search(box => box.Touches(area) ? 0 : 1, 0, line =>
        {
            found.Add(line);
            return 0;
        });
        return Load(
            found.OrderByDescending(line => _spansM.Span[line]),
            toleranceM >= CoarseToleranceM && _coarse.Count > 0);
    }

    internal void Write(ColumnWriter writer)
    {
        _lines.Write(writer);
        _coarse.Write(writer);
        writer.Write(_spansM.Span);
        _areas.Write(writer);
    }

    /// <summary>Returns the index of a line's name, or null if it has none.</summary>
    internal int? NameOf(int line)
    {
        // The import gives an unnamed road its class, such as "service".
        int name = _graph.Row(_lines[line][1]).Highway;
        return _graph.Places.Names.Bytes[name].ContainsAnyExceptInRange((byte)'_', (byte)'z')
            ? name
            : null;
    }

    /// <summary>Replaces the points with a line's course, and returns them.</summary>
    internal List<GeoPoint> Trace(int line, List<GeoPoint> points)
    {
        points.Clear();
        points.Add(Start(line));
        foreach (int edge in _lines[line][1..])
        {
            _graph.AddCourse(points, _graph.Row(edge));
        }

        return points;
    }

    private GeoPoint Start(int line) => _graph.At(_lines[line][0]);

    private IEnumerable<RoadLine> Load(IEnumerable<int> lines, bool isCoarse)
    {
        List<GeoPoint> points = [];
        foreach (int line in lines)
        {
            yield return new RoadLine(
                _graph.Row(_lines[line][1]).Kind,
                NameOf(line) is { } name ? _graph.Places.Names[name] : null,
                isCoarse ? [.. _coarse[line]] : [.. Trace(line, points)]);
        }
    }
}
