using System.Globalization;
using System.Runtime.ExceptionServices;
using System.Text;
using System.Threading.Channels;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Handlers.Charging;
using Tomada.Node.Handlers.Conflicts;
using Tomada.Node.Handlers.Drivers;
using Tomada.Node.Handlers.Plans;
using Tomada.Node.Handlers.Stations;
using Tomada.Node.Handlers.Trips;
using Tomada.Node.Storage;

namespace Tomada.Node.Handlers;

/// <summary>
/// Everything between a company's devices and the ledger. One task takes inputs one after another:
/// what devices say, applied blocks, ends of submissions, and time.
/// </summary>
public sealed class DeviceHandlers : IAsyncDisposable
{
    private readonly DeviceHandlersOptions _options;
    private readonly HandlerLedger _ledger;
    private readonly Channel<HandlerInput> _inputs = Channel.CreateBounded<HandlerInput>(
        HandlerLimits.InboxMax);
    private readonly DeviceLog _log;
    private readonly DeviceStore _store;
    private readonly LedgerSubmitter _submitter;
    private readonly StationHandler _stations;
    private readonly AvailabilityHandler _availability;
    private readonly StationReservations _reservations;
    private readonly BrokenLegNotices _notices;
    private readonly ChargingHandler _charging;
    private readonly ReceiptHandler _receipts;
    private readonly OwnTrips _own;
    private readonly TripHandler _trips;
    private readonly RequestHandler _requests;
    private readonly StationOrders _orders;
    private readonly CarNews _news;
    private readonly DeviceOrder _order;
    private readonly MissingMessages _missing;
    private readonly HandlerLoop _loop;
    private readonly DriverHandler _drivers;
    private readonly AdHocHandler _adHoc;
    private readonly Wakeup _tick = new();
    private bool _hasStarted;
    private int _inputsSinceLook;

    private DeviceHandlers(
        DeviceHandlersOptions options, DeviceStore store, DeviceRegistry registry, DeviceLog log,
        DeviceBroker broker)
    {
        _options = options;
        _ledger = options.Ledger with { HasRoad = at => options.Roads?.Reaches(at) == true };
        _store = store;
        _log = log;
        Registry = registry;
        Broker = broker;
        _order = new DeviceOrder(
            broker.KeepsOrder ? TimeSpan.Zero : BrokerLimits.HeldFor, HandlerLimits.CommandRetry);
        _loop = new HandlerLoop(_inputs.Writer);
        _missing = new MissingMessages(broker, _order);
        _submitter = new LedgerSubmitter(_ledger);
        _stations = new(_ledger, broker, options.Cpo.Reservations.Answers, options.Wall);
        _availability = new AvailabilityHandler(
            _ledger, _submitter, _stations.Due, evse => _stations.Shown(evse).Status,
            options.Wall);
        _charging = new(_ledger, _submitter, _stations, options.Wall, options.SignedValues);
        _reservations = new(_ledger, options.Cpo.Reservations, _stations, _charging, options.Wall);
        _notices = new(_ledger, broker, store, options.Cpo.Delays, PlanOf);
        _receipts = new ReceiptHandler(broker, store, options.Receipts);
        Statuses = new EvseStatuses(_ledger, _stations);
        Plans = new(_ledger, Statuses.ForPlans, options.Roads, options.Owners, options.Logger)
        {
            AdHocLimits = options.Emsp.Spending.Present,
        };
        _own = new OwnTrips(_ledger, store, options.Store.History);
        _trips = new TripHandler(
            _ledger, broker, store, options.Trips, _loop, options.Wall, _receipts,
            new ReplanHandler(Plans, _inputs.Writer.WriteAsync), _own, PlanOf);
        ChangeHandler changes =
            new(_ledger, broker, store, options.Trips, _loop, options.Wall, _own);
        _orders = new StationOrders(_ledger, broker, _stations, options.Wall);
        _news = new CarNews(_ledger, broker, store, _trips, PlanOf);
        _drivers = new DriverHandler(
            _ledger, broker, store, _own, _loop, options.Wall, options.Emsp);
        _adHoc = new AdHocHandler(
            _ledger, options.Cpo, broker, store, _stations, _orders, _charging, _loop);
        _requests = new RequestHandler(
            _ledger, broker, store, registry, _stations, _trips, Plans, options.Wall,
            _receipts, options.Cpo.Delays, _orders, changes, _own, _order.BootOf, _drivers,
            _adHoc, PlanOf);
    }

    /// <summary>Enrols and revokes devices.</summary>
    public DeviceRegistry Registry { get; }

    /// <summary>Everything that is known of one trip, in one order.</summary>
    internal TripTimeline Timeline => new(_ledger, _options.Store, _store);

    /// <summary>The statuses of the company's EVSEs.</summary>
    internal EvseStatuses Statuses { get; }

    internal PlanHandler Plans { get; }

    internal DirectRequests Direct => new(Broker, _log, _inputs.Writer, _options.Wall);

    /// <summary>Whether no accepted message waits for a handler.</summary>
    internal bool IsIdle => Broker.Gate.IsEmpty && Broker.Inbox.Count + _inputs.Reader.Count == 0;

