using System.Runtime.InteropServices;

namespace Tomada.Routing;

/// <summary>
/// The part of the map that one trip can use: the hierarchy's arcs on the fastest routes
/// between its ends and its candidate stops. One search from each spot and one to it find all of
/// them (Knopp and others, "Computing many-to-many shortest paths", 2007).
/// The drive between two spots is always the hierarchy's route. At another top speed than the
/// hierarchy's, a search over these arcs could find a faster one, but that would depend on the
/// other spots, and a later check of the trip would not find it again.
/// </summary>
internal sealed class TripRoads
{
    /// <summary>A shorter shortcut is cheaper to add up again than to look up.</summary>
    private const int RememberedMinMs = 120_000;

    private readonly AccessWays _ways;
    private readonly RoadHierarchy _hierarchy;
    private readonly UpwardSearch _search;
    private readonly Dictionary<int, int> _numbers = [];
    private readonly Dictionary<Spot, int> _indexes = [];
    private readonly ulong[][] _drives;
    private readonly Dictionary<(int From, int To), ulong> _added = [];
    private readonly Dictionary<(int From, int To), Arc> _sums = [];

    public TripRoads(AccessWays ways, Spot[] ends, IEnumerable<Spot> stops)
    {
        (_ways, _hierarchy) = (ways, ways.Roads.Hierarchy);
        _search = new UpwardSearch(_hierarchy);
        Spot[] spots = [.. ends, .. stops];
        Tree[] from = [.. spots.Select(spot => Search(spot, isBackward: false))];
        Tree[] to = [.. spots.Select(spot => Search(spot, isBackward: true))];
        FlatLists<Descent> descents = DescentsOf(to);

        // Routes from and to the ends are kept at any length, to explain a trip without a plan.
        double rangeM = Enumerable.Range(3, 10)
            .Max(tens => ways.Car.BatteryWh / ways.Car.EnergyWh(1, 10 * tens));
        Meeting[] best = new Meeting[spots.Length];
        _drives = new ulong[spots.Length][];
        for (int origin = 0; origin < spots.Length; origin++)
        {
            _indexes.TryAdd(spots[origin], origin);
            ulong[] drives = _drives[origin] = new ulong[spots.Length];
            Array.Fill(drives, Takes.Never);
            Meet(from[origin].Steps, descents, best);
            for (int target = 0; target < spots.Length; target++)
            {
                if (Math.Min(origin, target) < ends.Length
                    || from[origin].At.DistanceM(to[target].At) <= rangeM)
                {
                    ulong takes = Takes.Sum(
                        Add(from[origin], best[target].Up, isBackward: false),
                        Add(to[target], best[target].Down, isBackward: true));
                    drives[target] =
                        ways.Direct(spots[origin], spots[target])?.Arc.Takes ?? takes;
                }
            }
        }

        // The result is cached, and must not hold the memory of the searches.
        (_search, _added, _sums) = (new(_hierarchy), [], []);
    }

    /// <summary>The graph's nodes, by their numbers here.</summary>
    public List<int> Nodes { get; } = [];

    public List<(int From, Arc Arc)> Arcs { get; } = [];

    /// <summary>The memory of the drives between the spots.</summary>
    public long DriveBytes => (long)sizeof(ulong) * _drives.Length * _drives.Length;

    /// <summary>Returns the number of a node at which one of the spots meets the roads.</summary>
    public int NumberOf(int node) => _numbers[node];

    /// <summary>Returns the index of one of the ends or stops.</summary>
    public int IndexOf(Spot spot) => _indexes[spot];

    /// <summary>Returns the <see cref="Takes"/> of the drive between two spots, by index.</summary>
    public ulong Between(int origin, int target) => _drives[origin][target];

    /// <summary>Returns the edges of a drive that exists.</summary>
    public IEnumerable<RouteEdge> EdgesOf(Spot origin, Spot target)
    {
        if (_ways.Direct(origin, target) is { } direct)
        {
            return direct.Edges;
        }

        // Among equally fast routes, this chooses the same one as Meet.
        (Gate[] exits, Gate[] entries) = (_ways.Of(origin, false), _ways.Of(target, true));
        List<int> nodes = new UpwardSearch(_hierarchy).Route(exits, entries);
        return exits.First(gate => gate.Node == nodes[0]).Edges
            .Concat(nodes.Zip(nodes.Skip(1), _hierarchy.Unpack).SelectMany(edges => edges)
                .Select(each => _ways.Roads.Drive(each.From, each.Edge, _ways.SpeedMaxKmh)))
            .Concat(entries.First(gate => gate.Node == nodes[^1]).Edges);
    }

