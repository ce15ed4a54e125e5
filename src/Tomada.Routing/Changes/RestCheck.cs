using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Routing;

/// <summary>
/// Follows a car through a fixed list of stops, with the planner's drives, curves and slots. Two
/// points can have a fast and a frugal drive between them, so it follows several ways at once.
/// </summary>
internal sealed class RestCheck
{
    private readonly RestQuery _query;
    private readonly VehicleModel _car;
    private readonly LegTable _legs;
    private readonly LegSearch _search;
    private readonly PlannerView _view;
    private readonly Dictionary<EvseId, (ChargingSite Site, int Node)> _sites;
    private readonly int _chargeMaxWh;
    private readonly List<Point> _points = [];
    private readonly Dictionary<(int From, int To), Leg[]> _drives = [];

    public RestCheck(
        RestQuery query, VehicleModel car, LegTable legs, PlannerView view,
        Dictionary<EvseId, (ChargingSite Site, int Node)> sites)
    {
        (_query, _car, _legs, _view, _sites) = (query, car, legs, view, sites);
        _search = legs.NewSearch();
        TripQuery trip = query.Trip;
        _chargeMaxWh = (int)((long)car.BatteryWh * trip.ChargeMaxPermille / 1000);
        int reserveWh = car.WhAt(trip.ReserveSocPermille);
        int passed = query.IsStarted ? query.Stops[0].ViasBefore : 0;
        for (int i = 0; i <= query.Stops.Length; i++)
        {
            ReservedStop? stop = query.Stops.ElementAtOrDefault(i);
            for (; passed < Math.Min(stop?.ViasBefore ?? int.MaxValue, trip.Vias.Length); passed++)
            {
                ViaPlace via = trip.Vias[passed];
                _points.Add(new Point(i, Roads.NodeOf(via.Place), reserveWh, via.Stay));
            }

            _points.Add(stop is null
                ? new Point(
                    i, Roads.NodeOf(trip.To),
                    car.WhAt(trip.ArrivalSocPermille ?? trip.ReserveSocPermille))
                : new Point(i, sites[stop.Instead ?? stop.Evse].Node, reserveWh, Stop: stop));
        }
    }

    private RoadGraph Roads => _legs.Arcs.Roads;

    /// <summary>Keeps the driver's minimum charge if possible, and then the windows.</summary>
    public RestOfTrip Run()
    {
        RestOfTrip kept = Attempt(keepsReserve: true);
        return kept.Arrival is null ? Attempt(keepsReserve: false) : kept;

        RestOfTrip Attempt(bool keepsReserve)
        {
            RestOfTrip unmoved = Follow(keepsReserve, moves: false);
            return _query.MayMove && unmoved.Problem?.Kind == RestProblemKind.Late
                && Follow(keepsReserve, moves: true) is { Arrival: not null } moved
                ? moved
                : unmoved;
        }
    }

    private RestOfTrip Follow(bool keepsReserve, bool moves)
    {
        TripQuery trip = _query.Trip;

        // The ledger accepts a window that has just begun only in a trip of one leg.
        Timestamp windowFrom =
            _query.MayHaveBegun && !moves ? _query.Now : _query.Now.Plus(RoutingLimits.Grid);
        Way[] ways =
        [
            new(
                _query.IsStarted ? _points[0].Node : Roads.NodeOf(trip.From),
                _query.IsStarted ? _query.Stops[0].Window.From : trip.Departure,
                (int)((long)_car.BatteryWh * trip.StartSocPermille / 1000), windowFrom, [], null),
        ];
        foreach (Point point in _points)
        {
            Way[] arrived = [.. ways.SelectMany(way => Drive(Divert(way, point), point))
                .Where(way => way.EnergyWh >= 0 && !(keepsReserve && way.Low is not null))];
            Way[] left = [.. arrived.Select(way => Leave(way, point, moves)).OfType<Way>()];
            if (left.Length == 0)
            {
                RestProblemKind kind = arrived.Length == 0 ? RestProblemKind.OutOfRange
                    : ReservedOption(point.Stop!) is null ? RestProblemKind.Unavailable
                    : RestProblemKind.Late;
                return new RestOfTrip(ways[0].Stops, null, null, new(kind, point.Index));
            }

            ways = Undominated(left);
        }

        Way end = ways[0];
        return new RestOfTrip(end.Stops, end.At, _car.SocPermille(end.EnergyWh), end.Low);
    }