    /// <summary>How devices are heard and spoken to.</summary>
    public DeviceBroker Broker { get; }

    /// <summary>The broker of this process.</summary>
    /// <exception cref="InvalidCastException">It is run elsewhere.</exception>
    public EmbeddedBroker Embedded => (EmbeddedBroker)Broker;

    /// <summary>Starts the broker; its workers then do the work.</summary>
    /// <exception cref="DataDirectoryException">The address is in use.</exception>
    internal static async Task<DeviceHandlers> StartAsync(
        DeviceHandlersOptions options, CancellationToken ct)
    {
        HandlerLedger ledger = options.Ledger;
        DeviceStore store = new(options.Store, () => new(ledger.State().Height, ledger.Now()));
        DeviceRegistry registry = new(
            ledger.Self, store, options.DataDirectory, options.Wall);
        DeviceLog log = new(store);
        long epoch = NextEpoch(options.Store);
        NodeBody Describe()
        {
            LedgerState state = ledger.State();
            return new NodeBody(
                true, epoch, ledger.Now(), state.Clock.Factor, [DeviceAddress.Major],
                state.Network);
        }

        try
        {
            DeviceBroker? broker = options.CreateBroker?.Invoke(log, Describe);
            broker ??= options.External is { } external
                ? ExternalBroker.Start(
                    external, options.DataDirectory, registry, log, Describe, options.Wall,
                    options.Logger)
                : await EmbeddedBroker.StartAsync(
                    new(options.Listen, options.ListenTls, options.ListenWebSocket, options.Names),
                    registry, log, Describe, options.Wall, ct).ConfigureAwait(false);
            return new DeviceHandlers(options, store, registry, log, broker);
        }
        catch
        {
            await log.DisposeAsync().ConfigureAwait(false);
            registry.Dispose();
            throw;
        }
    }

    /// <summary>Adds the handlers' workers. A failure is a defect or a failed disk.</summary>
    internal void AddWorkers(Supervisor tasks)
    {
        // The follower starts first, because the other workers need its first state.
        LedgerFollower follower = new(_ledger, ResetAsync, ApplyAsync);
        tasks.Add(Worker.Loop("blocks for devices", follower.RunAsync, follower.CheckCaughtUp));
        tasks.Add(Worker.Reader("device handlers", _inputs.Reader, (input, ct) =>
        {
            Handle(input, ct);
            return Task.CompletedTask;
        }));
        tasks.Add(Worker.Reader(
            "device messages", Broker.Inbox,
            (message, ct) => PostAsync(new HandlerInput.Device(message), ct)));
        tasks.Add(Worker.Loop("device timers", TickAsync, () => _tick.IsIdle));
        tasks.AddQueue(
            "device requests", () => IsIdle && _submitter.IsIdle && _loop.IsIdle
                && _drivers.Extender.IsIdle);
        tasks.Watch(_submitter.Failed);
        tasks.AddQueue("plans", () => Plans.IsIdle);
        tasks.AddQueue("receipts", () => _receipts.IsIdle);
        tasks.AddQueue("MQTT broker", () => Broker.IsIdle);
    }

    /// <summary>Lists the company's stations and backends with their statuses.</summary>
    public Task<IReadOnlyList<StationShown>> StationsAsync(CancellationToken ct) =>
        Broker is ClosedBroker
            ? Task.FromResult<IReadOnlyList<StationShown>>([])
            : _loop.RunAsync(Statuses.Describe, ct);

    /// <summary>Plans a journey at list prices, for a caller that is not a car.</summary>
    internal async Task<Reply> PlanAsync(PlanRequest request, CancellationToken ct)
    {
        TaskCompletionSource<Reply> plan = new(TaskCreationOptions.RunContinuationsAsynchronously);
        Reply? rejection = await _loop.RunAsync(
            () => Plans.TryBegin(
                Broker.NewId(), request, [], reply => Task.FromResult(plan.TrySetResult(reply)),
                ct),
            ct).ConfigureAwait(false);
        return rejection ?? await plan.Task.WaitAsync(ct).ConfigureAwait(false);
    }

    public async ValueTask DisposeAsync()
    {
        await Broker.DisposeAsync().ConfigureAwait(false);
        await _log.DisposeAsync().ConfigureAwait(false);
        Registry.Dispose();
    }

    /// <summary>Counts the starts of this node, so that devices see a restart.</summary>
    private static long NextEpoch(NodeStore store)
    {
        long last = store.ReadMeta(MetaRecord.DeviceEpochKey) is { } bytes
            ? long.Parse(Encoding.ASCII.GetString(bytes), CultureInfo.InvariantCulture)
            : 0;
        byte[] next = Encoding.ASCII.GetBytes((last + 1).ToString(CultureInfo.InvariantCulture));
        store.Write(new StoreBatch { Meta = [new MetaRecord(MetaRecord.DeviceEpochKey, next)] });
        return last + 1;
    }

    private RetailPlan? PlanOf(DeviceAddress car) => _options.Emsp.Plans.Of(car.Id);

