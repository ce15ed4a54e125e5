namespace Tomada.Routing;

/// <summary>
/// Chooses the locations that one trip is planned with. The search grows with the square of their
/// number, and a trip needs only the best few of each stretch. Locations that are taken or broken
/// rank last, so any other can be chosen instead.
/// </summary>
internal sealed class Candidates
{
    private const int PerSection = 4;
    private const int PerEnd = 4;

    /// <summary>Free locations that are compared for each one that is chosen.</summary>
    private const int ComparedPerChoice = 16;

    /// <summary>The time that each meter between the route and a stop adds, there and back.
    /// </summary>
    private const double DetourMsPerM = 150;

    private readonly PlacedSite[] _sites;
    private readonly List<Corridor> _corridors = [];
    private readonly StopEstimate _estimate;
    private readonly bool _countsPrice;
    private readonly double _rangeM;
    private readonly SortedSet<int> _chosen = [];
    private readonly HashSet<int> _cached;
    private readonly PlanBudget _budget;
    private int _round;
    private int _estimates;
    private bool _foundUsable;

    /// <param name="ways">The map and the car.</param>
    /// <param name="sites">All locations.</param>
    /// <param name="cached">The stops between which this journey's drives are known.</param>
    /// <param name="query">The trip.</param>
    /// <param name="view">Calendars and prices.</param>
    /// <param name="budget">The request's budget.</param>
    public Candidates(
        AccessWays ways, PlacedSite[] sites, IReadOnlySet<Spot> cached, TripQuery query,
        PlannerView view, PlanBudget budget)
    {
        (_sites, _budget) = (sites, budget);
        _cached = cached.Count is 0 or > RoutingLimits.CandidatesKeptMax
            ? []
            : [.. Enumerable.Range(0, sites.Length).Where(i => cached.Contains(sites[i].Spot))];
        _estimate = new StopEstimate(query, ways.Car, view, budget);
        _countsPrice = query.Objective == Objective.Cheapest || query.PriceMax is not null;
        _rangeM = Math.Min(
            ways.Car.BatteryWh / ways.Car.EnergyWh(1, 90), RoutingLimits.CandidateRangeMaxM);
        Spot[] ends = Spot.EndsOf(ways.Roads, query);
        Milestone before = default;
        for (int i = 1; i < ends.Length; i++)
        {
            _corridors.Add(new Corridor(ways, ends[i - 1], ends[i], before));
            TimeSpan stay = query.Vias.ElementAtOrDefault(i - 1)?.Stay ?? default;
            before = _corridors[^1].End;
            before = before with { TimeMs = before.TimeMs + (long)stay.TotalMilliseconds };
        }
    }

    public bool CanWiden =>
        _round < RoutingLimits.CandidateRoundsMax && _chosen.Count < _sites.Length;

    /// <summary>Whether locations were examined, and the trip can use none of them.</summary>
    public bool AreUnusable => _estimates > 0 && !_foundUsable;

    /// <summary>Adds the next best locations, from a wider area. Returns all so far.</summary>
    public PlacedSite[] Widen()
    {
        if (_sites.Length <= RoutingLimits.CandidatesAlongMax)
        {
            _chosen.UnionWith(Enumerable.Range(0, _sites.Length));
            return _sites;
        }

        double totalM = _corridors.Sum(each => each.LengthM);
        foreach (Corridor corridor in _corridors.TakeWhile(_ => _round == 0 || !_budget.IsSpent))
        {
            double share = corridor.LengthM / totalM;
            int along = (int)Math.Ceiling(RoutingLimits.CandidatesAlongMax * share);
            int around =
                (int)Math.Ceiling(RoutingLimits.CandidatesAroundMax * share * Math.Pow(3, _round));
            List<Nearby> near = Near(corridor);
            if (near.Count <= along + around)
            {
                _chosen.UnionWith(near.Select(each => each.Site));
                continue;
            }

            ChooseAtEnds(corridor, near);
            ChooseAlong(corridor, near, along);
            ChooseAround(corridor, near, around);
        }

        _chosen.UnionWith(_cached);
        _round++;
        return [.. _chosen.Select(site => _sites[site])];
    }

    /// <summary>Returns the unchosen locations in this round's ellipse around the ends.</summary>
    private List<Nearby> Near(Corridor corridor)
    {
        double longestM = _round switch
        {
            0 => corridor.LengthM + (_rangeM / 3),
            1 => (1.5 * corridor.LengthM) + _rangeM,
            _ => RoutingLimits.StopsMax * _rangeM,
        };
        List<Nearby> near = [];
        foreach ((int number, PlacedSite site) in _sites.Index())
        {
            if (corridor.LeastThroughM(site.At) <= longestM && !_chosen.Contains(number))
            {
                (int milestone, double offM) = corridor.Nearest(site.At);
                near.Add(new Nearby(number, milestone, offM, _estimate.LeastMs(site)));
            }
        }

        _budget.Spend((3L * _sites.Length) + ((long)PlanBudget.SiteSteps * near.Count));
        return near;
    }

