using System.Collections.Immutable;
using System.Text.Json;
using Tomada.DeviceApi;
using Tomada.Primitives;
using Tomada.Routing;
using PowerType = Tomada.Ledger.PowerType;

namespace Tomada.Devices;

/// <summary>
/// A simulated car: asks its company for plans and reservations over MQTT, drives by the ledger
/// clock, and charges at the plug.
/// </summary>
public sealed class CarClient : IAsyncDisposable
{
    private readonly CarOptions _options;
    private readonly IProgress<CarEvent> _progress;
    private readonly DeviceLink _link;
    private readonly CarMemory _memory;
    private readonly CarRequests _requests;
    private readonly Battery _battery;
    private readonly Driving _driving;
    private readonly TripProgress _trips;
    private readonly CarEars _ears;

    public CarClient(CarOptions options, IProgress<CarEvent> progress)
    {
        _options = options;
        _progress = progress;
        _link = new DeviceLink(options.Link);
        _requests = new CarRequests(_link, Name, progress);
        Sessions = new CarSessions(this, _requests, options);
        _memory = new CarMemory(options.Link.Folder, (file, why) =>
            progress.Report(new CarEvent.FileDamaged(Name, file, why)));
        Receipts = new ReceiptFolder(Path.Combine(options.Link.Folder, "receipts"));
        KeptBattery? last = _memory.ReadBattery();
        _battery = new Battery(
            options.Vehicle,
            last?.EnergyWh ?? options.Vehicle.WhAt(options.StartSocPermille));
        _driving = new Driving(options, _link, _battery, progress) { Place = last?.Place };
        _trips = new TripProgress(
            Name, options.Vehicle, _memory, _battery, _driving, progress);
        _ears = new CarEars(Name, _trips, Receipts, progress);
        _link.OnConnected = _ =>
        {
            progress.Report(new CarEvent.Online(Name));
            return Task.CompletedTask;
        };
        _link.OnAwaited = why => progress.Report(new CarEvent.Awaited(Name, why));
        _link.OnOffline = why => progress.Report(new CarEvent.Offline(Name, why));
    }

    public LedgerClock Clock => _link.Clock;

    public CarSessions Sessions { get; }

    /// <summary>The proofs of its trips.</summary>
    public ReceiptFolder Receipts { get; }

    /// <summary>State of charge now, in permille.</summary>
    public int SocPermille => _battery.SocPermille;

    /// <summary>What is in the battery, in Wh.</summary>
    public long EnergyWh => (long)_battery.EnergyWh;

    /// <summary>Where its last drive ended; null before the first.</summary>
    public string? Place => _driving.Place;

    public bool IsConnected => _link.IsConnected;

    /// <summary>The network that the company belongs to, once it has said so.</summary>
    public Digest? Network => _link.Network;

    /// <summary>The trip that is driven next; null when there is none.</summary>
    public KeptTrip? Trip => _memory.ReadTrip();

    /// <summary>The same, or the trip in which that one stands for a stop.</summary>
    public KeptTrip? Journey => _memory.ReadJourney();

    /// <summary>The request whose end is not known, as when the car was switched off.</summary>
    public OpenRequest? Open => _memory.ReadOpen();

    private string Name => _options.Link.Address.Id;

    /// <summary>Stays connected until cancelled; runs beside everything else.</summary>
    public async Task RunAsync(CancellationToken ct)
    {
        Task link = _link.RunAsync(ct);
        try
        {
            await foreach (Incoming incoming in _link.Inbox.ReadAllAsync(ct).ConfigureAwait(false))
            {
                _ears.Hear(incoming.Topic, incoming.Envelope);
            }
        }
        catch (OperationCanceledException)
        {
            // Stopping is how a car's connection ends.
        }

        await link.ConfigureAwait(false);
    }

    /// <summary>Waits until the company has said which network it belongs to.</summary>
    public Task WaitForNetworkAsync(CancellationToken ct) => _link.WaitForNetworkAsync(ct);

