using Tomada.Primitives;

namespace Tomada.Routing;

/// <summary>
/// What a query's searches share: the stops that its car can use, and for each of its segments the
/// drives that begin and end it. A segment leads from the start or a via place to the next of them
/// or the end. A state is where a car can be in a search: at a stop in a segment, or at the
/// segment's origin, which is numbered after the stops.
/// </summary>
internal sealed class Journey
{
    private readonly Segment[] _segments;
    private readonly LegSearch _search;
    private readonly int _firstStopWh;
    private readonly Dictionary<(int From, int To), RoutePath> _paths = [];

    public Journey(
        TripQuery query,
        VehicleModel car,
        LegTable legs,
        PlacedSite[] sites,
        PlannerView view,
        PlanBudget budget)
    {
        Query = query;
        Car = car;
        Legs = legs;
        View = view;
        Budget = budget;
        ReserveWh = car.WhAt(query.ReserveSocPermille);
        _firstStopWh = car.WhAt(query.FirstStopSocPermille);
        ArrivalWh = car.WhAt(query.ArrivalSocPermille ?? query.ReserveSocPermille);
        ChargeMaxWh = (int)((long)car.BatteryWh * query.ChargeMaxPermille / 1000);
        StartWh = (int)((long)car.BatteryWh * query.StartSocPermille / 1000);
        Options = new StopOptions(query, car, view).ByStop(legs, sites);
        MarginWh = car.WhAt(RoutingLimits.MarginPermille);
        HasAversions = Options.Any(here => here?.Any(each => each.AversionMs > 0) == true);
        HasUnreserved = Options.Any(here => here?.Any(each => !each.IsReservable) == true);
        StrongestW = Math.Max(1, Options.Max(
            here => here?.Max(each => each.Curve.StrongestW)) ?? 1);
        PriceFloorPerWh = FloorOf(Options);

        _search = legs.NewSearch();
        int[] nodes = [.. Spot.EndsOf(legs.Arcs.Roads, query).Select(_search.NodeOf)];
        _segments = new Segment[nodes.Length - 1];
        for (int i = 0; i < _segments.Length; i++)
        {
            _segments[i] = SegmentOf(nodes[i], nodes[i + 1], i);
        }

        budget.Spend((long)PlanBudget.SiteSteps * sites.Sum(each => each.Site.Evses.Length));
    }

    public TripQuery Query { get; }

    /// <summary>The query's car under its load and at its temperature.</summary>
    public VehicleModel Car { get; }

    public LegTable Legs { get; }

    public PlannerView View { get; }

    public PlanBudget Budget { get; }

    public int ReserveWh { get; }

    public int ArrivalWh { get; }

    /// <summary>What is charged beyond the least that the next drive needs.</summary>
    public int MarginWh { get; }

    public int ChargeMaxWh { get; }

    /// <summary>Whether some stops count as more than their time.</summary>
    public bool HasAversions { get; }

    /// <summary>Whether some stops cannot be reserved.</summary>
    public bool HasUnreserved { get; }

    public int StartWh { get; }

    public double StrongestW { get; }

    /// <summary>No stop charges less than this per Wh, in minor units.</summary>
    public double PriceFloorPerWh { get; }

    /// <summary>What can be plugged into, by stop; null where nothing can.</summary>
    public StopOption[]?[] Options { get; }

    public ReadOnlySpan<Segment> Segments => _segments;

    public int StopCount => Legs.Nodes.Length;

    /// <summary>Start and via places, and beyond them the end.</summary>
    public int StateCount => ((_segments.Length + 1) * (StopCount + 1)) + 1;

    public int EndState => StateOfOrigin(_segments.Length);

    public int StateOf(int segment, int stop) => (segment * (StopCount + 1)) + stop;

    public int StateOfOrigin(int segment) => StateOf(segment, StopCount);

    public (int Segment, int Stop) Of(int state) => Math.DivRem(state, StopCount + 1);

    public bool IsOrigin(int state) => Of(state).Stop == StopCount;

    /// <summary>The node that a state stands at.</summary>
    public int NodeOf(int state)
    {
        (int segment, int stop) = Of(state);
        return stop < StopCount ? Legs.Nodes[stop]
            : segment < _segments.Length ? _segments[segment].Origin
            : _segments[^1].Target;
    }

    /// <summary>Least energy that a drive into a state must leave.</summary>
    public int LeastWhAt(int state) => state == EndState ? ArrivalWh : ReserveWh;

    /// <summary>The same for a drive from a label, which can be the start.</summary>
    public int LeastWhAt(int state, Label from) =>
        from.Parent is null && !IsOrigin(state) ? _firstStopWh : LeastWhAt(state);

    /// <summary>How long the car stays at a via place before it drives on, in ms.</summary>
    public long StayMs(int segment) => segment is 0 || segment == _segments.Length
        ? 0
        : (long)Query.Vias[segment - 1].Stay.TotalMilliseconds;

    /// <summary>Returns whether a drive is so short that it stays at the same place.</summary>
    public static bool IsNextDoor(in Leg leg) =>
        leg.TimeMs <= RoutingLimits.StayDriveMax.TotalMilliseconds;

