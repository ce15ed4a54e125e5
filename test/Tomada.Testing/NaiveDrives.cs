using Tomada.Routing;
using Check = Xunit.Assert;

namespace Tomada.Testing;

/// <summary>
/// The drives between nodes by a search that leaves nothing out: Dijkstra over all roads, without
/// any bound, with time and energy as they are.
/// </summary>
internal static class NaiveDrives
{
    /// <summary>Compares what a leg table and its searches find with the naive drives.</summary>
    /// <param name="roads">The roads.</param>
    /// <param name="car">The car.</param>
    /// <param name="stops">The nodes that have sites, ascending.</param>
    /// <param name="others">Other nodes to drive from and to.</param>
    public static void Compare(RoadGraph roads, VehicleModel car, int[] stops, int[] others)
    {
        Spot[] spots = [.. stops.Select(node => new Spot(node))];
        LegTable legs = new LegCache(roads).ForMap(new AccessWays(roads, car, 120), spots);
        LegSearch search = legs.NewSearch();
        for (int stop = 0; stop < stops.Length; stop++)
        {
            Check.Equal(Expected(roads, car, stops[stop], stops), Found([.. legs.From(stop)]));
        }

        for (int i = 0; i < others.Length; i++)
        {
            (int node, int also) = (others[i], others[(i + 1) % others.Length]);
            List<Leg> found = search.Between(node, car.BatteryWh, isBackward: false, also);
            Check.Equal(Expected(roads, car, node, [.. stops, also]), Found(found));
            foreach (Leg leg in found)
            {
                int to = leg.Stop < stops.Length ? stops[leg.Stop] : also;
                RoutePath path = search.PathOf(node, to, leg.By, car.BatteryWh);
                AssertUnbroken(path, roads.Places[node].Id, roads.Places[to].Id);
                Check.Equal(leg.TimeMs, path.Duration.TotalMilliseconds);
                Check.Equal(leg.EnergyWh, path.EnergyWh(car));
            }

            foreach (Leg leg in search.Between(node, car.BatteryWh / 2, isBackward: true))
            {
                Check.Contains(
                    (0, leg.TimeMs, leg.EnergyWh),
                    Expected(roads, car, stops[leg.Stop], [node]));
                Check.InRange(leg.EnergyWh, 0, car.BatteryWh / 2);
            }
        }
    }

    private static void AssertUnbroken(RoutePath path, PlaceId from, PlaceId to)
    {
        Check.Equal((from, to), (path.From, path.To));
        PlaceId at = from;
        foreach (RouteEdge edge in path.Edges)
        {
            Check.Equal(at, edge.From);
            at = edge.To;
        }

        Check.Equal(to, at);
    }

    private static (int Stop, int TimeMs, int EnergyWh)[] Found(IReadOnlyCollection<Leg> legs) =>
        [.. legs.Select(leg => (leg.Stop, leg.TimeMs, leg.EnergyWh)).Order()];

    /// <summary>
    /// The fastest way to each node where the battery is enough for it, and the most frugal one
    /// where it takes less.
    /// </summary>
    private static (int Stop, int TimeMs, int EnergyWh)[] Expected(
        RoadGraph roads, VehicleModel car, int from, int[] to)
    {
        (long TimeMs, long MilliWh)?[] fastest = Search(roads, car, from, byTime: true);
        (long TimeMs, long MilliWh)?[] frugal = Search(roads, car, from, byTime: false);
        List<(int, int, int)> legs = [];
        for (int stop = 0; stop < to.Length; stop++)
        {
            int leastWh = int.MaxValue;
            foreach ((long timeMs, long milliWh) in
                new[] { fastest[to[stop]], frugal[to[stop]] }.OfType<(long, long)>())
            {
                int energyWh = (int)((milliWh + 999) / 1_000);
                if (to[stop] != from && milliWh <= car.BatteryWh * 1_000L && energyWh < leastWh
                    && timeMs <= RoutingLimits.DriveMax.TotalMilliseconds)
                {
                    legs.Add((stop, (int)timeMs, energyWh));
                    leastWh = energyWh;
                }
            }
        }

        return [.. legs.Order()];
    }

    private static (long TimeMs, long MilliWh)?[] Search(
        RoadGraph roads, VehicleModel car, int from, bool byTime)
    {
        (long TimeMs, long MilliWh)?[] known = new (long, long)?[roads.NodeCount];
        PriorityQueue<int, (long, long)> open = new([(from, (0, 0))]);
        known[from] = (0, 0);
        while (open.TryDequeue(out int node, out (long, long) key))
        {
            (long timeMs, long milliWh) = known[node]!.Value;
            (int first, int end) = key == Key(timeMs, milliWh) ? roads.EdgesOf(node) : (0, 0);
            for (int edge = first; edge < end; edge++)
            {
                int speedKmh = Math.Min(roads.Row(edge).SpeedKmh, 120);
                long wayMs = timeMs + RouteEdge.DrivingMs(roads.LengthM(edge), speedKmh);
                long wayMilliWh = milliWh + RouteEdge.DrivingMilliWh(
                    car,
                    roads.LengthM(edge),
                    speedKmh,
                    Math.Min(roads.Row(edge).LimitKmh, 120),
                    roads.Traits(edge),
                    roads.Row(edge).Slope);
                int target = roads.Target(edge);
                if (known[target] is not var (thereMs, thereMilliWh)
                    || Key(wayMs, wayMilliWh).CompareTo(Key(thereMs, thereMilliWh)) < 0)
                {
                    known[target] = (wayMs, wayMilliWh);
                    open.Enqueue(target, Key(wayMs, wayMilliWh));
                }
            }
        }

        return known;

        (long, long) Key(long timeMs, long milliWh) =>
            byTime ? (timeMs, milliWh) : (milliWh, timeMs);
    }
}
