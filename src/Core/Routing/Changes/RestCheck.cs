using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Routing;

/// <summary>
/// Follows a car through a fixed list of stops, with the planner's drives, curves and slots. It
/// keeps, extends, moves or cancels the reservation of each stop that has terms.
/// </summary>
internal sealed class RestCheck
{
    private readonly RestQuery _query;
    private readonly VehicleModel _car;
    private readonly PlannerView _view;
    private readonly Dictionary<EvseId, PlacedSite> _sites;
    private readonly AccessWays _ways;
    private readonly Spot[] _ends;
    private readonly int _chargeMaxWh;
    private readonly List<Point> _points = [];
    private readonly Dictionary<(Spot From, Spot To), Route?> _drives = [];

    public RestCheck(
        RestQuery query, AccessWays ways, PlannerView view, Dictionary<EvseId, PlacedSite> sites)
    {
        (TripQuery trip, VehicleModel car) = (query.Trip, ways.Car);
        (_query, _car, _ways, _view, _sites) = (query, car, ways, view, sites);
        _ends = Spot.EndsOf(_ways.Roads, trip);
        _chargeMaxWh = (int)((long)car.BatteryWh * trip.ChargeMaxPermille / 1000);
        int reserveWh = car.WhAt(trip.ReserveSocPermille);
        int passed = query.IsStarted ? query.Stops[0].ViasBefore : 0;
        for (int i = 0; i <= query.Stops.Length; i++)
        {
            ReservedStop? stop = query.Stops.ElementAtOrDefault(i);
            for (; passed < Math.Min(stop?.ViasBefore ?? int.MaxValue, trip.Vias.Length); passed++)
            {
                ViaPlace via = trip.Vias[passed];
                _points.Add(new Point(i, _ends[passed + 1], reserveWh, via.Stay));
            }

            int leastWh = _points.Count == 0 && stop?.Instead is null
                ? car.WhAt(trip.FirstStopSocPermille)
                : reserveWh;
            _points.Add(stop is null
                ? new Point(
                    i, _ends[^1],
                    car.WhAt(trip.ArrivalSocPermille ?? trip.ReserveSocPermille))
                : new Point(i, sites[stop.Instead ?? stop.Evse].Spot, leastWh, Stop: stop));
        }
    }

    /// <summary>Keeps the driver's minimum charge if possible, and then the windows.</summary>
    public RestOfTrip Run()
    {
        RestOfTrip kept = Attempt(keepsReserve: true);
        return CancelUsed(kept.Arrival is null ? Attempt(keepsReserve: false) : kept);

        RestOfTrip Attempt(bool keepsReserve)
        {
            RestOfTrip unmoved = Follow(keepsReserve, moves: false);
            return _query.MayMove
                && unmoved is { Arrival: null, Problem.Kind: RestProblemKind.Late }
                && Follow(keepsReserve, moves: true) is { Arrival: not null } moved
                ? moved
                : unmoved;
        }
    }

    /// <summary>
    /// Cancels the stop at which the car has charged ad hoc. Nobody confirms that, so the stop
    /// stands if there is any doubt that the driver can do without it.
    /// </summary>
    private RestOfTrip CancelUsed(RestOfTrip rest)
    {
        if (_query is not { EndedAt: { } ended, Stops: [{ Terms: not null } stop, ..] })
        {
            return rest;
        }

        if (rest is not { Arrival: not null, Problem: null or { Kind: RestProblemKind.Late } })
        {
            return rest;
        }

        // The driver has not chosen a replacement yet.
        if (_query.Stops.Any(each => each.Instead is not null))
        {
            return rest;
        }

        // The car may have charged on its way out, at the stop for the way back.
        if (stop.ViasBefore > 0 && ended.Plus(RoutingLimits.UsedEarlyMax) < stop.Window.From)
        {
            return rest;
        }

        RestStop canceled = rest.Stops[0] with { Change = StopChange.Cancel };
        return rest with { Stops = rest.Stops.SetItem(0, canceled) };
    }