    /// <summary>Returns the soonest way, and the later ones that have more energy.</summary>
    private static Way[] Undominated(Way[] ways)
    {
        List<Way> kept = [];
        foreach (Way way in ways.OrderBy(each => each.At).ThenByDescending(each => each.EnergyWh))
        {
            if (kept.Count == 0 || way.EnergyWh > kept[^1].EnergyWh)
            {
                kept.Add(way);
            }
        }

        return [.. kept.SkipLast(1).Take(RoutingLimits.RestWaysMax - 1), kept[^1]];
    }

    /// <summary>
    /// A car that is already driving to a replaced stop turns at the next place on that route.
    /// </summary>
    private Way Divert(Way way, Point point)
    {
        if (point.Stop is not { Instead: not null } stop || way.At >= _query.Now)
        {
            return way;
        }

        int old = _sites[stop.Evse].Node;
        Leg[] drives = old == way.Node ? [] : DrivesBetween(way.Node, old);
        Leg[] possible = [.. drives.Where(each => each.EnergyWh <= way.EnergyWh)];
        if (possible.Length == 0)
        {
            return way with { At = _query.Now };
        }

        RoutePath path = _search.PathOf(way.Node, old, possible[0].By, _legs.BoundWh);
        int count = 0;
        Timestamp at = way.At;
        while (at < _query.Now && count < path.Edges.Length)
        {
            at = at.Plus(path.Edges[count++].Duration);
        }

        return way with
        {
            Node = Roads.NodeOf(path.Edges[count - 1].To),
            At = Latest(at, _query.Now),
            EnergyWh = way.EnergyWh - (path with { Edges = path.Edges[..count] }).EnergyWh(_car),
        };
    }

    private IEnumerable<Way> Drive(Way way, Point point)
    {
        foreach (Leg drive in DrivesBetween(way.Node, point.Node))
        {
            int energyWh = way.EnergyWh - drive.EnergyWh;
            bool isLow = energyWh < point.LeastWh && (drive.EnergyWh > 0 || point.Stop is null);
            yield return way with
            {
                Node = point.Node,
                At = new Timestamp(way.At.UnixMs + drive.TimeMs),
                EnergyWh = energyWh,
                Low = way.Low ?? (isLow
                    ? new(RestProblemKind.LowBattery, point.Index, _car.SocPermille(energyWh))
                    : null),
            };
        }
    }

    /// <summary>Returns the drives that a full battery allows, the fastest first.</summary>
    private Leg[] DrivesBetween(int from, int to)
    {
        if (!_drives.TryGetValue((from, to), out Leg[]? drives))
        {
            _drives[(from, to)] = drives = from == to
                ? [new Leg(0, 0, 0, Shortest.Time)]
                : [.. _search.Between(from, _legs.BoundWh, isBackward: false, to)
                    .Where(leg => leg.Stop == _legs.Nodes.Length)];
        }

        return drives;
    }

    private Way? Leave(Way way, Point point, bool moves) => point.Stop switch
    {
        null => way with { At = way.At.Plus(point.Stay) },
        { Instead: not null } => ChargeAnew(way, point),
        _ => ChargeAsReserved(way, point) ?? (moves ? ChargeAnew(way, point) : null),
    };

    private Way? ChargeAsReserved(Way way, Point point)
    {
        ReservedStop stop = point.Stop!;
        if (ReservedOption(stop) is not { Curve: var curve } option)
        {
            return null;
        }

        bool isStarted = _query.IsStarted && point.Index == 0;
        Timestamp from = Latest(
            way.At.Plus(RoutingLimits.PlugIn), stop.Window.From.Plus(RoutingLimits.SlackBefore));
        from = isStarted ? from : Latest(from, _query.Now);
        int mostWh = Math.Max(way.EnergyWh, Math.Min(_chargeMaxWh, way.EnergyWh + stop.LimitWh));
        int fitsWh = isStarted ? way.EnergyWh : Math.Clamp(TargetWh(stop), way.EnergyWh, mostWh);
        if (!isStarted && EndOf(fitsWh) > stop.Window.Until)
        {
            return null;
        }

        // Bisects for the most energy that the window allows.
        int wantedWh = Math.Clamp(TargetWh(stop) + stop.ExtraWh, fitsWh, mostWh);
        while (fitsWh < wantedWh)
        {
            int middleWh = (fitsWh + wantedWh + 1) / 2;
            (fitsWh, wantedWh) = EndOf(middleWh) <= stop.Window.Until
                ? (middleWh, wantedWh)
                : (fitsWh, middleWh - 1);
        }

        Timestamp leaves =
            Latest(EndOf(fitsWh).Plus(RoutingLimits.PlugOut), stop.StayUntil ?? from);
        return Charged(way, stop.Evse, option, stop.Window, leaves, fitsWh, null);

        Timestamp EndOf(int energyWh) => from.Plus(curve.TimeBetween(way.EnergyWh, energyWh));
    }