    /// <summary>Asks for plans. The callback runs when the reply is PENDING.</summary>
    public Task<Reply> PlanAsync(
        PlanRequest request, CancellationToken ct, Action? pending = null) =>
        _requests.AskAsync(RequestOp.Plan, request, ct, pending);

    /// <summary>Asks for every stop of the plan: all or none.</summary>
    /// <param name="plan">One of the plans that the company gave.</param>
    /// <param name="ct">Stops waiting; the request stays open.</param>
    /// <param name="pending">Told that the owners are asked.</param>
    /// <param name="journey">What the plan is for: a refusal then says what could be had instead.
    /// </param>
    /// <param name="replaces">A trip, or one stop of it, that ends when this one is confirmed;
    /// default: none.</param>
    /// <param name="wish">Adds what the driver wants beside the stops; default: nothing.</param>
    public Task<Reply> ReserveAsync(
        PlanBody plan,
        CancellationToken ct,
        Action? pending = null,
        JourneyBody? journey = null,
        ReplacedTrip? replaces = null,
        Func<ReserveRequest, ReserveRequest>? wish = null)
    {
        ImmutableArray<LegBody> legs =
            [.. plan.Stops.Select(each => new LegBody(
                each.Evse, each.Window, each.EnergyWh, each.Connector))];
        ReserveRequest request = new(legs, Journey: journey);
        return ReserveAsync(
            OpenOf(wish?.Invoke(request) ?? request, plan, replaces),
            ct,
            pending);
    }

    public Task<Reply> ReserveAsync(
        ReserveRequest request,
        CancellationToken ct,
        Action? pending = null,
        ReplacedTrip? replaces = null) =>
        ReserveAsync(OpenOf(request, null, replaces), ct, pending);

    /// <summary>
    /// Asks, or asks again, for a reservation: by its id it is made once, however often it is
    /// asked for, also by a car that was switched off in between.
    /// </summary>
    public async Task<Reply> ReserveAsync(
        OpenRequest open, CancellationToken ct, Action? pending = null)
    {
        _memory.WriteOpen(open);
        Reply reply = await _requests.AskAsync(open, ct, pending).ConfigureAwait(false);
        if (reply is { Ok: true } && reply.TryRead(out ReserveReply? reserved, out _)
            && reserved is { Trip: { } trip, Legs: { } legs })
        {
            _memory.Keep(new KeptTrip(trip, legs, open.Plan, 0), open);
        }

        if (reply.Code != ReplyCode.Busy)
        {
            _memory.WriteOpen(null);
        }

        return reply;
    }

    /// <summary>
    /// Asks for the plug that the car stands at, of whichever company, from now on. When it is
    /// confirmed, its charge is the next step of the trip.
    /// </summary>
    public Task<Reply> ChargeNowAsync(
        EvseId evse, long energyWh, CancellationToken ct, Action? pending = null,
        int? connector = null, bool? untilFull = null) =>
        ReserveAsync(
            new OpenRequest(
                _link.NewId(), new ReserveRequest([]), null, null,
                new ChargeRequest(evse, energyWh, connector, untilFull)),
            ct,
            pending);

    /// <summary>
    /// Takes back a trip, or one leg of it; from its lead on that has a price.
    /// </summary>
    public async Task<Reply> CancelAsync(
        TripId trip, int? leg, CancellationToken ct, Action? pending = null)
    {
        Reply reply = await _requests.AskAsync(
            RequestOp.Cancel, new CancelRequest(trip, leg), ct, pending).ConfigureAwait(false);
        if (reply.Ok && reply.TryRead(out ReservationBody? left, out _)
            && left.State == ReservationState.Canceled)
        {
            _memory.Close(trip);
        }

        return reply;
    }