    private static void Meet(UpStep[] up, FlatLists<Descent> descents, Meeting[] best)
    {
        Array.Fill(best, new Meeting(int.MaxValue, -1, -1));
        for (int step = 0; step < up.Length; step++)
        {
            int upMs = up[step].TimeMs;
            foreach (ref readonly Descent down in descents[up[step].Number])
            {
                if (upMs + down.TimeMs < best[down.Target].TimeMs)
                {
                    best[down.Target] = new Meeting(upMs + down.TimeMs, step, down.Step);
                }
            }
        }
    }

    private FlatLists<Descent> DescentsOf(Tree[] targets)
    {
        List<(int, Descent)> all = new(targets.Sum(tree => tree.Steps.Length));
        foreach ((int target, Tree tree) in targets.Index())
        {
            all.AddRange(tree.Steps.Select(
                (step, index) => (step.Number, new Descent(target, step.TimeMs, index))));
        }

        return FlatLists<Descent>.Group(_search.Count, CollectionsMarshal.AsSpan(all));
    }

    private Tree Search(Spot spot, bool isBackward)
    {
        Gate[] gates = _ways.Of(spot, isBackward);
        Array.ForEach(gates, gate => Include(gate.Node));
        UpStep[] steps = _search.Run(gates, isBackward);
        return new(GlobePoint.Of(spot.On(_ways.Roads)), gates, steps, new ulong?[steps.Length]);
    }

    /// <summary>Adds the arcs between a step and its spot, and returns what they take.</summary>
    private ulong Add(Tree tree, int step, bool isBackward) =>
        step < 0 ? Takes.Never : tree.Sums[step] ??= AddNew(tree, tree.Steps[step], isBackward);

    private ulong AddNew(Tree tree, UpStep step, bool isBackward)
    {
        int upper = _search.NodeOf(step);
        if (step.Before < 0)
        {
            return tree.Gates.First(gate => gate.Node == upper).Arc.Takes;
        }

        int lower = _search.NodeOf(tree.Steps[step.Before]);
        (int from, int to) = isBackward ? (upper, lower) : (lower, upper);
        if (!_added.TryGetValue((from, to), out ulong takes))
        {
            Arc sum = Sum(from, to, _hierarchy.Between(from, to));
            Arcs.Add((Include(from), sum with { Node = Include(to) }));
            _added.Add((from, to), takes = sum.Takes);
        }

        return Math.Min(Takes.Sum(takes, Add(tree, step.Before, isBackward)), Takes.Never);
    }

    /// <summary>Adds up this car's time and energy over every edge of an arc.</summary>
    private Arc Sum(int from, int to, UpArc arc)
    {
        if (arc.Via < 0)
        {
            return Arc.Of(_ways.Roads.Row(_hierarchy.EdgeOf(from, to)), _ways);
        }

        bool isLong = arc.TimeMs >= RememberedMinMs;
        if (isLong && _sums.TryGetValue((from, to), out Arc known))
        {
            return known;
        }

        (UpArc first, UpArc second) = _hierarchy.Halves(from, arc.Via, to);
        (Arc one, Arc other) = (Sum(from, arc.Via, first), Sum(arc.Via, to, second));
        Arc sum = new(to, one.TimeMs + other.TimeMs, one.MilliWh + other.MilliWh);
        if (isLong)
        {
            _sums.Add((from, to), sum);
        }

        return sum;
    }

    private int Include(int node)
    {
        if (_numbers.TryAdd(node, Nodes.Count))
        {
            Nodes.Add(node);
        }

        return _numbers[node];
    }

    private sealed record Tree(GlobePoint At, Gate[] Gates, UpStep[] Steps, ulong?[] Sums);

    private readonly record struct Descent(int Target, int TimeMs, int Step);

    private readonly record struct Meeting(int TimeMs, int Up, int Down);
}
