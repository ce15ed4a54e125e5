namespace Tomada.Routing;

/// <summary>A point of a trip's fastest route.</summary>
/// <param name="At">Its position.</param>
/// <param name="TimeMs">The driving time and stays since the start.</param>
/// <param name="EnergyWh">The energy used since the start.</param>
internal readonly record struct Milestone(GlobePoint At, long TimeMs, double EnergyWh);

/// <summary>The fastest route between two consecutive ends of a trip, without charging.</summary>
internal sealed class Corridor
{
    public const double StepM = 2_000;

    private const int CoarseSteps = 32;

    private double _sinceM;

    /// <param name="ways">The map and the car.</param>
    /// <param name="from">The start.</param>
    /// <param name="to">The end.</param>
    /// <param name="before">The time and energy used before the start.</param>
    public Corridor(AccessWays ways, Spot from, Spot to, Milestone before)
    {
        RoadGraph roads = ways.Roads;
        (Gate[] exits, Gate[] entries) = (ways.Of(from, false), ways.Of(to, true));
        End = before with { At = GlobePoint.Of(from.On(roads)) };
        Milestones.Add(End);
        Gate? last = ways.Direct(from, to);
        List<int> nodes =
            last is null ? new UpwardSearch(roads.Hierarchy).Route(exits, entries) : [];
        if (nodes.Count > 0)
        {
            Drive(roads.At(nodes[0]), exits.First(gate => gate.Node == nodes[0]).Arc);
            last = entries.First(gate => gate.Node == nodes[^1]);
        }

        foreach ((_, int edge) in
            nodes.Zip(nodes.Skip(1), roads.Hierarchy.Unpack).SelectMany(edges => edges))
        {
            Drive(roads.At(roads.Target(edge)), Arc.Of(roads.Row(edge), ways));
        }

        Drive(to.On(roads), last?.Arc ?? default);
        Milestones.Add(End);
    }

    /// <summary>Evenly spaced points, from the start to the end.</summary>
    public List<Milestone> Milestones { get; } = [];

    public Milestone End { get; private set; }

    public double LengthM => Milestones.Count * StepM;

    /// <summary>Returns the least length of any route that passes a position.</summary>
    public double LeastThroughM(GlobePoint at) =>
        at.DistanceM(Milestones[0].At) + at.DistanceM(End.At);

    /// <summary>Returns the index of a milestone that is nearest to within a tenth.</summary>
    public (int Index, double DistanceM) Nearest(GlobePoint at)
    {
        (int index, double leastM) = (0, double.MaxValue);
        foreach (int stride in (ReadOnlySpan<int>)[CoarseSteps, 1])
        {
            for (int i = 0; i < Milestones.Count;)
            {
                double distanceM = at.DistanceM(Milestones[i].At);
                if (distanceM < leastM)
                {
                    (index, leastM) = (i, distanceM);
                }

                // Each milestone is at most one step nearer than the one before.
                i += Math.Max(stride, (int)((distanceM - (0.9 * leastM)) / StepM));
            }
        }

        return (index, leastM);
    }

    private void Drive(GeoPoint target, Arc arc)
    {
        (Milestone from, GlobePoint to) = (End, GlobePoint.Of(target));
        double lengthM = from.At.DistanceM(to);
        for (_sinceM += lengthM; _sinceM >= StepM; _sinceM -= StepM)
        {
            Milestones.Add(At(1 - ((_sinceM - StepM) / lengthM)));
        }

        End = At(1);

        Milestone At(double share) => new(
            from.At.Toward(to, share),
            from.TimeMs + (long)(arc.TimeMs * share),
            from.EnergyWh + (arc.MilliWh * share / 1000));
    }
}