    private RestOfTrip Follow(bool keepsReserve, bool moves)
    {
        TripQuery trip = _query.Trip;

        // The ledger accepts a window that has just begun only in a trip of one leg.
        Timestamp windowFrom = moves ? _query.Now.Plus(RoutingLimits.Grid) : _query.Now;
        Way way = new(
            _query.IsStarted ? _points[0].Spot : _ends[0],
            _query.IsStarted ? FindStart() : trip.Departure,
            (int)((long)_car.BatteryWh * trip.StartSocPermille / 1000), windowFrom, [], null)
        {
            Stay = FindFirstStay(),
        };
        foreach (Point point in _points)
        {
            Way? arrived = Drive(Divert(way, point), point);
            if (arrived is not { EnergyWh: >= 0 } || (keepsReserve && arrived.Low is not null))
            {
                return new(way.Stops, null, null, new(RestProblemKind.OutOfRange, point.Index));
            }

            if (Leave(arrived, point, moves) is not { } left)
            {
                RestProblemKind kind = ReservedOption(point.Stop!) is null
                    ? RestProblemKind.Unavailable
                    : RestProblemKind.Late;
                return new(way.Stops, null, null, new(kind, point.Index));
            }

            way = left;
        }

        return new(way.Stops, way.At, _car.SocPermille(way.EnergyWh), way.Low ?? way.Short);
    }

    /// <summary>Estimates when the first stop began. The car may have come early.</summary>
    private Timestamp FindStart() =>
        new[] { _query.Stops[0].Window.From, _query.EndedAt ?? _query.Now }.Min();

    /// <summary>Returns the stay during which the car charges at a started first stop.</summary>
    private TimeSpan FindFirstStay()
    {
        int passed = Math.Min(_points[0].Stop?.ViasBefore ?? 0, _query.Trip.Vias.Length);
        return _query.IsStarted && passed > 0
            && DriveBetween(_ends[passed], _points[0].Spot) is { } drive
            && drive.Duration <= RoutingLimits.StayDriveMax
                ? _query.Trip.Vias[passed - 1].Stay
                : TimeSpan.Zero;
    }

    /// <summary>
    /// A car that is already driving to a replaced stop turns at the next place on that route.
    /// </summary>
    private Way Divert(Way way, Point point)
    {
        if (point.Stop is not { Instead: not null } stop || way.At.Plus(way.Stay) >= _query.Now)
        {
            return way;
        }

        way = way with { At = way.At.Plus(way.Stay), Stay = default };
        Spot old = _sites[stop.Evse].Spot;
        Route? drive = old == way.Spot ? null : DriveBetween(way.Spot, old);
        if (drive is null || drive.EnergyWh > way.EnergyWh)
        {
            return way with { At = _query.Now };
        }

        RoutePath path = drive.Path;
        int count = 0;
        Timestamp at = way.At;
        while (count < path.Edges.Length && (at < _query.Now || NodeBefore(path.Edges[count]) < 0))
        {
            at = at.Plus(path.Edges[count++].Duration);
        }

        return way with
        {
            Spot = count == path.Edges.Length ? old : new Spot(NodeBefore(path.Edges[count])),
            At = Latest(at, _query.Now),
            EnergyWh = way.EnergyWh - (path with { Edges = path.Edges[..count] }).EnergyWh(_car),
        };

        int NodeBefore(RouteEdge edge) => edge.Course switch
        {
            { Edge: >= 0, FromM: 0 } => edge.Course.From,
            { Edge: < 0 } when _ways.Roads.Find(edge.From)!.At == edge.Course.Start =>
                _ways.Roads.NodeOf(edge.From),
            _ => -1,
        };
    }

    private Way? Drive(Way way, Point point)
    {
        if (DriveBetween(way.Spot, point.Spot) is not { } drive)
        {
            return null;
        }

        int energyWh = way.EnergyWh - drive.EnergyWh;
        bool isLow = energyWh < point.LeastWh && (drive.EnergyWh > 0 || point.Stop is null);
        bool staysHere = point.Stop is not null && drive.Duration <= RoutingLimits.StayDriveMax;
        Timestamp? reported = point.Stop?.Arrival;
        return way with
        {
            Spot = point.Spot,
            At = reported ?? way.At.Plus(drive.Duration + (staysHere ? default : way.Stay)),
            Stay = staysHere ? way.Stay : default,
            Driven = reported is null ? way.Driven + drive.Duration : default,
            Early = reported is null ? way.Early + ShareOf(drive.Duration) : default,
            EnergyWh = energyWh,
            Low = way.Low ?? (isLow
                ? new(RestProblemKind.LowBattery, point.Index, _car.SocPermille(energyWh))
                : null),
        };
    }

