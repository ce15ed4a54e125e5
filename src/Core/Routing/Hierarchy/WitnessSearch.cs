namespace Tomada.Routing;

/// <summary>
/// Finds the shortcuts that must replace a node: one for each pair of its neighbors that has no
/// equally fast way around it. A search that gives up early only adds a needless shortcut.
/// </summary>
internal sealed class WitnessSearch(ArcPool arcs, int nodes)
{
    private const int SettledPerArc = 8;

    /// <summary>Each node's time plus 1, and the time to beat there. 0 stands for none.</summary>
    private readonly (int Known, int Wanted)[] _times = new (int, int)[nodes];
    private readonly List<int> _touched = [];
    private readonly PriorityQueue<int, int> _open = new();

    public void FindShortcuts(int node, List<(int From, UpArc Arc)> found)
    {
        found.Clear();
        ReadOnlySpan<UpArc> around = arcs[node];

        // Where all roads are two-way, one search serves both directions of a pair.
        int directions = UpArc.Both;
        foreach (UpArc arc in around)
        {
            directions = arc.Has(UpArc.Both) ? directions : UpArc.Out;
        }

        for (int i = 0; i < around.Length; i++)
        {
            UpArc source = around[i];
            if (!source.Has(UpArc.In))
            {
                continue;
            }

            ReadOnlySpan<UpArc> targets = directions == UpArc.Both ? around[(i + 1)..] : around;
            Search(node, source, targets, directions, SettledPerArc * around.Length);
            foreach (UpArc target in targets)
            {
                if (target.Has(UpArc.Out) && _times[target.To].Wanted > 0)
                {
                    _times[target.To].Wanted = 0;
                    int timeMs = source.TimeMs + target.TimeMs;
                    found.Add((source.To, new UpArc(target.To, timeMs, node, directions)));
                }
            }
        }
    }

    /// <summary>Leaves a time to beat at each target that has no other way.</summary>
    private void Search(
        int node, UpArc source, ReadOnlySpan<UpArc> targets, int directions, int settledMax)
    {
        (int Known, int Wanted)[] times = _times;
        foreach (UpArc target in targets)
        {
            if (target.Has(UpArc.Out) && target.To != source.To)
            {
                times[target.To].Wanted =
                    Math.Min(1 + source.TimeMs + target.TimeMs, UpArc.TimeMaxMs);
            }
        }

        int bound = BoundOf(targets);
        times[node].Known = times[source.To].Known = 1;
        _open.Enqueue(source.To, 1);
        while (settledMax > 0 && _open.TryDequeue(out int at, out int time) && time < bound)
        {
            if (time > times[at].Known)
            {
                continue;
            }

            settledMax--;
            foreach (ref readonly UpArc arc in arcs[at])
            {
                int there = time + arc.TimeMs;
                if (there > bound || !arc.Has(directions))
                {
                    continue;
                }

                ref (int Known, int Wanted) next = ref times[arc.To];
                if (next.Known == 0 || there < next.Known)
                {
                    next.Known = there;
                    _touched.Add(arc.To);
                    _open.Enqueue(arc.To, there);
                    if (there <= next.Wanted)
                    {
                        next.Wanted = 0;
                        bound = BoundOf(targets);
                    }
                }
            }
        }

        times[node].Known = times[source.To].Known = 0;
        Reset();
    }

    private int BoundOf(ReadOnlySpan<UpArc> targets)
    {
        int bound = 0;
        foreach (UpArc target in targets)
        {
            bound = Math.Max(bound, _times[target.To].Wanted);
        }

        return bound;
    }

    private void Reset()
    {
        foreach (int touched in _touched)
        {
            _times[touched].Known = 0;
        }

        _touched.Clear();
        _open.Clear();
    }
}