    /// <summary>Returns at least what the car can charge in the stay before a segment.</summary>
    public double StayWh(int segment)
    {
        double powerW = _segments[segment].First.Where(leg => IsNextDoor(leg))
            .SelectMany(leg => Options[leg.Stop]!)
            .Select(option => option.Curve.StrongestW).DefaultIfEmpty().Max();
        return Math.Min(ChargeMaxWh, powerW * StayMs(segment) / 3_600_000);
    }

    /// <summary>
    /// Finds the first slot at an EVSE. If the car is parked there for a stay, the window lasts
    /// until the stay ends, unless that is too long or the EVSE is taken by then.
    /// </summary>
    /// <param name="timeMs">When the car is at the EVSE, and any stay there is over.</param>
    /// <param name="parkedMs">The length of that stay.</param>
    /// <param name="windowFromMs">The earliest start of the window.</param>
    /// <param name="charging">The duration of the charging.</param>
    /// <param name="busy">The windows that are taken.</param>
    public Slot? FindSlot(
        long timeMs, long parkedMs, long windowFromMs, TimeSpan charging,
        IReadOnlyList<TimeWindow> busy)
    {
        Budget.Spend(PlanBudget.SlotSteps + busy.Count);
        Slot? found = Find(charging);
        return found is { } slot && slot.ChargeUntil.UnixMs < timeMs
            && Find(new Timestamp(timeMs).Since(slot.ChargeFrom)) is { } whole
            && whole.ChargeFrom == slot.ChargeFrom
                ? slot with { Window = whole.Window }
                : found;

        Slot? Find(TimeSpan length) => SlotFinder.Find(
            new Timestamp(timeMs - parkedMs), length, new Timestamp(windowFromMs),
            Query.WaitMax + TimeSpan.FromMilliseconds(parkedMs, 0), busy);
    }

    /// <summary>Returns when the car drives on, after both the charging and any stay.</summary>
    public static long LeavesMs(Slot slot, long stayUntilMs) =>
        new Timestamp(Math.Max(slot.ChargeUntil.UnixMs, stayUntilMs))
            .Plus(RoutingLimits.PlugOut).UnixMs;

    /// <summary>The way of a drive from one state to another, searched again.</summary>
    public RoutePath PathOf(int from, int to)
    {
        if (!_paths.TryGetValue((from, to), out RoutePath? path))
        {
            path = _search.PathOf(NodeOf(from), NodeOf(to));
            _paths.Add((from, to), path);
        }

        return path;
    }

    public PlaceId PlaceOf(int node) => _search.PlaceOf(node);

    /// <summary>Returns the roads, with the journey's ends as nodes too.</summary>
    public DriveArcs ArcsWithEnds() => Legs.Arcs.With(_search.Ends);

    private Segment SegmentOf(int origin, int target, int number)
    {
        int firstWh = number == 0
            ? Math.Max(0, StartWh - Math.Min(_firstStopWh, ArrivalWh))
            : Legs.BoundWh;
        int lastWh = Math.Max(0, ChargeMaxWh - Math.Min(ReserveWh, ArrivalWh));
        List<Leg> first = _search.Between(origin, firstWh, isBackward: false, target);
        Budget.Spend(Legs.SearchSteps * 2);
        Leg[] direct = [.. first.Where(leg => leg.Stop == StopCount)];
        first.RemoveAll(leg => leg.Stop == StopCount || Options[leg.Stop] is null);
        if (Legs.StopOf(origin) is >= 0 and int here && Options[here] is not null)
        {
            first.Add(new Leg(here, 0, 0));
        }

        Leg[]?[] last = new Leg[]?[StopCount];
        List<Leg> toTarget = _search.Between(target, lastWh, isBackward: true);
        if (Legs.StopOf(target) is >= 0 and int there && there != Legs.StopOf(origin))
        {
            toTarget.Add(new Leg(there, 0, 0));
        }

        foreach (Leg leg in toTarget.Where(leg => Options[leg.Stop] is not null))
        {
            last[leg.Stop] = [.. last[leg.Stop] ?? [], leg with { Stop = StopCount }];
        }

        return new Segment(origin, target, [.. first], direct, last);
    }

    private static double FloorOf(StopOption[]?[] options)
    {
        double floor = double.MaxValue;
        foreach (StopOption[]? here in options)
        {
            foreach (StopOption option in here ?? [])
            {
                floor = Math.Min(floor, option.PriceFloorPerWh);
            }
        }

        return floor == double.MaxValue ? 0 : floor;
    }
}

/// <summary>A part of a journey between two places where the car must be.</summary>
/// <param name="Origin">The node where it begins.</param>
/// <param name="Target">The node where it ends.</param>
/// <param name="First">The drives from the origin to stops.</param>
/// <param name="Direct">The drives from the origin straight to the target.</param>
/// <param name="Last">The drives to the target, by stop.</param>
internal sealed record Segment(
    int Origin,
    int Target,
    Leg[] First,
    Leg[] Direct,
    Leg[]?[] Last);