    /// <summary>Returns the fastest drive, or null if a full battery does not allow it.</summary>
    private Route? DriveBetween(Spot from, Spot to)
    {
        if (!_drives.TryGetValue((from, to), out Route? drive))
        {
            RoutePath? path = LegCache.Build(_ways, [from, to], []).NewSearch().Route(from, to);
            _drives[(from, to)] = drive =
                path is null ? null : new(path, path.Duration, path.EnergyWh(_car));
        }

        return drive;
    }

    private Way? Leave(Way way, Point point, bool moves) => point.Stop switch
    {
        null => way with { Stay = point.Stay },
        _ when point.Index == 0 && _query.EndedAt is { } ended => LeaveUsed(way, point.Stop, ended),
        _ when point.Index == 0 && _query.IsStarted => ChargeAsReserved(way, point),
        { Instead: not null } or { IsUnreserved: true } => ChargeAnew(way, point),
        { Terms: { } terms } => ChargeWithChange(way, point.Stop, point.Index, terms),
        _ => ChargeAsReserved(way, point) ?? (moves ? ChargeAnew(way, point) : null),
    };

    private Way? LeaveUsed(Way way, ReservedStop stop, Timestamp endedAt) =>
        ReservedOption(stop) is { } option
            ? Charged(
                way, stop, stop.Evse, option, stop.Window, endedAt,
                _car.WhAt(stop.TargetSocPermille)) with
            {
                Early = way.Stay,
            }
            : null;

    private Way? ChargeWithChange(Way way, ReservedStop stop, int index, ChangeTerms terms)
    {
        if (ReservedOption(stop) is not { } reserved)
        {
            return null;
        }

        way = way with { At = Latest(way.At, _query.Now) };
        int levelWh = Math.Min(_chargeMaxWh, TargetWh(stop) + stop.ExtraWh);
        bool isBorrowed = way.Borrowed.Contains(index);
        if (levelWh <= way.EnergyWh && terms.IsFree && stop.StayUntil is null && !isBorrowed)
        {
            Way passed = Charged(
                way, stop, stop.Evse, reserved, stop.Window, way.At, way.EnergyWh,
                StopChange.Cancel);
            return passed with { At = way.At, Stay = way.Stay };
        }

        // Only an extension can raise the energy limit of the same reservation.
        int mostWh = terms.ExtendUntil is null ? way.EnergyWh + stop.LimitWh : int.MaxValue;
        levelWh = Math.Clamp(levelWh, way.EnergyWh, mostWh);
        Dictionary<EvseId, StopOption> options = ListAsFirm(stop.Evse, reserved)
            .Where(each => PriceOf(each.Option, each.Evse, way.At) is not null).ToDictionary();
        Approach car = new(
            way.At, Latest(way.At.Plus(-way.Early), _query.Now), RoutingLimits.SlackKept,
            SlotFinder.SlackAfter(way.Driven), _query.Trip.WaitMax);
        StopEvse[] offered = [.. options.OrderBy(each => each.Key != stop.Evse)
            .Select(each => Describe(each.Value, each.Key))];
        terms = StopChanges.Limit(terms, stop.Window, ListChanged(way, stop.Evse));
        StopEvse own = Describe(reserved, stop.Evse);
        if (StopChanges.Choose(own, stop.Window, terms, car, offered) is not { } choice)
        {
            return null;
        }

        choice = choice.Change == StopChange.Move && isBorrowed
            ? new(StopChange.Keep, own, stop.Window, choice.ChargeUntil, IsShort: true)
            : choice;
        Timestamp from = choice.ChargeUntil.Plus(-choice.Evse.Charging);
        (way, choice) = Borrow(way, index, levelWh, car, choice);
        bool moves = choice.Change == StopChange.Move;
        StopOption chosen = moves ? options[choice.Evse.Id] : reserved;
        bool needsMore = !moves && levelWh - way.EnergyWh > stop.LimitWh;
        Way left = Charged(
            way, stop, choice.Evse.Id, chosen, choice.Window,
            choice.ChargeUntil, levelWh, needsMore ? StopChange.Extend : choice.Change,
            moves ? PriceOf(chosen, choice.Evse.Id, from) : null);
        RestProblem? late = choice.IsShort ? new(RestProblemKind.Late, index) : null;
        return left with { Short = way.Short ?? late };

        StopEvse Describe(StopOption option, EvseId evse) => new(
            evse, option.Curve.TimeBetween(way.EnergyWh, levelWh),
            [.. _view.Busy(evse), .. ListChanged(way, evse)],
            option.Tariff == reserved.Tariff && terms.ExtendUntil is not null);

        Money? PriceOf(StopOption option, EvseId evse, Timestamp start) => _view.PriceOf(
            option, evse, levelWh - way.EnergyWh,
            new(start, start.Plus(RoutingLimits.PlugIn + Describe(option, evse).Charging)));
    }