    /// <summary>Asks for more time at a stop, also while the car charges there.</summary>
    /// <param name="leg">Of a trip of this car.</param>
    /// <param name="until">Its new end.</param>
    /// <param name="energyWh">Its whole energy; default: as much more as it has in such a time.
    /// </param>
    /// <param name="ct">Stops waiting.</param>
    public async Task<Reply> ExtendAsync(
        LegId leg, Timestamp until, long? energyWh, CancellationToken ct)
    {
        Reply reply = await _requests.AskAsync(
            RequestOp.Extend, new ExtendRequest(leg, until, energyWh), ct).ConfigureAwait(false);
        if (reply.Ok && reply.TryRead(out ExtendReply? more, out _))
        {
            _memory.Extend(more);
        }

        return reply;
    }

    /// <summary>What could be done with a trip now, and what each would cost.</summary>
    public Task<Reply> CostsAsync(TripId trip, CancellationToken ct) =>
        _requests.AskAsync(RequestOp.Costs, new CostsRequest(trip), ct);

    /// <summary>Sends a request that changes nothing, such as preview or trip.</summary>
    public Task<Reply> QueryAsync<T>(RequestOp op, T body, CancellationToken ct)
        where T : class, IDeviceBody<T> => _requests.AskAsync(op, body, ct);

    /// <summary>A trip on the waiting list takes nothing for so long; 0 ends that.</summary>
    public Task<Reply> SnoozeAsync(TripId trip, long forMs, CancellationToken ct) =>
        _requests.AskAsync(RequestOp.Snooze, new SnoozeRequest(trip, forMs), ct);

    /// <summary>Charges without a reservation, after a remote start at an own EVSE.</summary>
    /// <exception cref="DriveFailedException">The company or the station rejects it.</exception>
    public async Task WalkInAsync(EvseId evse, long energyWh, CancellationToken ct)
    {
        if (evse.Company == _options.Link.Address.Company
            && await Sessions.StartAsync(new(evse), ct).ConfigureAwait(false) is { Ok: false } no)
        {
            throw new DriveFailedException($"{evse}: {no.Why ?? no.Code.ToString()}");
        }

        await PlugAsync(evse, energyWh, ct).ConfigureAwait(false);
    }

    internal async Task PlugAsync(EvseId evse, long energyWh, CancellationToken ct)
    {
        PlugIn plug = new(Name, _battery, Clock, _options.CableFolder, _progress)
        {
            Connect = _options.Connect,
        };
        await plug.WalkInAsync(evse, energyWh, ct).ConfigureAwait(false);
        _memory.WriteBattery(_battery.EnergyWh, Place);
    }

    /// <summary>How the company has this car's trips; stops that were charged elsewhere are behind
    /// it then.</summary>
    public async Task<Reply> HistoryAsync(CancellationToken ct)
    {
        Reply reply =
            await _requests.AskAsync(RequestOp.History, new HistoryRequest(), ct)
                .ConfigureAwait(false);
        _trips.Hear(reply);
        return reply;
    }

    /// <summary>Takes what the car's display says, as after a night at its own socket.</summary>
    public void ShowCharge(int socPermille) => _trips.Show(socPermille);

    /// <summary>Asks for the receipt of a trip, and keeps it when it comes.</summary>
    public async Task<Reply> ReceiptAsync(TripId trip, CancellationToken ct)
    {
        Reply reply = await _requests.AskAsync(
            RequestOp.Receipt, new ReceiptRequest(trip), ct).ConfigureAwait(false);
        if (reply.Ok && reply.TryRead(out ReceiptBody? receipt, out _))
        {
            _ears.Keep(receipt);
        }

        return reply;
    }

    /// <summary>How a car model is described in a plan request.</summary>
    public static JsonElement DescribeVehicle(VehicleModel vehicle) =>
        // Where the figures come from is nothing to plan with.
        JsonElement.Parse(VehicleModel.Codec.EncodeJson(vehicle with { Source = null }));

    /// <summary>A trip of this car by its id; null when it has none of that id.</summary>
    public KeptTrip? FindTrip(TripId trip) => _memory.ReadTrip(trip);

