using System.Runtime.InteropServices;
using Tomada.Routing;

namespace Tomada.Import.Osm;

/// <summary>Turns the roads that were read into the arrays of a graph.</summary>
internal sealed class RoadNetwork
{
    private readonly OsmData _data;
    private readonly ChunkList<RoadSegment> _segments;
    private readonly TurnRules _turns;
    private readonly RoadContraction _contraction;

    // At a junction with restrictions each stretch under one ends at a node of its own.
    private readonly Dictionary<int, List<Arrival>> _arrivals = [];

    /// <summary>The junction of each node, and after those, of each copy; or -1.</summary>
    private readonly int[] _numbers;

    private RoadNetwork(OsmData data, ChunkList<RoadSegment> segments, TurnRules turns)
    {
        (_data, _segments, _turns) = (data, segments, turns);
        _contraction = new RoadContraction(data, segments, turns);
        data.Size.Collect();
        int slots = data.Nodes.Count;
        foreach (IGrouping<(int Node, int Segment), HashSet<int>> rules in turns.Forbidden
            .GroupBy(each => (each.Key.Node, _contraction.Find(each.Key.From)), each => each.Value)
            .OrderBy(each => each.Key))
        {
            HashSet<int> forbidden = [.. rules.SelectMany(each => each).Select(_contraction.Find)];
            _arrivals.TryAdd(rules.Key.Node, []);
            _arrivals[rules.Key.Node].Add(new Arrival(rules.Key.Segment, slots++, forbidden));
        }

        _numbers = [.. Enumerable.Repeat(-1, slots)];
    }

    private delegate void EdgeVisitor(End from, End to, in RoadSegment segment, int shape);

    /// <summary>Releases the nodes of <paramref name="data"/> on the way.</summary>
    /// <exception cref="OsmUnreadableException">The graph is larger than allowed.</exception>
    public static RoadArrays Build(
        OsmData data, ImportReport report, DirectoryInfo? tiles, Action<int> percent)
    {
        ChunkList<RoadSegment> segments = RoadSegments.Cut(data, report, tiles);
        Reach(25);
        RoadNetwork network = new(data, segments, TurnRules.Resolve(data, segments, report));
        (Junction[] junctions, int[] firstEdges) = network.NumberJunctions();
        Reach(45);
        ChunkList<int> starts = new();
        ChunkList<GeoPoint> points = new();
        int[] shapes = network.TraceShapes(starts, points);
        data.ReleaseNodes();
        Reach(70);
        FlatLists<GeoPoint> bends = new(starts.MoveToArray(), points.MoveToArray());
        Reach(75);
        return new RoadArrays(
            junctions, firstEdges, network.FillEdges(firstEdges, shapes), data.Names, bends,
            OsmDrawing.Largest(data.Towns));

        void Reach(int done)
        {
            data.Size.Collect();
            percent(done);
        }
    }

    private (Junction[] Junctions, int[] FirstEdges) NumberJunctions()
    {
        ChunkList<(End End, int Edges)> found = new();
        long edges = 0;
        VisitEdges(null, (from, to, in _, _) =>
        {
            Number(to);
            found[Number(from)].Edges++;
            edges++;
        });
        OsmReader.Require(found.Count, OsmLimits.JunctionsMax, "junctions");
        OsmReader.Require(edges, OsmLimits.EdgesMax, "edges");
        int[] order = HilbertCurve.Order(found.Count, i => _data.Nodes.At(found[i].End.Node));
        Junction[] junctions = new Junction[order.Length];
        int[] firstEdges = new int[order.Length + 1];
        for (int i = 0; i < order.Length; i++)
        {
            (End end, int leaving) = found[order[i]];
            (junctions[i], firstEdges[i + 1]) = (JunctionOf(end), firstEdges[i] + leaving);
            _numbers[end.Slot] = i;
        }

        return (junctions, firstEdges);

        int Number(End end)
        {
            if (_numbers[end.Slot] < 0)
            {
                _numbers[end.Slot] = found.Count;
                found.Add((end, 0));
            }

            return _numbers[end.Slot];
        }
    }

