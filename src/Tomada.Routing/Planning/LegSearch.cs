namespace Tomada.Routing;

/// <summary>
/// Finds the drives between any spot and the stops of a leg table. One caller at a time.
/// </summary>
/// <param name="legs">The table.</param>
/// <param name="shortcuts">Those for time and for energy; none on a trip's part of a map.</param>
internal sealed class LegSearch(LegTable legs, Shortcuts[] shortcuts)
{
    private readonly ReachSearch[] _searches = [.. shortcuts.Select(each => new ReachSearch(each))];
    private readonly int[] _fastestWh = new int[legs.Nodes.Length + 1];

    /// <summary>The index of each stop in the trip's part of a large map.</summary>
    private readonly int[] _inPart = legs.Arcs.Part is { } part
        ? [.. legs.Nodes.Select(node => part.IndexOf(legs.Arcs.SpotOf(node)))]
        : [];

    /// <summary>The ends of trips that the table lacks. Their numbers follow its nodes.</summary>
    public List<Spot> Ends { get; } = [];

    /// <summary>Returns a spot's number in this search.</summary>
    public int NodeOf(Spot spot)
    {
        if (legs.Arcs.NodeOf(spot) is >= 0 and int node)
        {
            return node;
        }

        if (!Ends.Contains(spot))
        {
            Ends.Add(spot);
        }

        return legs.Arcs.NodeCount + Ends.IndexOf(spot);
    }

    public PlaceId PlaceOf(int node) => legs.Arcs.Roads.Places.IdOf(SpotOf(node).Node);

    /// <summary>The drives between a node and the stops, within a bound.</summary>
    /// <param name="node">The node.</param>
    /// <param name="boundWh">Most energy of a drive, up to the battery.</param>
    /// <param name="isBackward">Whether the drives lead to the node.</param>
    /// <param name="also">A node to drive to, as the stop after the last; or negative.</param>
    public List<Leg> Between(int node, int boundWh, bool isBackward, int also = -1)
    {
        List<Leg> found = [];
        Between(found, node, boundWh, isBackward, also);
        return found;
    }

    /// <summary>The same, added to those that were found before.</summary>
    public void Between(List<Leg> found, int node, int boundWh, bool isBackward, int also = -1)
    {
        Array.Fill(_fastestWh, int.MaxValue);
        if (legs.Arcs.Part is { } part)
        {
            foreach ((ulong takes, int stop) in LookUp(part, node, boundWh, isBackward, also))
            {
                Add(stop, Shortest.Time, takes);
            }

            return;
        }

        Gate[] gates = GatesOf(node, isBackward);
        int here = legs.StopOf(node);
        foreach ((int kind, ReachSearch search) in _searches.Index())
        {
            Shortest by = (Shortest)kind;
            search.Run(gates, boundWh, isBackward);
            foreach (int number in search.Settled)
            {
                // The nodes with sites are the core's first ones, in the order of the stops.
                if (number < legs.Nodes.Length && number != here
                    && search.To(number) is { } takes)
                {
                    Add(number, by, takes);
                }
            }

            if (also >= 0 && also != node && ToEnd(search, by) is { } whole
                && Takes.IsWithin(whole, Takes.Bounds(by, boundWh)))
            {
                Add(legs.Nodes.Length, by, whole);
            }
        }

        ulong? ToEnd(ReachSearch search, Shortest by) =>
            Direct(node, also)?.Arc.Takes(by) ?? search.ToAny(GatesOf(also, !isBackward));

        void Add(int stop, Shortest by, ulong takes)
        {
            int energyWh = RoutePath.WholeWh(Takes.MilliWh(by, takes));
            if (energyWh < _fastestWh[stop])
            {
                _fastestWh[stop] = energyWh;
                found.Add(new Leg(stop, Takes.TimeMs(by, takes), energyWh, by));
            }
        }
    }

    /// <summary>The way of a drive that was found between two nodes.</summary>
    public RoutePath PathOf(int from, int to, Shortest by, int boundWh)
    {
        IEnumerable<RouteEdge>? edges = from == to
            ? []
            : legs.Arcs.Part?.EdgesOf(SpotOf(from), SpotOf(to)) ?? Direct(from, to)?.Edges;
        if (edges is null)
        {
            _searches[(int)by].Run(GatesOf(from, isBackward: false), boundWh);
            edges = _searches[(int)by].PathTo(GatesOf(to, isBackward: true));
        }

        return new RoutePath(PlaceOf(from), PlaceOf(to), [.. edges])
        {
            Start = SpotOf(from).Access?.At,
        };
    }

    /// <summary>Returns the routes that a full battery allows, the fastest first.</summary>
    public RoutePath[] Routes(Spot origin, Spot target)
    {
        (int from, int to) = (NodeOf(origin), NodeOf(target));
        IEnumerable<Shortest> kinds = from == to
            ? [Shortest.Time]
            : Between(from, legs.BoundWh, isBackward: false, to)
                .Where(leg => leg.Stop == legs.Nodes.Length).Select(leg => leg.By);
        return [.. kinds.Select(by => PathOf(from, to, by, legs.BoundWh))];
    }

    /// <summary>Lists a node's drives on a trip's part of a map, the shortest first.</summary>
    private List<(ulong Takes, int Stop)> LookUp(
        TripRoads part, int node, int boundWh, bool isBackward, int also)
    {
        ulong bounds = Takes.Bounds(Shortest.Time, boundWh);
        (int index, int here) = (part.IndexOf(SpotOf(node)), legs.StopOf(node));
        int[] others =
            also >= 0 && also != node ? [.. _inPart, part.IndexOf(SpotOf(also))] : _inPart;
        List<(ulong Takes, int Stop)> drives = new(others.Length);
        for (int stop = 0; stop < others.Length; stop++)
        {
            ulong takes =
                isBackward ? part.Between(others[stop], index) : part.Between(index, others[stop]);
            if (stop != here && Takes.IsWithin(takes, bounds))
            {
                drives.Add((takes, stop));
            }
        }

        drives.Sort();
        return drives;
    }

    private bool IsEnd(int node) => node >= legs.Arcs.NodeCount;

    private Spot SpotOf(int node) =>
        IsEnd(node) ? Ends[node - legs.Arcs.NodeCount] : legs.Arcs.SpotOf(node);

    private Gate? Direct(int from, int to) =>
        IsEnd(from) && IsEnd(to) ? legs.Arcs.Ways.Direct(SpotOf(from), SpotOf(to)) : null;

    private Gate[] GatesOf(int node, bool isBackward) =>
        IsEnd(node) ? legs.Arcs.GatesOf(SpotOf(node), isBackward, int.MaxValue) : [Gate.At(node)];
}