    /// <summary>
    /// A late car can charge in the window of its next visit to the location, if that comes before
    /// its own. That window must then stay reserved until the car has been there.
    /// </summary>
    private (Way, StopChoice) Borrow(Way way, int index, int levelWh, Approach car, StopChoice own)
    {
        LocationId here = _sites[_query.Stops[index].Evse].Site.Id;
        foreach ((int i, ReservedStop later) in _query.Stops.Index().Skip(index + 1))
        {
            if (later.Terms is null || _sites[later.Evse].Site.Id != here
                || !_view.Busy(later.Evse).Contains(later.Window)
                || !StopChanges.ServesSooner(later.Window, own, car)
                || ReservedOption(later) is not { Curve: var curve })
            {
                continue;
            }

            Timestamp end = Latest(car.Arrival.Plus(RoutingLimits.PlugIn), later.Window.From)
                .Plus(curve.TimeBetween(way.EnergyWh, levelWh));
            bool isSooner = end <= later.Window.Until && end < own.ChargeUntil;
            bool isInTheWay = StopChanges.IsInTheWay(later.Evse, later.Window, own);
            way = isInTheWay ? way : way with { Borrowed = way.Borrowed.Add(i) };
            own = isSooner ? own with { ChargeUntil = end } : own;
        }

        return (way, own);
    }

    /// <summary>Lists the location's EVSEs that keep a reservation at least as firmly.</summary>
    private IEnumerable<(EvseId Evse, StopOption Option)> ListAsFirm(EvseId at, StopOption held) =>
        OptionsAt(at, _view)
            .Where(option => option.IsReservable && (option.IsLocked || !held.IsLocked))
            .SelectMany(option => option.Evses, (option, evse) => (evse, option));

    /// <summary>Lists the new windows of the stops so far, which the calendar lacks.</summary>
    private static IEnumerable<TimeWindow> ListChanged(Way way, EvseId evse) => way.Stops
        .Where(each => each.Evse == evse && each.Change is StopChange.Extend or StopChange.Move)
        .Select(each => each.Window);

    private Way? ChargeAsReserved(Way way, Point point)
    {
        ReservedStop stop = point.Stop!;
        if (ReservedOption(stop) is not { Curve: var curve } option)
        {
            return null;
        }

        bool isStarted = _query.IsStarted && point.Index == 0;
        Timestamp from = Latest(
            way.At.Plus(RoutingLimits.PlugIn),
            stop.Window.From.Plus(isStarted ? RoutingLimits.SlackBefore : default));
        from = isStarted ? new[] { from, _query.Now }.Min() : Latest(from, _query.Now);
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

        return Charged(way, stop, stop.Evse, option, stop.Window, EndOf(fitsWh), fitsWh);

        Timestamp EndOf(int energyWh) => from.Plus(curve.TimeBetween(way.EnergyWh, energyWh));
    }

    /// <summary>Charges in the slot that ends first, with enough for the next stop.</summary>
    private Way? ChargeAnew(Way way, Point point)
    {
        ReservedStop stop = point.Stop!;
        int marginWh = _car.WhAt(RoutingLimits.MarginPermille);
        int enoughWh = stop is { IsUnreserved: true, Instead: null }
            ? 0
            : Math.Max(NeededAfter(point), way.EnergyWh) + marginWh;
        int levelWh = Math.Clamp(
            Math.Max(TargetWh(stop), enoughWh), way.EnergyWh, Math.Max(way.EnergyWh, _chargeMaxWh));
        IEnumerable<Way> ways =
            from option in OptionsAt(stop.Instead ?? stop.Evse, _view)
            where option.IsReservable || stop.IsUnreserved
            let needed = option.Curve.TimeBetween(way.EnergyWh, levelWh)
            let charging = needed > TimeSpan.Zero ? needed : RoutingLimits.PlugIn
            from evse in option.Evses
            where stop.Instead is null || evse == stop.Instead
            let slot = SlotFinder.Find(
                way.At, charging, way.WindowFrom, _query.Trip.WaitMax + way.Stay, _view.Busy(evse))
            where slot is not null
            let price = _view.PriceOf(
                option, evse, levelWh - way.EnergyWh,
                new TimeWindow(slot.Value.ChargeFrom, slot.Value.ChargeUntil))
            where price is not null
            select Charged(
                way with { WindowFrom = slot.Value.Window.Until }, stop with { StayUntil = null },
                evse, option, slot.Value.Window, slot.Value.ChargeUntil, levelWh,
                stop.IsUnreserved ? StopChange.Keep : StopChange.Move,
                stop.IsUnreserved ? null : price);
        return ways.MinBy(each => each.At);
    }

