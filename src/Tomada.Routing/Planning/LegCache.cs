namespace Tomada.Routing;

/// <summary>
/// Runs so many parts of a work, from 0, in any order and perhaps at the same time; returns when
/// all are done. No part writes what another reads, so the outcome is the same.
/// </summary>
public delegate void RunParts(int parts, Action<int> run);

/// <summary>
/// Makes the tables of drives, and keeps the last ones by the car's battery, consumption and speed.
/// A small map's table serves every trip. On a large map, a table serves one journey.
/// </summary>
/// <param name="roads">The roads of all tables.</param>
/// <param name="runParts">Runs the parts of a small map's table; default: one after the other.
/// </param>
public sealed class LegCache(RoadGraph roads, RunParts? runParts = null)
{
    private readonly List<Entry> _tables = [];

    public RoadGraph Roads => roads;

    /// <summary>How many tables were made and kept so far.</summary>
    public int Made { get; private set; }

    /// <summary>Whether to plan as on a country's map, whatever the size.</summary>
    public bool TreatsAsLarge { get; init; }

    /// <summary>
    /// Runs a short access to the cache under a lock. The default allows one caller at a time.
    /// </summary>
    public Action<Action> RunAlone { get; init; } = run => run();

    /// <summary>Called for each table that is needed, with whether it was cached.</summary>
    public Action<bool>? OnLookup { get; init; }

    /// <summary>Returns whether one table can hold the drives between all locations.</summary>
    internal bool IsSmall(int stops) => !TreatsAsLarge
        && roads.NodeCount <= RoutingLimits.SmallMapNodesMax
        && stops <= RoutingLimits.SmallMapSitesMax;

    /// <summary>
    /// Estimates the work for a small map's table. A search from each stop covers the part of the
    /// map that is in the car's range, which is judged from a few of the stops.
    /// </summary>
    internal static long StepsOfMap(AccessWays ways, Spot[] stops)
    {
        const int Samples = 8;
        double rangeM = ways.Car.BatteryWh / ways.Car.EnergyWh(1, 90);
        GlobePoint[] at = [.. stops.Select(stop => GlobePoint.Of(stop.On(ways.Roads)))];
        double inRange = at.Where((_, index) => index % ((at.Length / Samples) + 1) == 0)
            .Select(from => at.Count(to => from.DistanceM(to) <= rangeM))
            .DefaultIfEmpty().Average();
        return (long)(ways.Roads.NodeCount
            * (PlanBudget.NodeSteps + (PlanBudget.DriveSteps * inRange)));
    }

    /// <summary>Returns a car's table for a small map.</summary>
    internal LegTable ForMap(AccessWays ways, Spot[] stops)
    {
        Key key = new(ways, stops, isTrip: false);
        Entry? found = Find(key);
        OnLookup?.Invoke(found is not null);
        return found?.Legs
            ?? Keep(new(key, [], new LegTable(new(ways, stops), stops, runParts ?? InTurn)));
    }

    /// <summary>Returns the stops of a journey's cached table, if it has one.</summary>
    internal HashSet<Spot> StopsOf(AccessWays ways, Spot[] ends) =>
        Find(new(ways, ends, isTrip: true))?.Stops ?? [];

    /// <summary>Estimates the work for a table, which is none if it is cached.</summary>
    /// <param name="ways">The map and the car.</param>
    /// <param name="ends">The journey's ends; null for a whole small map.</param>
    /// <param name="stops">The stops.</param>
    internal long StepsOf(AccessWays ways, Spot[]? ends, Spot[] stops)
    {
        if (ends is null)
        {
            return Find(new(ways, stops, isTrip: false)) is null ? StepsOfMap(ways, stops) : 0;
        }

        return StopsOf(ways, ends).IsSupersetOf(stops)
            ? 0
            : (long)stops.Length * (PlanBudget.StopSteps + (PlanBudget.PairSteps * stops.Length));
    }

    /// <summary>Returns a journey's table, with these stops or more. It takes one core.</summary>
    internal LegTable ForTrip(AccessWays ways, Spot[] ends, Spot[] stops)
    {
        Key key = new(ways, ends, isTrip: true);
        LegTable? found = Find(key) is { } entry && entry.Stops.IsSupersetOf(stops)
            ? entry.Legs
            : null;
        OnLookup?.Invoke(found is not null);
        return found ?? Keep(new(key, [.. stops], Build(ways, ends, stops)));
    }

    /// <summary>Returns a new table between some spots of a large map, without keeping it.
    /// </summary>
    internal LegTable Build(AccessWays ways, Spot[] ends, Spot[] stops)
    {
        bool isPart = TreatsAsLarge || roads.NodeCount > RoutingLimits.AllRoadsNodesMax;
        DriveArcs arcs = new(ways, stops, isPart ? new TripRoads(ways, ends, stops) : null);
        return new LegTable(arcs, stops, InTurn);
    }

    private Entry? Find(Key key)
    {
        Entry? found = null;
        RunAlone(() =>
        {
            if (_tables.FindLastIndex(each => each.Key.Is(key)) is >= 0 and int at)
            {
                found = _tables[at];
                _tables.RemoveAt(at);
                _tables.Add(found);
            }
        });
        return found;
    }

    private LegTable Keep(Entry entry)
    {
        RunAlone(() =>
        {
            _tables.RemoveAll(each => each.Key.Is(entry.Key));
            _tables.Add(entry);
            Made++;
            while (_tables.Count > 1 && IsOverfull())
            {
                _tables.RemoveAt(0);
            }
        });
        return entry.Legs;
    }

    private bool IsOverfull() => _tables.Count > RoutingLimits.LegTablesMax
        || _tables.Sum(each => each.Legs.Bytes) > RoutingLimits.LegTableBytesMax;

    private static void InTurn(int parts, Action<int> run)
    {
        for (int part = 0; part < parts; part++)
        {
            run(part);
        }
    }

    /// <summary>A car, with the ends of its journey or with all stops of a small map.</summary>
    private sealed class Key(AccessWays ways, Spot[] spots, bool isTrip)
    {
        private readonly (Consumption, int, int, bool) _kind =
            (ways.Car.Consumption, ways.Car.BatteryWh, ways.SpeedMaxKmh, isTrip);

        private readonly Spot[] _spots = spots;

        public bool Is(Key other) =>
            _kind == other._kind && (_spots == other._spots || _spots.SequenceEqual(other._spots));
    }

    private sealed record Entry(Key Key, HashSet<Spot> Stops, LegTable Legs);
}
