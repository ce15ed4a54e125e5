using System.Runtime.InteropServices;

namespace Tomada.Routing;

/// <summary>A road as one car drives it, seen from one of its ends.</summary>
/// <param name="Node">The other end.</param>
/// <param name="TimeMs">How long it takes.</param>
/// <param name="MilliWh">What it takes from the battery.</param>
internal readonly record struct Arc(int Node, long TimeMs, long MilliWh)
{
    public static Arc Of(in RoadEdge edge, AccessWays ways) =>
        new(edge.To, edge.TimeMs(ways.SpeedMaxKmh), edge.MilliWh(ways.Car, ways.SpeedMaxKmh));

    /// <summary>Both as one number.</summary>
    public ulong Takes(Shortest by) => Routing.Takes.Of(by, TimeMs, MilliWh);
}

/// <summary>
/// The roads as one car drives them: a whole small map, or a trip's part of a large one. Each stop
/// beside a road is one more node, numbered after those of the roads.
/// </summary>
internal sealed class DriveArcs
{
    /// <summary>Earlier stops of its road section or town that a stop gets a way to.</summary>
    private const int NeighborsMax = 32;

    private readonly int _roadNodes;
    private readonly List<Spot> _spots = [];
    private readonly Dictionary<int, List<int>> _byStretch = [];
    private readonly Dictionary<Spot, int> _numbers = [];
    private readonly FlatLists<Arc> _out;
    private readonly FlatLists<Arc> _in;

    /// <param name="ways">The map and the car.</param>
    /// <param name="stops">The spots that become nodes.</param>
    /// <param name="part">The roads to use. Default: the whole map.</param>
    public DriveArcs(AccessWays ways, IEnumerable<Spot> stops, TripRoads? part = null)
    {
        (Ways, Part) = (ways, part);
        _roadNodes = part?.Nodes.Count ?? Roads.NodeCount;
        List<(int From, Arc Arc)> arcs = part is null ? AllRoads() : [.. part.Arcs];
        foreach (Spot spot in stops.Where(each => NodeOf(each) < 0))
        {
            int node = NodeCount;
            arcs.AddRange(GatesOf(spot, false, NeighborsMax).Select(gate => (node, gate.Arc)));
            arcs.AddRange(GatesOf(spot, true, NeighborsMax)
                .Select(gate => (gate.Node, gate.Renumber(node).Arc)));
            _spots.Add(spot);
            _numbers.Add(spot, node);
            _byStretch.TryAdd(spot.Access!.Stretch, []);
            _byStretch[spot.Access.Stretch].Add(node);
        }

        Span<(int From, Arc Arc)> all = CollectionsMarshal.AsSpan(arcs);
        _out = FlatLists<Arc>.Group(NodeCount, all);
        foreach (ref (int From, Arc Arc) each in all)
        {
            each = (each.Arc.Node, each.Arc with { Node = each.From });
        }

        _in = FlatLists<Arc>.Group(NodeCount, all);
    }

    public AccessWays Ways { get; }

    public RoadGraph Roads => Ways.Roads;

    public int NodeCount => _roadNodes + _spots.Count;

    /// <summary>The trip's part of a large map; null if every road is here.</summary>
    public TripRoads? Part { get; }

    /// <summary>The roads that leave a node, or come to it.</summary>
    public ReadOnlySpan<Arc> Of(int node, bool isBackward) => (isBackward ? _in : _out)[node];

    /// <summary>Returns the same roads and nodes, followed by more spots.</summary>
    public DriveArcs With(IEnumerable<Spot> more) => new(Ways, _spots.Concat(more), Part);

    /// <summary>Returns a spot's node; negative if it has none.</summary>
    public int NodeOf(Spot spot) => spot.Access is null
        ? Part?.NumberOf(spot.Node) ?? spot.Node
        : _numbers.GetValueOrDefault(spot, -1);

    public Spot SpotOf(int node) =>
        node < _roadNodes ? new Spot(Part?.Nodes[node] ?? node) : _spots[node - _roadNodes];

    /// <summary>Returns the ways between a spot and the nodes next to it.</summary>
    public Gate[] GatesOf(Spot spot, bool isBackward, int neighborsMax)
    {
        List<Gate> gates = [.. Ways.Of(spot, isBackward)
            .Select(gate => gate.Renumber(NodeOf(new Spot(gate.Node))))];
        foreach (int other in _byStretch.GetValueOrDefault(spot.Access!.Stretch, [])
            .OrderBy(each => SpotOf(each).Access!.At.DistanceM(spot.Access.At)).Take(neighborsMax))
        {
            (Spot from, Spot to) = isBackward ? (SpotOf(other), spot) : (spot, SpotOf(other));
            if (Ways.Direct(from, to) is { } direct)
            {
                gates.Add(direct.Renumber(other));
            }
        }

        return [.. gates];
    }

    /// <summary>Returns the edges of the shortest arc between two nodes of a whole map.</summary>
    public IEnumerable<RouteEdge> Drive(int from, int to, Shortest by)
    {
        (Spot origin, Spot target) = (SpotOf(from), SpotOf(to));
        return (origin.Access, target.Access) switch
        {
            (null, null) => EdgesBetween(origin.Node, target.Node, by)
                .Select(each => Roads.Drive(each.From, each.Edge, Ways.SpeedMaxKmh)),
            (null, _) => Ways.Of(target, true).First(gate => gate.Node == origin.Node).Edges,
            (_, null) => Ways.Of(origin, false).First(gate => gate.Node == target.Node).Edges,
            _ => Ways.Direct(origin, target)!.Value.Edges,
        };
    }

    private IEnumerable<(int From, int Edge)> EdgesBetween(int from, int to, Shortest by)
    {
        // A node's arcs begin with its edges, in their order.
        ReadOnlySpan<Arc> arcs = _out[from];
        int best = -1;
        for (int i = 0; i < arcs.Length; i++)
        {
            if (arcs[i].Node == to && (best < 0 || arcs[i].Takes(by) < arcs[best].Takes(by)))
            {
                best = i;
            }
        }

        return [(from, Roads.EdgesOf(from).First + best)];
    }

    private List<(int From, Arc Arc)> AllRoads()
    {
        List<(int, Arc)> arcs = new(Roads.EdgeCount);
        for (int node = 0; node < Roads.NodeCount; node++)
        {
            foreach (ref readonly RoadEdge edge in Roads.Edges[node])
            {
                arcs.Add((node, Arc.Of(edge, Ways)));
            }
        }

        return arcs;
    }
}