    /// <summary>Adds the nearest locations, which a nearly empty car needs, however slow.</summary>
    private void ChooseAtEnds(Corridor corridor, List<Nearby> near)
    {
        foreach (GlobePoint end in (GlobePoint[])[corridor.Milestones[0].At, corridor.End.At])
        {
            Nearby[] around = [.. near
                .Select(each => each with { OffM = _sites[each.Site].At.DistanceM(end) })
                .Where(each => each.OffM < _rangeM)];
            Choose(corridor, around, PerEnd, 100 * DetourMsPerM);

            // A location that is taken for a typical stop can be free for a short one.
            _chosen.UnionWith(around.OrderBy(each => each.OffM)
                .Where(each => StopEstimate.IsUsable(CostMs(corridor, each, countsPrice: false)))
                .Take(PerEnd).Select(each => each.Site));
        }
    }

    private void ChooseAlong(Corridor corridor, List<Nearby> near, int count)
    {
        int sections = Math.Max(1, count / PerSection);
        Nearby[] cached = [.. near.Where(each => _cached.Contains(each.Site))];
        foreach (IGrouping<int, Nearby> section in
            near.GroupBy(each => each.Milestone * sections / corridor.Milestones.Count))
        {
            // A cached location a little before or after the section serves as well.
            double middleM = (section.Key + 0.5) * corridor.LengthM / sections;
            double reachM = (corridor.LengthM / sections / 2) + (_rangeM / 16);
            Nearby[] rivals = [.. cached.Where(
                each => Math.Abs((each.Milestone * Corridor.StepM) - middleM) <= reachM)];
            Choose(corridor, section, PerSection - 1, DetourMsPerM, _countsPrice, rivals);

            // One at the road itself, since a straight line can hide a river or a mountain.
            Choose(corridor, section, 1, 4 * DetourMsPerM, rivals: rivals);
        }
    }

    /// <summary>Adds locations off the route, which can make another route better.</summary>
    private void ChooseAround(Corridor corridor, List<Nearby> near, int count)
    {
        double sideM = _rangeM / 8;
        while (near.DistinctBy(CellOf).Skip(count).Any())
        {
            sideM *= 1.25;
        }

        foreach (IEnumerable<Nearby> cell in near.GroupBy(CellOf))
        {
            // A cached location stands for its cell, even at a time when it is taken.
            if (!cell.Any(each => _cached.Contains(each.Site)
                && StopEstimate.IsUsable(CostMs(corridor, each, countsPrice: false))))
            {
                Choose(corridor, cell, 1, DetourMsPerM / 30, _countsPrice);
            }
        }

        (int, int, int) CellOf(Nearby each)
        {
            (double x, double y, double z) = _sites[each.Site].At;
            return ((int)(x / sideM), (int)(y / sideM), (int)(z / sideM));
        }
    }

    /// <summary>Chooses the best of a group, and reads only the calendars that matter.</summary>
    private void Choose(
        Corridor corridor, IEnumerable<Nearby> group, int count, double msPerM,
        bool countsPrice = false, IEnumerable<Nearby>? rivals = null)
    {
        PriorityQueue<Nearby, double> open =
            new(group.Select(each => (each, each.LeastMs + (each.OffM * msPerM))));
        SortedSet<(double CostMs, int Site)> best = [];
        int toCompare = count * ComparedPerChoice;

        // One new location needs a new table of drives, so it must be clearly better.
        double worthMs = double.MaxValue;
        foreach (Nearby rival in (rivals ?? group).Where(each => _cached.Contains(each.Site))
            .OrderBy(each => each.LeastMs + (each.OffM * msPerM))
            .TakeWhile(each => each.LeastMs + (each.OffM * msPerM) < worthMs))
        {
            worthMs = Math.Min(
                worthMs, CostMs(corridor, rival, countsPrice) + (rival.OffM * msPerM));
        }

        worthMs -= RoutingLimits.NewCandidateSavingMin.TotalMilliseconds;
        while (toCompare > 0 && open.TryDequeue(out Nearby next, out double leastMs))
        {
            if (worthMs <= leastMs || (best.Count == count && best.Max.CostMs <= leastMs))
            {
                break;
            }

            if (_chosen.Contains(next.Site))
            {
                continue;
            }

            double costMs = CostMs(corridor, next, countsPrice);
            bool isHurried = _estimates > RoutingLimits.CandidateEstimatesMax || _budget.IsSpent;
            toCompare -= isHurried || StopEstimate.IsFree(costMs) ? 1 : 0;
            best.Add((costMs + (next.OffM * msPerM), next.Site));
            if (best.Count > count)
            {
                best.Remove(best.Max);
            }
        }

        _chosen.UnionWith(best.Where(each => each.CostMs < worthMs).Select(each => each.Site));
    }

    private double CostMs(Corridor corridor, Nearby at, bool countsPrice)
    {
        _estimates++;
        double costMs = _estimate.CostMs(
            _sites[at.Site], corridor.Milestones[at.Milestone], countsPrice, 1 << _round);
        _foundUsable |= StopEstimate.IsUsable(costMs);
        return costMs;
    }

    private readonly record struct Nearby(int Site, int Milestone, double OffM, double LeastMs);
}