    private Junction JunctionOf(End end)
    {
        RoadNodes nodes = _data.Nodes;
        int original = _arrivals.Count > 0 && _turns.IsJunction(end.Node) ? Junction.PassedOnly : 0;
        return new Junction(
            nodes.IdOf(end.Node), nodes.At(end.Node), _data.Roads[end.Road].Name,
            end.Slot == end.Node ? original : end.Slot - nodes.Count + 1);
    }

    /// <summary>Collects the bends, and returns each stretch's number of its list.</summary>
    private int[] TraceShapes(ChunkList<int> starts, ChunkList<GeoPoint> points)
    {
        int[] shapes = new int[_segments.Count];
        List<GeoPoint> line = [];
        starts.Add(0);
        for (int i = 0; i < shapes.Length; i++)
        {
            if (!_contraction.IsKept(i))
            {
                continue;
            }

            _contraction.Trace(_segments[i], line);
            if (line.Count > 2
                && Polyline.Simplify(line, OsmLimits.ShapeToleranceM) is { Count: > 2 } kept)
            {
                for (int bend = 1; bend < kept.Count - 1; bend++)
                {
                    points.Add(kept[bend]);
                }

                shapes[i] = starts.Count;
                starts.Add(points.Count);
            }
        }

        return shapes;
    }

    private RoadEdge[] FillEdges(int[] firstEdges, int[] shapes)
    {
        RoadEdge[] edges = new RoadEdge[firstEdges[^1]];
        int[] next = firstEdges[..^1];
        VisitEdges(shapes, (from, to, in segment, shape) =>
        {
            OsmRoad road = _data.Roads[segment.Road];
            RoadRow row = new(
                _numbers[from.Slot], _numbers[to.Slot], segment.WholeLengthM, segment.ForwardKmh,
                road.Name, segment.Traits, segment.Slope);
            edges[next[row.From]++] = row.WhyNot(next.Length, _data.Names.Count) is { } why
                ? throw new OsmUnreadableException($"a section of way {road.Id} {why}")
                : new RoadEdge(row, _data.UseOf(segment.Road).Kind, shape, segment.IsThroughOnly);
        });
        return edges;
    }

    /// <summary>Visits each direction, from its junction and from the copies that allow it.
    /// </summary>
    private void VisitEdges(int[]? shapes, EdgeVisitor visit)
    {
        for (int i = 0; i < _segments.Count; i++)
        {
            if (_contraction.IsKept(i))
            {
                (RoadSegment segment, int shape) = (_segments[i], shapes?[i] ?? 0);
                VisitDirection(i, segment, shape, visit);
                segment.Turn();
                VisitDirection(i, segment, -shape, visit);
            }
        }
    }

    private void VisitDirection(int number, in RoadSegment segment, int shape, EdgeVisitor visit)
    {
        if (segment.ForwardKmh == 0)
        {
            return;
        }

        End to = new(segment.To, segment.To, segment.Road);
        foreach (Arrival arrival in ArrivalsAt(segment.To))
        {
            to = arrival.Segment == number ? to with { Slot = arrival.Slot } : to;
        }

        visit(new End(segment.From, segment.From, segment.Road), to, segment, shape);
        foreach (Arrival arrival in ArrivalsAt(segment.From))
        {
            if (!arrival.Forbidden.Contains(number))
            {
                End copy = new(segment.From, arrival.Slot, _segments[arrival.Segment].Road);
                visit(copy, to, segment, shape);
            }
        }
    }

    private Span<Arrival> ArrivalsAt(int node) =>
        _turns.IsJunction(node) ? CollectionsMarshal.AsSpan(_arrivals.GetValueOrDefault(node)) : [];

    /// <summary>One end of an edge.</summary>
    /// <param name="Node">The map's node.</param>
    /// <param name="Slot">The index in <see cref="_numbers"/> of that node, or of its copy.</param>
    /// <param name="Road">The road that can name it.</param>
    private readonly record struct End(int Node, int Slot, int Road);

    /// <summary>The copy of a junction at which a stretch with forbidden turns ends.</summary>
    private sealed record Arrival(int Segment, int Slot, HashSet<int> Forbidden);
}