    /// <summary>
    /// Drives what is left of a trip, from its departure on, charging at each reserved leg.
    /// </summary>
    /// <param name="trip">As it was kept.</param>
    /// <param name="ct">Stops the car where it is.</param>
    /// <param name="from">When its driver goes on; default: now.</param>
    /// <returns>When it was at its end.</returns>
    /// <exception cref="DriveFailedException">The battery ran out, or a station refused the
    /// plug.</exception>
    public async Task<Timestamp> DriveAsync(
        KeptTrip trip, CancellationToken ct, Timestamp? from = null)
    {
        // The drive's own time: each step is counted from the one before, so that a process that
        // gets its turn late does not make the car late.
        (KeptTrip left, Timestamp at) = (trip, from ?? Clock.Now);
        while (left.StepsDone < left.Steps)
        {
            (left, at) = await StepAsync(left, ct, at).ConfigureAwait(false);
        }

        return at;
    }

    /// <summary>The next drive of a trip, or the next charge, as of the whole drive.</summary>
    /// <param name="trip">As it was kept.</param>
    /// <param name="ct">Stops the car where it is.</param>
    /// <param name="from">When the step before ended: a charge then takes its time to park and to
    /// leave. Default: it begins now, and a car that charges stands at its plug.</param>
    /// <returns>The trip with that step behind it, as it is kept, and when that was.</returns>
    public async Task<(KeptTrip Trip, Timestamp At)> StepAsync(
        KeptTrip trip, CancellationToken ct, Timestamp? from = null)
    {
        Timestamp at = from ?? Clock.Now;
        if (_memory.InPlaceOfNext(trip) is { } other)
        {
            at = await DriveAsync(other, ct, at).ConfigureAwait(false);
            return (Skip(trip), at);
        }

        _trips.Begin();
        try
        {
            if (trip.NextDrive is { } drive)
            {
                at = trip.Plan!.Departure > at ? trip.Plan.Departure : at;
                await Clock.WaitUntilAsync(at, ct).ConfigureAwait(false);
                at = await _driving.RunAsync(trip.Plan, drive, at, ct).ConfigureAwait(false);
            }
            else if (trip.NextCharge is { } leg)
            {
                at = await ChargeAsync(trip, leg, from, ct).ConfigureAwait(false);
            }

            return (Skip(trip), at);
        }
        finally
        {
            _memory.WriteBattery(Math.Max(0, _battery.EnergyWh), Place);
            _trips.End();
        }
    }

    /// <summary>Leaves the next step of a trip out, as a driver who does not stop.</summary>
    public KeptTrip Skip(KeptTrip trip) => _memory.Advance(trip);

    private OpenRequest OpenOf(ReserveRequest request, PlanBody? plan, ReplacedTrip? replaces) =>
        new(_link.NewId(), request, plan, replaces?.Trip, ReplacedLeg: replaces?.Leg);

    public ValueTask DisposeAsync() => _link.DisposeAsync();

    private async Task<Timestamp> ChargeAsync(
        KeptTrip trip, ReservedLegBody leg, Timestamp? arrived, CancellationToken ct)
    {
        // Without a plan nobody has said what the socket is; its own power bounds it in any case.
        PowerType type = trip.Plan is { } plan
            ? Ledger.ConnectorStandards.ParsePowerType(plan.Stops[trip.StepsDone / 2].PowerType)
            : PowerType.Dc;
        PlugIn plug = new(Name, _battery, Clock, _options.CableFolder, _progress)
        {
            Connect = _options.Connect,

            // A leg has one session, however it ended.
            CutOff = () => Skip(trip),
            FindTrip = FindTrip,
            Remote = new RemoteCharge(Sessions, Clock),
        };
        Timestamp ready = arrived?.Plus(RoutingLimits.PlugIn) ?? Clock.Now;
        Timestamp at = await plug.ChargeAsync(leg, type, ready, ct).ConfigureAwait(false);
        Skip(trip);
        at = arrived is null ? at : at.Plus(RoutingLimits.PlugOut);
        await Clock.WaitUntilAsync(at, ct).ConfigureAwait(false);
        return at;
    }
}
