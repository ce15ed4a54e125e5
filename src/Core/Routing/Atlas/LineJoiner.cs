using System.Collections;

namespace Tomada.Routing;

/// <summary>Joins a graph's edges into long lines that cover each road section once.</summary>
internal sealed class LineJoiner(RoadGraph graph)
{
    private readonly BitArray _isDrawn = new(graph.EdgeCount);

    // Copies of a junction with turn restrictions repeat its sections between other nodes.
    private readonly HashSet<(long, long, int)> _drawnAtCopies = [];
    private readonly List<GeoPoint> _points = [];

    private readonly Dictionary<RoadKind, (List<int> Starts, List<int> Items)> _lines =
        Enum.GetValues<RoadKind>()
            .ToDictionary(kind => kind, _ => (new List<int> { 0 }, new List<int>()));

    /// <summary>Returns the lines of each class: a first node, followed by edges.</summary>
    public FlatLists<int>[] Join()
    {
        // Lines only grow forward, so they start where roads do. Rings and branches follow.
        DrawAllExcept(FindContinuations());
        DrawAllExcept(_isDrawn);
        return [.. Enum.GetValues<RoadKind>().Select(kind =>
            new FlatLists<int>(_lines[kind].Starts.ToArray(), _lines[kind].Items.ToArray()))];
    }

    private static bool IsSameRoad(in RoadEdge one, in RoadEdge other) =>
        one.Highway == other.Highway && one.Kind == other.Kind;

    private BitArray FindContinuations()
    {
        BitArray continues = new(graph.EdgeCount);
        ReadOnlySpan<RoadEdge> edges = graph.Edges.Items.Span;
        ReadOnlySpan<int> starts = graph.Edges.Starts.Span;
        for (int node = 0; node < graph.NodeCount; node++)
        {
            foreach (ref readonly RoadEdge edge in edges[starts[node]..starts[node + 1]])
            {
                for (int next = starts[edge.To]; next < starts[edge.To + 1]; next++)
                {
                    if (edges[next].To != node && IsSameRoad(edge, edges[next]))
                    {
                        continues[next] = true;
                    }
                }
            }
        }

        return continues;
    }

    private void DrawAllExcept(BitArray skipped)
    {
        for (int node = 0; node < graph.NodeCount; node++)
        {
            (int first, int end) = graph.EdgesOf(node);
            for (int edge = first; edge < end; edge++)
            {
                if (!skipped[edge] && IsOpen(node, edge))
                {
                    Draw(node, edge);
                }
            }
        }
    }

    private void Draw(int node, int edge)
    {
        (List<int> starts, List<int> items) = _lines[graph.Row(edge).Kind];
        while (edge >= 0)
        {
            items.Add(node);
            _points.Clear();
            while (edge >= 0 && _points.Count < RoutingLimits.LinePointsMax)
            {
                RoadEdge row = graph.Row(edge);
                items.Add(edge);
                graph.AddCourse(_points, row);
                MarkDrawn(node, edge);
                (node, edge) = (row.To, Straightest(node, row));
            }

            starts.Add(items.Count);
        }
    }

    /// <summary>Returns the open edge that best continues a road, or -1.</summary>
    private int Straightest(int from, in RoadEdge row)
    {
        (int best, double most) = (-1, double.MinValue);
        (double north, double east) = Step(from, row.To);
        (int first, int end) = graph.EdgesOf(row.To);
        for (int next = first; next < end; next++)
        {
            if (IsSameRoad(row, graph.Row(next)) && IsOpen(row.To, next))
            {
                (double y, double x) = Step(row.To, graph.Target(next));
                double ahead = ((north * y) + (east * x)) / Math.Sqrt((x * x) + (y * y) + 1);
                (best, most) = ahead > most ? (next, ahead) : (best, most);
            }
        }

        return best;
    }

    private (double North, double East) Step(int from, int to)
    {
        (GeoPoint start, GeoPoint end) = (graph.At(from), graph.At(to));
        return (
            end.LatitudeMicrodegrees - start.LatitudeMicrodegrees,
            end.LongitudeMicrodegrees - start.LongitudeMicrodegrees);
    }

    private bool IsOpen(int from, int edge) => !_isDrawn[edge]
        && !(KeyAtCopy(from, graph.Row(edge)) is { } key && _drawnAtCopies.Contains(key));

    private void MarkDrawn(int from, int edge)
    {
        RoadEdge row = graph.Row(edge);
        _isDrawn[edge] = true;
        if (KeyAtCopy(from, row) is { } key)
        {
            _drawnAtCopies.Add(key);
        }

        (int first, int end) = graph.EdgesOf(row.To);
        for (int back = first; back < end; back++)
        {
            if (graph.Target(back) == from && graph.LengthM(back) == row.LengthM)
            {
                _isDrawn[back] = true;
            }
        }
    }

    private (long, long, int)? KeyAtCopy(int from, in RoadEdge row) =>
        graph.IsStop(from) && graph.IsStop(row.To)
            ? null
            : RoadShape.KeyOf(graph.At(from), graph.At(row.To), row.LengthM);
}