    private Task PostAsync(HandlerInput input, CancellationToken ct) =>
        _inputs.Writer.WriteAsync(input, ct).AsTask();

    /// <summary>The first state is taken before the loop starts, and so before any input.</summary>
    private Task ResetAsync(LedgerState state, CancellationToken ct)
    {
        if (_hasStarted)
        {
            return PostAsync(new HandlerInput.Skipped(state), ct);
        }

        _hasStarted = true;
        Start(state, ct);
        _charging.Recover(_store);
        _adHoc.Recover(ct);
        return Task.CompletedTask;
    }

    private Task ApplyAsync(AppliedBlock block, CancellationToken ct) =>
        PostAsync(new HandlerInput.Block(block), ct);

    private async Task TickAsync(CancellationToken ct)
    {
        using ITimer timer = _options.Wall.CreateTimer(
            _ => _tick.Set(), null, HandlerLimits.Tick, HandlerLimits.Tick);
        while (true)
        {
            await _tick.WaitAsync(Due.WhenWoken, _options.Wall, ct).ConfigureAwait(false);
            await PostAsync(new HandlerInput.Tick(), ct).ConfigureAwait(false);
            await _drivers.Extender.StepAsync(ct).ConfigureAwait(false);
        }
    }

    private void Handle(HandlerInput input, CancellationToken ct)
    {
        switch (input)
        {
            case HandlerInput.Device { Message: { IsDirect: true } direct }:
                Take(direct, ct);
                break;
            case HandlerInput.Device device:
                Take(_order.Take(device.Message, WallMs), ct);
                break;
            case HandlerInput.Block block:
                Take(block.Applied, ct);
                break;
            case HandlerInput.Replanned replanned:
                _trips.On(replanned);
                break;
            case HandlerInput.Skipped skipped:
                Start(skipped.State, ct);
                _trips.OnSkipped();
                Broker.AnnounceNode();
                break;
            case HandlerInput.Run run:
                run.Work();
                break;
            case HandlerInput.Failed failed:
                // Its type decides the node's exit code.
                ExceptionDispatchInfo.Throw(failed.Why);
                break;
            case HandlerInput.Tick:
                Tick(ct);
                break;
            default:
                throw new System.Diagnostics.UnreachableException(input.GetType().Name);
        }

        // To look at what is owed costs as much as there is of it: under a flood of inputs that
        // is not done for each of them.
        if (++_inputsSinceLook >= HandlerLimits.InputsPerLook || !_inputs.Reader.TryPeek(out _))
        {
            _inputsSinceLook = 0;
            _stations.Work(ct);
            _charging.Work(ct);
        }
    }

    private void Tick(CancellationToken ct)
    {
        Take(_order.Overdue(WallMs), ct);
        _missing.Ask(WallMs);
        _stations.Tick();
        _own.Tick();
        _availability.Work(ct);
        _reservations.Work(ct);
        _notices.Work();
        _orders.Work();
        _charging.Tick();
        _news.Work();
    }

    private long WallMs => _options.Wall.GetUtcNow().ToUnixTimeMilliseconds();

    private void Take(IReadOnlyList<Received> messages, CancellationToken ct)
    {
        foreach (Received each in messages)
        {
            Take(each, ct);
        }
    }

    private void Take(Received message, CancellationToken ct)
    {
        _missing.On(message);
        if (message.From.Kind == DeviceKind.Station)
        {
            _stations.On(message);
            _orders.On(message);

            // In this order, an end that is dropped as late is also listed for staff.
            _charging.On(message);
            _adHoc.On(message, ct);
        }
        else if (message.Topic is UpTopic.State && !Broker.KnowsWhoIsConnected
            && message.TryRead(out StateBody? state) && state.Online)
        {
            _notices.Repeat(message.From);
        }

        if (message.Topic is UpTopic.Request request)
        {
            _requests.On(message, request, ct);
        }
    }

    /// <summary>
    /// Takes up a state whose blocks were not seen one by one: the only time that all of its rows
    /// are looked at.
    /// </summary>
    private void Start(LedgerState state, CancellationToken ct)
    {
        _own.Start(state);
        _stations.Start(state);
        _stations.Check(_stations.Evses);
        _notices.Start(state);
        _news.Check(state.Calendar.Keys);
        _drivers.Start(state, ct);
    }

    private void Take(AppliedBlock block, CancellationToken ct)
    {
        _options.OnBlock?.Invoke(block);
        _own.On(block);
        _drivers.On(block);
        _trips.Look(block.After);
        _stations.Check(HandlerLedger.ListChangedEvses(block));
        _news.Check(HandlerLedger.ListChangedEvses(block));
        foreach (Effect effect in HandlerLedger.EffectsOf(block))
        {
            _stations.On(effect);
            _notices.On(effect, block.After);
            _trips.On(effect);
            _news.On(effect, block.After);
            _adHoc.On(effect, ct);
            if (effect is RulesChanged)
            {
                Broker.AnnounceNode();
            }
        }

        _trips.On(block.Retired);
        _stations.On(block.Retired);
    }
}
