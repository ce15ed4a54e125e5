using System.Numerics;

namespace Tomada.Routing;

/// <summary>
/// Removes the nodes of a graph from the least important one on, and adds shortcuts around them.
/// It sweeps the map with a rising threshold, because a priority queue would jump through
/// gigabytes of memory.
/// </summary>
internal sealed class HierarchyBuilder
{
    /// <summary>A node with more arcs stays, and searches treat it as an ordinary one.</summary>
    private const int ArcsMax = 256;

    /// <summary>The last threshold. It also bounds how deeply shortcuts are nested.</summary>
    private const int ThresholdMax = 1_000;

    private const float ThresholdStep = 0.5f;
    private const int ProgressEvery = 4_096;

    private readonly ArcPool _arcs;
    private readonly WitnessSearch _witnesses;
    private readonly List<(int From, UpArc Arc)> _shortcuts = [];

    /// <summary>The depth of the shortcuts below a node, and the last cost of removal.</summary>
    private readonly (float Level, float Cost)[] _ranks;

    private HierarchyBuilder(RoadGraph roads)
    {
        _arcs = new ArcPool(roads.NodeCount);
        _witnesses = new WitnessSearch(_arcs, roads.NodeCount);
        _ranks = new (float, float)[roads.NodeCount];
        for (int node = 0; node < roads.NodeCount; node++)
        {
            foreach (ref readonly RoadEdge edge in roads.Edges[node])
            {
                _arcs.Connect(
                    node, new UpArc(edge.To, edge.TimeMs(RoadHierarchy.SpeedKmh), -1, UpArc.Out));
            }
        }
    }

    public static RoadHierarchy Build(RoadGraph roads, Action<int>? progress)
    {
        HierarchyBuilder builder = new(roads);
        List<int> left = [.. Enumerable.Range(0, roads.NodeCount)];
        long removed = 0;
        for (float threshold = 2; left.Count > 0 && threshold <= ThresholdMax;
            threshold += ThresholdStep)
        {
            left.RemoveAll(node =>
            {
                bool isRemoved = builder.TryRemove(node, threshold);
                if (isRemoved && ++removed % ProgressEvery == 0)
                {
                    // The last nodes take the longest.
                    progress?.Invoke((int)(100 * Math.Pow((double)removed / roads.NodeCount, 3)));
                }

                return isRemoved;
            });
        }

        return new RoadHierarchy(roads, builder._arcs.Flatten());
    }

    private bool TryRemove(int node, float threshold)
    {
        ref (float Level, float Cost) rank = ref _ranks[node];
        if (rank.Level + rank.Cost > threshold || _arcs[node].Length > ArcsMax)
        {
            return false;
        }

        _witnesses.FindShortcuts(node, _shortcuts);
        rank.Cost = CostOf(node);
        if (rank.Level + rank.Cost > threshold)
        {
            return false;
        }

        foreach (UpArc arc in _arcs[node])
        {
            _arcs.Remove(arc.To, node);
            _ranks[arc.To].Level = Math.Max(_ranks[arc.To].Level, rank.Level + 1);
        }

        foreach ((int from, UpArc arc) in _shortcuts)
        {
            _arcs.Connect(from, arc);
        }

        return true;
    }

    /// <summary>Compares a node's shortcuts with its arcs, in number and in time.</summary>
    private float CostOf(int node)
    {
        (Vector2 added, Vector2 removed) = (default, default);
        foreach ((_, UpArc arc) in _shortcuts)
        {
            added += SizeOf(arc);
        }

        foreach (UpArc arc in _arcs[node])
        {
            removed += SizeOf(arc);
        }

        return 2 * Vector2.Sum(added / Vector2.Max(removed, Vector2.One));

        static Vector2 SizeOf(UpArc arc) =>
            new Vector2(1, arc.TimeMs) * (arc.Has(UpArc.Both) ? 2 : 1);
    }
}
