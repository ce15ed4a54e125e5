using Tomada.Routing;

namespace Tomada.Import.Osm;

/// <summary>
/// The heights of roads, which are smoother than the ground: they are cut into it and heaped upon
/// it, and the measured ground has bumps of some metres that are not there. So each node is drawn
/// to its measured height and to the line between its neighbours. Bridges and tunnels have no
/// measured height, and run straight from end to end, also when several ways make them up.
/// </summary>
internal sealed class RoadHeights
{
    /// <summary>
    /// Smoothing distance along a road, in meters. Of 50, 100 and 200, it is the smallest that
    /// gives a mountain pass about its real ascent (docs/internals/planning.md).
    /// </summary>
    private const double SmoothM = 100;

    /// <summary>In the last of them no height of a mountainous map changed by 10 cm.</summary>
    private const int Rounds = 100;

    private readonly float[] _measured;
    private readonly float[] _heights;
    private readonly int[] _first;
    private readonly (int Node, float LengthM)[] _links;

    private RoadHeights(OsmData data, float[] measured)
    {
        _measured = measured;
        _heights = [.. measured];
        _first = new int[data.Nodes.Count + 1];
        foreach ((int from, int to, _) in Links(data, measured))
        {
            _first[from + 1]++;
            _first[to + 1]++;
        }

        for (int node = 0; node < data.Nodes.Count; node++)
        {
            _first[node + 1] += _first[node];
        }

        _links = new (int, float)[_first[^1]];
        int[] next = _first[..^1];
        foreach ((int from, int to, float lengthM) in Links(data, measured))
        {
            _links[next[from]++] = (to, lengthM);
            _links[next[to]++] = (from, lengthM);
        }
    }

    /// <summary>The heights in metres by the numbers of nodes; NaN where none is known.</summary>
    /// <param name="tiles">A folder of elevation tiles.</param>
    /// <param name="data">The map. A road's nodes are below 0 where it is cut.</param>
    /// <param name="report">Where missing tiles are counted.</param>
    /// <exception cref="OsmUnreadableException">A tile is damaged.</exception>
    public static float[] Read(DirectoryInfo tiles, OsmData data, ImportReport report)
    {
        IEnumerable<int> onGround = Enumerable.Range(0, data.Roads.Count)
            .Where(way => !data.UseOf(way).IsOffGround && !IsFerry(data.UseOf(way)))
            .SelectMany(way => data.NodesOf(way)).Where(node => node >= 0);
        float[] measured = NodeHeights.Read(tiles, data.Nodes, onGround, report);
        data.Size.Collect();
        RoadHeights roads = new(data, measured);
        data.Size.Collect();
        int[] nodes =
        [
            .. Enumerable.Range(0, data.Nodes.Count)
                .Where(node => roads._first[node] < roads._first[node + 1]),
        ];
        for (int round = 0; round < Rounds; round++)
        {
            // To and fro, because the nodes of a way mostly follow each other.
            foreach (int node in nodes)
            {
                roads.Draw(node);
            }

            Array.Reverse(nodes);
        }

        return roads._heights;
    }

    /// <summary>
    /// Pairs of neighbours: on the ground all nodes of a way whose heights were measured, off it
    /// only those where ways meet or end.
    /// </summary>
    private static IEnumerable<(int From, int To, float LengthM)> Links(
        OsmData data, float[] measured)
    {
        for (int way = 0; way < data.Roads.Count; way++)
        {
            if (IsFerry(data.UseOf(way)))
            {
                continue;
            }

            bool isOffGround = data.UseOf(way).IsOffGround;
            ArraySegment<int> nodes = data.NodesOf(way);
            int from = -1;
            double lengthM = 0;
            for (int i = 0; i < nodes.Count; i++)
            {
                int node = nodes[i];
                lengthM += i > 0 && node >= 0 && nodes[i - 1] >= 0
                    ? data.Nodes.At(nodes[i - 1]).DistanceM(data.Nodes.At(node))
                    : 0;
                if (node >= 0 && isOffGround && !data.Nodes.Is(node, NodeMarks.Junction))
                {
                    continue;
                }

                bool isLinked = node >= 0 && (isOffGround || !float.IsNaN(measured[node]));
                if (isLinked && from >= 0 && from != node)
                {
                    yield return (from, node, (float)Math.Max(1, lengthM));
                }

                (from, lengthM) = (isLinked ? node : -1, 0);
            }
        }
    }

    private static bool IsFerry(WayUse use) => use.Traits.HasFlag(RoadTraits.Ferry);

    private void Draw(int node)
    {
        double weights = 0;
        double sum = 0;
        double lengthM = 0;
        foreach ((int other, float otherM) in _links.AsSpan(_first[node].._first[node + 1]))
        {
            lengthM += otherM;
            if (!float.IsNaN(_heights[other]))
            {
                weights += 1 / otherM;
                sum += _heights[other] / otherM;
            }
        }

        if (!float.IsNaN(_measured[node]))
        {
            double drawn = lengthM / 2 / SmoothM / SmoothM;
            weights += drawn;
            sum += drawn * _measured[node];
        }

        if (weights > 0)
        {
            _heights[node] = (float)(sum / weights);
        }
    }
}
