namespace Tomada.Routing;

/// <summary>A road or shortcut between a node and a more important one, in 12 bytes.</summary>
/// <param name="To">The other node.</param>
/// <param name="TimeMs">The driving time.</param>
/// <param name="Bits">The directions, and above them <see cref="Via"/>.</param>
internal readonly record struct UpArc(int To, int TimeMs, int Bits)
{
    public const int Out = 1;
    public const int In = 2;
    public const int Both = Out | In;

    /// <summary>Times end here, at about 12 days, so that two of them can be added.</summary>
    public const int TimeMaxMs = (1 << 30) - 1;

    public UpArc(int to, long timeMs, int via, int directions)
        : this(to, (int)Math.Min(timeMs, TimeMaxMs), (via << 2) | directions)
    {
    }

    /// <summary>The node that a shortcut passes; negative for a road.</summary>
    public int Via => Bits >> 2;

    public int Directions => Bits & Both;

    public bool Has(int directions) => (Bits & directions) == directions;

    public static int Opposite(int directions) => directions == Both ? Both : directions ^ Both;
}

/// <summary>
/// A contraction hierarchy of driving times (Geisberger, Sanders, Schultes and Delling, 2008).
/// Every fastest route climbs to more important nodes and then descends, so a search across a
/// country visits only some hundred nodes. It is the same for every car.
/// </summary>
internal sealed record RoadHierarchy(RoadGraph Roads, FlatLists<UpArc> Arcs)
{
    /// <summary>The driver's speed limit for which its routes are the fastest.</summary>
    public const int SpeedKmh = 120;

    /// <summary>Returns the arc from one node to another, which either can hold.</summary>
    public UpArc Between(int from, int to) =>
        Find(from, to, UpArc.Out) ?? Find(to, from, UpArc.In)!.Value;

    /// <summary>Returns the two arcs that a shortcut stands for.</summary>
    public (UpArc First, UpArc Second) Halves(int from, int via, int to) =>
        (Find(via, from, UpArc.In)!.Value, Find(via, to, UpArc.Out)!.Value);

    /// <summary>Returns the edge of an arc that is not a shortcut.</summary>
    public int EdgeOf(int from, int to)
    {
        (int first, int end) = Roads.EdgesOf(from);
        ReadOnlySpan<RoadEdge> edges = Roads.Edges.Items.Span;
        int best = -1;
        for (int edge = first; edge < end; edge++)
        {
            if (edges[edge].To == to
                && (best < 0 || edges[edge].TimeMs(SpeedKmh) < edges[best].TimeMs(SpeedKmh)))
            {
                best = edge;
            }
        }

        return best;
    }

    /// <summary>Returns the edges of an arc in driving order.</summary>
    public IEnumerable<(int From, int Edge)> Unpack(int from, int to)
    {
        Stack<(int From, int Via, int To)> open = new([(from, Between(from, to).Via, to)]);
        while (open.TryPop(out (int From, int Via, int To) arc))
        {
            if (arc.Via < 0)
            {
                yield return (arc.From, EdgeOf(arc.From, arc.To));
                continue;
            }

            (UpArc first, UpArc second) = Halves(arc.From, arc.Via, arc.To);
            open.Push((arc.Via, second.Via, arc.To));
            open.Push((arc.From, first.Via, arc.Via));
        }
    }

    private UpArc? Find(int node, int other, int direction)
    {
        foreach (ref readonly UpArc arc in Arcs[node])
        {
            if (arc.To == other && arc.Has(direction))
            {
                return arc;
            }
        }

        return null;
    }
}
