namespace Tomada.Routing;

/// <summary>
/// Dijkstra's ways that take the least energy over all roads, however long they are: it tells what
/// a journey without a plan lacks (Dijkstra, "A note on two problems in connexion with graphs",
/// 1959).
/// </summary>
internal sealed class FrugalSearch
{
    private readonly long[] _milliWh;
    private readonly int[] _before;

    /// <param name="arcs">The roads.</param>
    /// <param name="origins">Nodes, and what each lacks to the fullest one, from 0 Wh.</param>
    /// <param name="isBackward">Whether the ways lead to the nodes.</param>
    public FrugalSearch(
        DriveArcs arcs, IEnumerable<(int Node, int LacksWh)> origins, bool isBackward = false)
    {
        _milliWh = new long[arcs.NodeCount];
        _before = new int[arcs.NodeCount];
        Array.Fill(_milliWh, long.MaxValue);
        PriorityQueue<int, long> open = new();
        foreach ((int node, int lacksWh) in origins)
        {
            _milliWh[node] = lacksWh * 1_000L;
            _before[node] = -1;
            open.Enqueue(node, _milliWh[node]);
        }

        while (open.TryDequeue(out int node, out long milliWh))
        {
            if (milliWh > _milliWh[node])
            {
                continue;
            }

            foreach (ref readonly Arc arc in arcs.Of(node, isBackward))
            {
                long there = milliWh + arc.MilliWh;
                if (there < _milliWh[arc.Node])
                {
                    _milliWh[arc.Node] = there;
                    _before[arc.Node] = node;
                    open.Enqueue(arc.Node, there);
                }
            }
        }
    }

    public bool Reaches(int node) => _milliWh[node] < long.MaxValue;

    /// <summary>Wh of the way, rounded up as <see cref="RoutePath.EnergyWh"/> does.</summary>
    public int EnergyWh(int node) => RoutePath.WholeWh(_milliWh[node]);

    /// <summary>Where a node's way starts, of many origins.</summary>
    public int OriginOf(int node)
    {
        int at = node;
        while (_before[at] >= 0)
        {
            at = _before[at];
        }

        return at;
    }
}