    /// <summary>Charges in the slot that ends first, with enough for the next stop.</summary>
    private Way? ChargeAnew(Way way, Point point)
    {
        ReservedStop stop = point.Stop!;
        int marginWh = _car.WhAt(RoutingLimits.MarginPermille);
        int enoughWh = Math.Max(NeededAfter(point), way.EnergyWh) + marginWh;
        int levelWh = Math.Clamp(
            Math.Max(TargetWh(stop), enoughWh), way.EnergyWh, Math.Max(way.EnergyWh, _chargeMaxWh));
        IEnumerable<Way> ways =
            from option in OptionsAt(stop.Instead ?? stop.Evse, _view)
            let needed = option.Curve.TimeBetween(way.EnergyWh, levelWh)
            let charging = needed > TimeSpan.Zero ? needed : RoutingLimits.PlugIn
            from evse in option.Evses
            where stop.Instead is null || evse == stop.Instead
            let slot = SlotFinder.Find(
                way.At, charging, way.WindowFrom, _query.Trip.WaitMax, _view.Busy(evse))
            where slot is not null
            let price = _view.PriceOf(
                option, evse, levelWh - way.EnergyWh,
                new TimeWindow(slot.Value.ChargeFrom, slot.Value.ChargeUntil))
            where price is not null
            select Charged(
                way with { WindowFrom = slot.Value.Window.Until }, evse, option, slot.Value.Window,
                slot.Value.ChargeUntil.Plus(RoutingLimits.PlugOut), levelWh, price);
        return ways.MinBy(each => each.At);
    }

    /// <summary>Returns the energy that the car needs up to the next stop or the end.</summary>
    private int NeededAfter(Point stop)
    {
        (int node, int drivenWh, int neededWh) = (stop.Node, 0, 0);
        foreach (Point next in _points.Where(each => each.Index == stop.Index + 1))
        {
            drivenWh += DrivesBetween(node, next.Node) is [var fastest, ..]
                ? fastest.EnergyWh
                : _car.BatteryWh;
            (node, neededWh) = (next.Node, Math.Max(neededWh, drivenWh + next.LeastWh));
        }

        return neededWh;
    }

    private Way Charged(
        Way way, EvseId evse, StopOption option, TimeWindow window, Timestamp leaves, int levelWh,
        Money? price) => way with
        {
            At = leaves,
            EnergyWh = levelWh,
            Stops = way.Stops.Add(new RestStop(
                evse, option.Connector, window, _car.SocPermille(way.EnergyWh), leaves,
                _car.SocPermille(levelWh), levelWh - way.EnergyWh, price)),
        };

    /// <summary>Plans round a target down, so it stands for the most that rounds to it.</summary>
    private int TargetWh(ReservedStop stop) => _car.WhAt(stop.TargetSocPermille + 1) - 1;

    /// <summary>A reservation stays valid while its EVSE takes no new ones.</summary>
    private StopOption? ReservedOption(ReservedStop stop) => stop.Instead is not null
        ? null
        : OptionsAt(stop.Evse, _view with { Outlook = _ => Outlook.Good })
            .FirstOrDefault(option => option.Evses.Contains(stop.Evse));

    private StopOption[] OptionsAt(EvseId evse, PlannerView view) =>
        StopOptions.For(_query.Trip, _car, _legs, [_sites[evse]], view)
            [_legs.StopOf(_sites[evse].Node)] ?? [];

    private static Timestamp Latest(Timestamp left, Timestamp right) => left > right ? left : right;

    /// <summary>A via place, a stop or the destination. Its index is that of the next stop.
    /// </summary>
    private sealed record Point(
        int Index, int Node, int LeastWh, TimeSpan Stay = default, ReservedStop? Stop = null);

    /// <summary>One way to be at a node. No new window may start before WindowFrom.</summary>
    private sealed record Way(
        int Node, Timestamp At, int EnergyWh, Timestamp WindowFrom, ImmutableArray<RestStop> Stops,
        RestProblem? Low);
}
