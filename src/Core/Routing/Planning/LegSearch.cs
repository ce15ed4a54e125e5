namespace Tomada.Routing;

/// <summary>
/// Finds the drives between any spot and the stops of a leg table. One caller at a time.
/// </summary>
internal sealed class LegSearch(LegTable legs)
{
    /// <summary>The index of each stop in the trip's part of the map.</summary>
    private readonly int[] _inPart =
        [.. legs.Nodes.Select(node => legs.Arcs.Part.IndexOf(legs.Arcs.SpotOf(node)))];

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

    /// <summary>Lists the drives between a node and the stops, the shortest first.</summary>
    /// <param name="node">The node.</param>
    /// <param name="boundWh">Most energy of a drive, up to the battery.</param>
    /// <param name="isBackward">Whether the drives lead to the node.</param>
    /// <param name="also">A node to drive to, as the stop after the last; or negative.</param>
    public List<Leg> Between(int node, int boundWh, bool isBackward, int also = -1)
    {
        TripRoads part = legs.Arcs.Part;
        (int index, int here) = (part.IndexOf(SpotOf(node)), legs.StopOf(node));
        int[] others =
            also >= 0 && also != node ? [.. _inPart, part.IndexOf(SpotOf(also))] : _inPart;
        List<(ulong Takes, int Stop)> drives = new(others.Length);
        for (int stop = 0; stop < others.Length; stop++)
        {
            ulong takes =
                isBackward ? part.Between(others[stop], index) : part.Between(index, others[stop]);
            if (stop != here && Takes.IsWithin(takes, boundWh))
            {
                drives.Add((takes, stop));
            }
        }

        drives.Sort();
        return drives.ConvertAll(each => new Leg(
            each.Stop, Takes.TimeMs(each.Takes), RoutePath.WholeWh(Takes.MilliWh(each.Takes))));
    }

    /// <summary>The way of a drive that was found between two nodes.</summary>
    public RoutePath PathOf(int from, int to) => new(
        PlaceOf(from), PlaceOf(to),
        from == to ? [] : [.. legs.Arcs.Part.EdgesOf(SpotOf(from), SpotOf(to))])
    {
        Start = SpotOf(from).Access?.At,
    };

    /// <summary>Returns the fastest route, or null if a full battery does not allow it.</summary>
    public RoutePath? Route(Spot origin, Spot target)
    {
        (int from, int to) = (NodeOf(origin), NodeOf(target));
        bool isPossible = from == to || Between(from, legs.BoundWh, isBackward: false, to)
            .Exists(leg => leg.Stop == legs.Nodes.Length);
        return isPossible ? PathOf(from, to) : null;
    }

    private bool IsEnd(int node) => node >= legs.Arcs.NodeCount;

    private Spot SpotOf(int node) =>
        IsEnd(node) ? Ends[node - legs.Arcs.NodeCount] : legs.Arcs.SpotOf(node);
}