    /// <summary>Returns the energy that the car needs up to the next stop or the end.</summary>
    private int NeededAfter(Point stop)
    {
        (Spot at, int drivenWh, int neededWh) = (stop.Spot, 0, 0);
        foreach (Point next in _points.Where(each => each.Index == stop.Index + 1))
        {
            drivenWh += DriveBetween(at, next.Spot)?.EnergyWh ?? _car.BatteryWh;
            (at, neededWh) = (next.Spot, Math.Max(neededWh, drivenWh + next.LeastWh));
        }

        return neededWh;
    }

    private Way Charged(
        Way way, ReservedStop stop, EvseId evse, StopOption option, TimeWindow window,
        Timestamp chargeUntil, int levelWh, StopChange change = StopChange.Keep,
        Money? price = null)
    {
        Timestamp done = Latest(chargeUntil, way.At.Plus(way.Stay)).Plus(RoutingLimits.PlugOut);
        Timestamp leaves = Latest(done, stop.StayUntil ?? done);
        int energyWh = Math.Max(0, levelWh - way.EnergyWh);
        RestStop made = new(
            evse, option.Connector, window, _car.SocPermille(way.EnergyWh), leaves,
            _car.SocPermille(levelWh), energyWh, price)
        {
            Arrival = way.At,
            Change = change,
            LimitWh = energyWh > stop.LimitWh
                ? energyWh + _car.WhAt(RoutingLimits.LimitSparePermille)
                : stop.LimitWh,
        };

        // A car with more energy than expected may neither wait nor charge for long.
        return way with
        {
            At = leaves,
            Stay = default,
            Early = way.Early + leaves.Since(way.At.Plus(way.Stay)),
            EnergyWh = levelWh,
            Stops = way.Stops.Add(made),
        };
    }

    private static TimeSpan ShareOf(TimeSpan drive) => TimeSpan.FromMilliseconds(
        (long)drive.TotalMilliseconds * RoutingLimits.EarlyPermille / 1000);

    /// <summary>Plans round a target down, so it stands for the most that rounds to it.</summary>
    private int TargetWh(ReservedStop stop) => _car.WhAt(stop.TargetSocPermille + 1) - 1;

    /// <summary>A reservation stays valid while its EVSE takes no new ones.</summary>
    private StopOption? ReservedOption(ReservedStop stop) => stop.Instead is not null
        ? null
        : OptionsAt(stop.Evse, _view with { Outlook = _ => Outlook.Good })
            .FirstOrDefault(option => option.Evses.Contains(stop.Evse));

    private StopOption[] OptionsAt(EvseId evse, PlannerView view) =>
        new StopOptions(_query.Trip, _car, view).At(_sites[evse].Site);

    private static Timestamp Latest(Timestamp left, Timestamp right) => left > right ? left : right;

    private sealed record Route(RoutePath Path, TimeSpan Duration, int EnergyWh);

    /// <summary>A via place, a stop or the destination. Its index is that of the next stop.
    /// </summary>
    private sealed record Point(
        int Index, Spot Spot, int LeastWh, TimeSpan Stay = default, ReservedStop? Stop = null);

    /// <summary>The car at a spot. No new window may start before WindowFrom.</summary>
    private sealed record Way(
        Spot Spot, Timestamp At, int EnergyWh, Timestamp WindowFrom,
        ImmutableArray<RestStop> Stops, RestProblem? Low)
    {
        /// <summary>A stay that begins at this time. The car can charge during it.</summary>
        public TimeSpan Stay { get; init; }

        /// <summary>The driving time since the last known time.</summary>
        public TimeSpan Driven { get; init; }

        /// <summary>How much sooner the car may really be there.</summary>
        public TimeSpan Early { get; init; }

        /// <summary>The first stop whose window ends before the car has its energy.</summary>
        public RestProblem? Short { get; init; }

        /// <summary>The stops ahead in whose windows the car may charge on an earlier visit.
        /// </summary>
        public ImmutableArray<int> Borrowed { get; init; } = [];
    }
}
