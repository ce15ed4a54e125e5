namespace Tomada.Routing;

/// <summary>
/// Makes the table of drives for one journey of one car, and keeps the latest tables.
/// </summary>
/// <param name="roads">The roads of all tables.</param>
public sealed class LegCache(RoadGraph roads)
{
    private readonly List<Entry> _tables = [];

    public RoadGraph Roads => roads;

    /// <summary>How many tables were made and kept so far.</summary>
    public int Made { get; private set; }

    /// <summary>
    /// Runs a short access to the cache under a lock. The default allows one caller at a time.
    /// </summary>
    public Action<Action> RunAlone { get; init; } = run => run();

    /// <summary>Called for each table that is needed, with whether it was cached.</summary>
    public Action<bool>? OnLookup { get; init; }

    /// <summary>Returns the stops of a journey's cached table, if it has one.</summary>
    internal HashSet<Spot> StopsOf(AccessWays ways, Spot[] ends) =>
        Find(new(ways, ends))?.Stops ?? [];

    /// <summary>Estimates the work for a table, which is none if it is cached.</summary>
    internal long StepsOf(AccessWays ways, Spot[] ends, Spot[] stops) =>
        StopsOf(ways, ends).IsSupersetOf(stops)
            ? 0
            : (long)stops.Length * (PlanBudget.StopSteps + (PlanBudget.PairSteps * stops.Length));

    /// <summary>Returns a journey's table, with these stops or more.</summary>
    internal LegTable ForTrip(AccessWays ways, Spot[] ends, Spot[] stops)
    {
        Key key = new(ways, ends);
        LegTable? found = Find(key) is { } entry && entry.Stops.IsSupersetOf(stops)
            ? entry.Legs
            : null;
        OnLookup?.Invoke(found is not null);
        return found ?? Keep(new(key, [.. stops], Build(ways, ends, stops)));
    }

    /// <summary>Returns a new table, without keeping it.</summary>
    internal static LegTable Build(AccessWays ways, Spot[] ends, Spot[] stops) =>
        new(new DriveArcs(ways, stops, new TripRoads(ways, ends, stops)), stops);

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

    /// <summary>A car, with the ends of its journey.</summary>
    private sealed class Key(AccessWays ways, Spot[] spots)
    {
        private readonly (Consumption, int, int) _kind =
            (ways.Car.Consumption, ways.Car.BatteryWh, ways.SpeedMaxKmh);

        private readonly Spot[] _spots = spots;

        public bool Is(Key other) => _kind == other._kind && _spots.SequenceEqual(other._spots);
    }

    private sealed record Entry(Key Key, HashSet<Spot> Stops, LegTable Legs);
}
