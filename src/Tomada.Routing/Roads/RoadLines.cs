using System.Collections.Immutable;

namespace Tomada.Routing;

/// <summary>Consecutive road sections of one name and class, as a map draws them.</summary>
/// <param name="Kind">Their class.</param>
/// <param name="Name">The road's number or name; null if it has neither.</param>
/// <param name="Points">The course.</param>
public sealed record RoadLine(RoadKind Kind, string? Name, ImmutableArray<GeoPoint> Points);

/// <summary>Turns a road graph and its routes into lines.</summary>
public sealed class RoadLines
{
    private readonly RoadGraph _graph;
    private readonly HashSet<(long, long, int)> _drawn = [];

    private RoadLines(RoadGraph graph) => _graph = graph;

    /// <summary>Returns every road once, whatever its directions and turn restrictions.</summary>
    public static IEnumerable<RoadLine> Of(RoadGraph graph)
    {
        RoadLines lines = new(graph);
        for (int edge = 0; edge < graph.EdgeCount; edge++)
        {
            if (lines.Take(edge, null) is { } shape)
            {
                yield return lines.Extend(edge, shape);
            }
        }
    }

    /// <summary>Returns the points of a route, with the bends of its roads.</summary>
    public static List<GeoPoint> Along(RoadGraph graph, RoutePath route)
    {
        List<GeoPoint> points = [graph.Find(route.From)!.At];
        foreach (RouteEdge edge in route.Edges)
        {
            GeoPoint to = graph.Find(edge.To)!.At;
            points.AddRange(
                graph.Drawing.Find(points[^1], to, edge.LengthM)?.Points.Skip(1) ?? [to]);
        }

        return points;
    }

    /// <summary>The import gives an unnamed road its class, such as "service".</summary>
    private static string? NameOf(string highway) =>
        highway.All(letter => char.IsAsciiLetterLower(letter) || letter == '_') ? null : highway;

    private RoadLine Extend(int first, RoadShape shape)
    {
        List<GeoPoint> points = [.. shape.Points.Reverse()];
        Follow(points, first, shape.Kind, isBackward: true);
        points.Reverse();
        Follow(points, first, shape.Kind, isBackward: false);
        return new RoadLine(
            shape.Kind, NameOf(_graph.Highways[_graph.Row(first).Highway]), [.. points]);
    }

    private void Follow(List<GeoPoint> points, int edge, RoadKind kind, bool isBackward)
    {
        while (points.Count < RoutingLimits.LinePointsMax
            && Next(edge, kind, isBackward) is var (next, shape))
        {
            points.AddRange((isBackward ? shape.Points.Reverse() : shape.Points).Skip(1));
            edge = next;
        }
    }

    private (int Edge, RoadShape Shape)? Next(int edge, RoadKind kind, bool isBackward)
    {
        RoadRow row = _graph.Row(edge);
        ReadOnlySpan<int> into = _graph.EdgesInto(row.From);
        (int first, int end) = isBackward ? (0, into.Length) : _graph.EdgesOf(row.To);
        for (int i = first; i < end; i++)
        {
            int next = isBackward ? into[i] : i;
            if (_graph.Row(next).Highway == row.Highway && Take(next, kind) is { } shape)
            {
                return (next, shape);
            }
        }

        return null;
    }

    /// <summary>Returns an edge's shape, unless it is already drawn or of another class.</summary>
    private RoadShape? Take(int edge, RoadKind? wanted)
    {
        RoadRow row = _graph.Row(edge);
        (GeoPoint from, GeoPoint to) = (_graph.Places[row.From].At, _graph.Places[row.To].At);
        if (_drawn.Contains(RoadShape.KeyOf(from, to, row.LengthM)))
        {
            return null;
        }

        RoadShape shape = _graph.Drawing.Find(from, to, row.LengthM)
            ?? new RoadShape(row.LengthM, RoadShape.KindOf(row.SpeedKmh, row.Traits), [from, to]);
        return shape.Kind == (wanted ?? shape.Kind) && _drawn.Add(shape.Key) ? shape : null;
    }
}
