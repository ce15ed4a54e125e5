using System.Runtime.InteropServices;

namespace Tomada.Routing;

/// <summary>A node that an upward search has reached.</summary>
/// <param name="Number">The search's own number for the node.</param>
/// <param name="TimeMs">The time between it and the spot.</param>
/// <param name="Before">The index of the previous step; -1 at a gate.</param>
internal readonly record struct UpStep(int Number, int TimeMs, int Before);

/// <summary>
/// Searches from spots toward the top of a hierarchy. It numbers the nodes that it meets, so its
/// memory does not grow with the map. One caller at a time.
/// </summary>
internal sealed class UpwardSearch(RoadHierarchy hierarchy)
{
    private const int Unreached = UpArc.TimeMaxMs + 1;

    private readonly Dictionary<int, int> _numbers = [];
    private readonly List<(int Node, UpArc[]? Arcs)> _nodes = [];
    private readonly List<int> _times = [];
    private readonly List<int> _touched = [];
    private readonly List<UpStep> _steps = [];
    private readonly PriorityQueue<(int Number, int Before), int> _open = new();

    /// <summary>All numbers so far are below this.</summary>
    public int Count => _nodes.Count;

    public int NodeOf(in UpStep step) => _nodes[step.Number].Node;

    /// <summary>Returns the nodes at which a fastest route can reach its top.</summary>
    public UpStep[] Run(Gate[] gates, bool isBackward)
    {
        int direction = isBackward ? UpArc.In : UpArc.Out;
        _steps.Clear();
        foreach (Gate gate in gates)
        {
            Offer(NumberOf(gate.Node), (int)Math.Min(gate.Arc.TimeMs, UpArc.TimeMaxMs), -1);
        }

        while (_open.TryDequeue(out (int Number, int Before) next, out int timeMs))
        {
            if (timeMs > _times[next.Number])
            {
                continue;
            }

            UpArc[] arcs = ArcsOf(next.Number);
            if (IsBeatenFromAbove(arcs, timeMs, UpArc.Opposite(direction)))
            {
                continue;
            }

            foreach (UpArc arc in arcs)
            {
                if (arc.Has(direction))
                {
                    Offer(arc.To, Math.Min(timeMs + arc.TimeMs, UpArc.TimeMaxMs), _steps.Count);
                }
            }

            _steps.Add(new UpStep(next.Number, timeMs, next.Before));
        }

        _touched.ForEach(number => _times[number] = Unreached);
        _touched.Clear();
        return [.. _steps];
    }

    /// <summary>Returns the nodes of the fastest route's arcs; none without a route.</summary>
    public List<int> Route(Gate[] from, Gate[] to)
    {
        (UpStep[] up, UpStep[] down) = (Run(from, isBackward: false), Run(to, isBackward: true));
        (_, int top, int first) = up.Index().Join(
            down.Index(), one => one.Item.Number, other => other.Item.Number,
            (one, other) => (one.Item.TimeMs + other.Item.TimeMs, one.Index, other.Item.Before))
            .DefaultIfEmpty((0, -1, -1)).Min();
        return [.. Descend(up, top).Reverse(), .. Descend(down, first)];
    }

    private IEnumerable<int> Descend(UpStep[] steps, int step)
    {
        for (; step >= 0; step = steps[step].Before)
        {
            yield return NodeOf(steps[step]);
        }
    }

    /// <summary>Returns whether a node is reached sooner from a more important one.</summary>
    private bool IsBeatenFromAbove(UpArc[] arcs, int timeMs, int direction)
    {
        ReadOnlySpan<int> times = CollectionsMarshal.AsSpan(_times);
        foreach (UpArc arc in arcs)
        {
            if (times[arc.To] + arc.TimeMs < timeMs && arc.Has(direction))
            {
                return true;
            }
        }

        return false;
    }

    private void Offer(int number, int timeMs, int before)
    {
        if (timeMs < _times[number])
        {
            _times[number] = timeMs;
            _touched.Add(number);
            _open.Enqueue((number, before), timeMs);
        }
    }

    private UpArc[] ArcsOf(int number)
    {
        (int node, UpArc[]? arcs) = _nodes[number];
        if (arcs is null)
        {
            arcs = hierarchy.Arcs[node].ToArray();
            foreach (ref UpArc arc in arcs.AsSpan())
            {
                arc = arc with { To = NumberOf(arc.To) };
            }

            _nodes[number] = (node, arcs);
        }

        return arcs;
    }

    private int NumberOf(int node)
    {
        ref int number =
            ref CollectionsMarshal.GetValueRefOrAddDefault(_numbers, node, out bool isKnown);
        if (!isKnown)
        {
            number = _nodes.Count;
            _nodes.Add((node, null));
            _times.Add(Unreached);
        }

        return number;
    }
}
