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
    public ulong Takes => Routing.Takes.Of(TimeMs, MilliWh);
}

/// <summary>
/// A trip's part of the map, as one car drives it. Each stop beside a road is one more node,
/// numbered after those of the roads.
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
    /// <param name="part">The roads to use.</param>
    public DriveArcs(AccessWays ways, IEnumerable<Spot> stops, TripRoads part)
    {
        (Ways, Part) = (ways, part);
        _roadNodes = part.Nodes.Count;
        List<(int From, Arc Arc)> arcs = [.. part.Arcs];
        foreach (Spot spot in stops.Where(each => NodeOf(each) < 0))
        {
            int node = NodeCount;
            arcs.AddRange(GatesOf(spot, false).Select(gate => (node, gate.Arc)));
            arcs.AddRange(GatesOf(spot, true)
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

    public TripRoads Part { get; }

    /// <summary>The roads that leave a node, or come to it.</summary>
    public ReadOnlySpan<Arc> Of(int node, bool isBackward) => (isBackward ? _in : _out)[node];

    /// <summary>Returns the same roads and nodes, followed by more spots.</summary>
    public DriveArcs With(IEnumerable<Spot> more) => new(Ways, _spots.Concat(more), Part);

    /// <summary>Returns a spot's node; negative if it has none.</summary>
    public int NodeOf(Spot spot) => spot.Access is null
        ? Part.NumberOf(spot.Node)
        : _numbers.GetValueOrDefault(spot, -1);

    public Spot SpotOf(int node) =>
        node < _roadNodes ? new Spot(Part.Nodes[node]) : _spots[node - _roadNodes];

    /// <summary>Returns the ways between a spot and the nodes next to it.</summary>
    private Gate[] GatesOf(Spot spot, bool isBackward)
    {
        List<Gate> gates = [.. Ways.Of(spot, isBackward)
            .Select(gate => gate.Renumber(NodeOf(new Spot(gate.Node))))];
        foreach (int other in _byStretch.GetValueOrDefault(spot.Access!.Stretch, [])
            .OrderBy(each => SpotOf(each).Access!.At.DistanceM(spot.Access.At)).Take(NeighborsMax))
        {
            (Spot from, Spot to) = isBackward ? (SpotOf(other), spot) : (spot, SpotOf(other));
            if (Ways.Direct(from, to) is { } direct)
            {
                gates.Add(direct.Renumber(other));
            }
        }

        return [.. gates];
    }
}
