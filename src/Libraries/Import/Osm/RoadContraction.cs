using Tomada.Routing;

namespace Tomada.Import.Osm;

/// <summary>
/// Joins two stretches that meet at a node of nothing else and are driven alike, so that only
/// junctions and changes of speed, sign or direction are nodes of the graph.
/// </summary>
internal sealed class RoadContraction
{
    private const int NoEnd = -1;
    private const int ManyEnds = -2;

    private readonly OsmData _data;
    private readonly ChunkList<RoadSegment> _segments;

    /// <summary>For each stretch the one that it is a part of now; itself when it stays.</summary>
    private readonly int[] _kept;

    /// <summary>For each end of a stretch as it was cut, the end that it touches.</summary>
    private readonly int[] _touching;

    public RoadContraction(OsmData data, ChunkList<RoadSegment> segments, TurnRules turns)
    {
        (_data, _segments) = (data, segments);
        _kept = [.. Enumerable.Range(0, segments.Count)];
        _touching = [.. Enumerable.Repeat(NoEnd, 2 * segments.Count)];
        int[] firstEnds = [.. Enumerable.Repeat(NoEnd, data.Nodes.Count)];
        for (int i = 0; i < segments.Count; i++)
        {
            Note(ref firstEnds[segments[i].From], segments[i].Head);
            Note(ref firstEnds[segments[i].To], segments[i].Tail);
        }

        for (int node = 0; node < firstEnds.Length; node++)
        {
            if (firstEnds[node] is >= 0 and int end && _touching[end] >= 0
                && !turns.IsJunction(node))
            {
                TryJoin(node, Find(end / 2), Find(_touching[end] / 2));
            }
        }
    }

    public bool IsKept(int segment) => _kept[segment] == segment;

    /// <summary>The stretch that this one is a part of now.</summary>
    public int Find(int segment)
    {
        while (_kept[segment] != segment)
        {
            segment = _kept[segment] = _kept[_kept[segment]];
        }

        return segment;
    }

    /// <summary>Replaces the list's items by all points of a kept stretch.</summary>
    public void Trace(in RoadSegment segment, List<GeoPoint> line)
    {
        RoadNodes nodes = _data.Nodes;
        line.Clear();
        line.Add(nodes.At(segment.From));
        for (int end = segment.Head; ; end = _touching[end ^ 1])
        {
            ref RoadSegment part = ref _segments[end / 2];
            for (int step = 1; step <= part.LastPoint - part.FirstPoint; step++)
            {
                int point = end % 2 == 0 ? part.FirstPoint + step : part.LastPoint - step;
                line.Add(nodes.At(nodes.Points[point]));
            }

            if ((end ^ 1) == segment.Tail)
            {
                return;
            }
        }
    }

    private void Note(ref int first, int end)
    {
        if (first >= 0 && _touching[first] == NoEnd)
        {
            (_touching[first], _touching[end]) = (end, first);
        }
        else
        {
            first = first == NoEnd ? end : ManyEnds;
        }
    }

    private void TryJoin(int node, int kept, int joined)
    {
        ref RoadSegment one = ref _segments[kept];
        ref RoadSegment other = ref _segments[joined];
        if (one.To != node)
        {
            one.Turn();
        }

        if (other.From != node)
        {
            other.Turn();
        }

        if (!AreAlike(one, other) || one.From == other.To
            || one.LengthM + other.LengthM > OsmLimits.NodeSpacingMaxM)
        {
            return;
        }

        (one.To, one.Tail) = (other.To, other.Tail);
        one.LengthM += other.LengthM;
        one.RiseM += other.RiseM;
        one.FallM += other.FallM;
        _kept[joined] = kept;
    }

    private bool AreAlike(in RoadSegment one, in RoadSegment other) =>
        one.ForwardKmh == other.ForwardKmh && one.BackwardKmh == other.BackwardKmh
        && one.Traits == other.Traits && one.IsThroughOnly == other.IsThroughOnly
        && _data.Roads[one.Road].Name == _data.Roads[other.Road].Name;
}
