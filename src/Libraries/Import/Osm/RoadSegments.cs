using Tomada.Routing;

namespace Tomada.Import.Osm;

/// <summary>A stretch between two nodes of the graph, along one way or several alike.</summary>
internal struct RoadSegment
{
    public double LengthM;
    public float RiseM;
    public float FallM;
    public int From;
    public int To;

    /// <summary>The road that it was cut from.</summary>
    public int Road;

    /// <summary>Its range in <see cref="RoadNodes.Points"/> when it was cut.</summary>
    public int FirstPoint;
    public int LastPoint;

    /// <summary>
    /// The outer ends of its first and last part. Stretch n is cut with the ends 2n and 2n + 1.
    /// </summary>
    public int Head;
    public int Tail;

    public byte ForwardKmh;
    public byte BackwardKmh;
    public bool IsThroughOnly;
    private readonly byte _traits;

    public readonly RoadTraits Traits
    {
        get => (RoadTraits)_traits;
        init => _traits = (byte)value;
    }

    public readonly int WholeLengthM =>
        (int)Math.Clamp(Math.Round(LengthM), 1, RoutingLimits.RoadLengthMaxM);

    /// <summary>What it gains and loses from its first node to its other one.</summary>
    public readonly Slope Slope => new(
        (int)Math.Min(Math.Round(RiseM), RoutingLimits.RiseMaxM),
        (int)Math.Min(Math.Round(FallM), RoutingLimits.RiseMaxM));

    /// <summary>The same stretch, seen from its other end.</summary>
    public void Turn()
    {
        (From, To) = (To, From);
        (ForwardKmh, BackwardKmh) = (BackwardKmh, ForwardKmh);
        (RiseM, FallM) = (FallM, RiseM);
        (Head, Tail) = (Tail, Head);
    }
}

/// <summary>
/// Cuts ways into stretches between junctions. Nodes that only bend a road are kept for its shape.
/// Nodes keep the numbers that they have in the data.
/// </summary>
internal sealed class RoadSegments(OsmData data, ImportReport report, RoadSlopes slopes)
{
    private readonly RoadNodes _nodes = data.Nodes;
    private readonly ChunkList<RoadSegment> _all = new();

    public static ChunkList<RoadSegment> Cut(
        OsmData data, ImportReport report, DirectoryInfo? tiles)
    {
        MarkGaps(data.Nodes, report);
        RoadSlopes slopes = new(tiles is null ? null : RoadHeights.Read(tiles, data, report));
        data.Size.Collect();
        RoadSegments segments = new(data, report, slopes);
        for (int road = 0; road < data.Roads.Count; road++)
        {
            segments.Cut(road, segments.UseOf(road), data.NodesOf(road));
        }

        slopes.Report(report);
        return segments._all;
    }

    /// <summary>Replaces each node that interrupts a road by its complement.</summary>
    private static void MarkGaps(RoadNodes nodes, ImportReport report)
    {
        foreach (ref int node in nodes.Points.AsSpan())
        {
            if (!nodes.Is(node, NodeMarks.Found))
            {
                report.Correct(
                    "road split at a node missing from the file", "node", nodes.IdOf(node));
                node = ~node;
            }
            else if (nodes.Is(node, NodeMarks.Closed) && !nodes.Is(node, NodeMarks.DeadEnd))
            {
                report.Correct(
                    "road split at a bollard or a closed gate", "node", nodes.IdOf(node));
                node = ~node;
            }
        }
    }

    private void Cut(int road, in WayUse use, ReadOnlySpan<int> nodes)
    {
        int start = 0;
        double lengthM = 0;
        for (int i = 1; i < nodes.Length; i++)
        {
            if (nodes[i - 1] < 0 || nodes[i] < 0)
            {
                if (i - 1 > start)
                {
                    Add(road, use, nodes, start, i - 1, lengthM);
                }

                (start, lengthM) = (i, 0);
                continue;
            }

            lengthM += Metres(nodes[i - 1], nodes[i]);

            // No site stands beside a ferry, a bridge or a tunnel.
            bool isFar = lengthM >= OsmLimits.NodeSpacingMaxM
                && !use.Traits.HasFlag(RoadTraits.Ferry) && !use.IsOffGround;
            if (_nodes.Is(nodes[i], NodeMarks.Junction) || isFar || i == nodes.Length - 1)
            {
                Add(road, use, nodes, start, i, lengthM);
                (start, lengthM) = (i, 0);
            }
        }
    }

    private void Add(
        int road, in WayUse use, ReadOnlySpan<int> nodes, int start, int end, double lengthM)
    {
        if (nodes[start] == nodes[end])
        {
            // A loop back to the same junction: two halves that meet on its far side.
            if (end - start < 2)
            {
                report.Correct(
                    "segment from a node to itself skipped",
                    "way", data.Roads[road].Id);
                return;
            }

            int middle = (start + end) / 2;
            double firstM = 0;
            for (int i = start + 1; i <= middle; i++)
            {
                firstM += Metres(nodes[i - 1], nodes[i]);
            }

            Add(road, use, nodes, start, middle, firstM);
            Add(road, use, nodes, middle, end, lengthM - firstM);
            return;
        }

        bool isToll = _nodes.Is(nodes[start], NodeMarks.TollBooth)
            || _nodes.Is(nodes[end], NodeMarks.TollBooth);
        RoadSegment stretch = new()
        {
            LengthM = lengthM,
            From = nodes[start],
            To = nodes[end],
            Road = road,
            FirstPoint = data.Roads[road].First + start,
            LastPoint = data.Roads[road].First + end,
            Head = 2 * _all.Count,
            Tail = (2 * _all.Count) + 1,
            ForwardKmh = (byte)use.ForwardKmh,
            BackwardKmh = (byte)use.BackwardKmh,
            IsThroughOnly = use.IsThroughOnly,
            Traits = use.Traits | (isToll ? RoadTraits.Toll : RoadTraits.None),
        };
        slopes.Set(ref stretch, use.Incline, nodes[start..(end + 1)]);
        _all.Add(stretch);
    }

    /// <summary>Gives a ferry the speed that follows from its duration.</summary>
    private WayUse UseOf(int road)
    {
        WayUse use = data.UseOf(road);
        if (use.FerryTime is not { } time)
        {
            return use;
        }

        int[] nodes = [.. data.NodesOf(road).Select(node => node < 0 ? ~node : node)];
        double lengthM = nodes.Zip(nodes.Skip(1), (from, to) =>
            _nodes.Is(from, NodeMarks.Found) && _nodes.Is(to, NodeMarks.Found)
                ? Metres(from, to)
                : 0).Sum();
        int kmh = (int)Math.Clamp(
            Math.Round(lengthM / 1000 / time.TotalHours),
            RoutingLimits.SpeedMinKmh,
            RoutingLimits.SpeedMaxKmh);
        return use with
        {
            ForwardKmh = Math.Min(use.ForwardKmh, 1) * kmh,
            BackwardKmh = Math.Min(use.BackwardKmh, 1) * kmh,
        };
    }

    private double Metres(int from, int to) => _nodes.At(from).DistanceM(_nodes.At(to));
}
