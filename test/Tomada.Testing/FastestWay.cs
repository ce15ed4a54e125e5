using Tomada.Routing;

namespace Tomada.Testing;

/// <summary>
/// The fastest way between two nodes over all roads, for whoever needs one and has no car in mind
/// (Dijkstra, "A note on two problems in connexion with graphs", 1959).
/// </summary>
public static class FastestWay
{
    /// <summary>Searches the whole graph for the fastest way. Null if there is none.</summary>
    /// <param name="roads">The graph.</param>
    /// <param name="from">One end.</param>
    /// <param name="to">The other.</param>
    /// <param name="speedMaxKmh">The driver's own limit; slower roads keep their speed.</param>
    public static RoutePath? FastestPath(
        this RoadGraph roads, PlaceId from, PlaceId to, int speedMaxKmh = RoutingLimits.SpeedMaxKmh)
    {
        int source = roads.NodeOf(from);
        int target = roads.NodeOf(to);
        return source < 0 || target < 0 ? null : Between(roads, source, target, speedMaxKmh);
    }

    private static RoutePath? Between(RoadGraph roads, int from, int to, int speedMaxKmh)
    {
        long[] timeMs = new long[roads.NodeCount];
        (int Node, int Edge)[] before = new (int, int)[roads.NodeCount];
        Array.Fill(timeMs, long.MaxValue);
        timeMs[from] = 0;
        PriorityQueue<int, long> open = new([(from, 0)]);
        while (open.TryDequeue(out int node, out long soFarMs) && node != to)
        {
            (int first, int end) = soFarMs > timeMs[node] ? (0, 0) : roads.EdgesOf(node);
            for (int edge = first; edge < end; edge++)
            {
                long thereMs = soFarMs + RouteEdge.DrivingMs(
                    roads.LengthM(edge), Math.Min(roads.Row(edge).SpeedKmh, speedMaxKmh));
                int target = roads.Target(edge);
                if (thereMs < timeMs[target])
                {
                    timeMs[target] = thereMs;
                    before[target] = (node, edge);
                    open.Enqueue(target, thereMs);
                }
            }
        }

        if (timeMs[to] == long.MaxValue)
        {
            return null;
        }

        List<RouteEdge> edges = [];
        for (int at = to; at != from; at = before[at].Node)
        {
            edges.Add(roads.Drive(before[at].Node, before[at].Edge, speedMaxKmh));
        }

        edges.Reverse();
        return new RoutePath(roads.Places[from].Id, roads.Places[to].Id, [.. edges]);
    }
}
