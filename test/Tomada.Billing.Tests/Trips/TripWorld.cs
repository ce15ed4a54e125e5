using System.Net;
using System.Threading.Channels;
using Tomada.Billing.Tests.Tellers;
using Tomada.Billing.Tests.World;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Billing.Tests.Trips;

/// <summary>
/// A company of one: its real desks, a broker, a ledger, a station and a car that meet at a plug.
/// Virtual time passes whenever they all wait. The ledger clock is fast while the car drives.
/// </summary>
internal sealed class TripWorld : IAsyncDisposable
{
    public const long EnergyWh = 5_000;
    private const int DriveFactor = 300;

    /// <summary>Extra length for a window that must outlast a test on the fast clock.</summary>
    public static readonly TimeSpan Ample = TimeSpan.FromHours(23);

    private static readonly CompanyId s_company = CompanyId.Parse("br-aaa");

    private static readonly VehicleModel s_vehicle = new(
        "car", "Car", 60_000, new Consumption(80, 70, 500),
        [new CurvePoint(0, 100_000), new CurvePoint(1000, 50_000)], 11_000,
        [ConnectorStandard.Iec62196T2Combo]);

    private readonly Channel<StationEvent> _stationEvents =
        Channel.CreateUnbounded<StationEvent>();
    private readonly Channel<CarEvent> _carEvents = Channel.CreateUnbounded<CarEvent>();
    private readonly CancellationTokenSource _stop = new();
    private readonly string _folder = MemoryFolder.Create();
    private readonly List<Task> _running = [];
    private readonly NodeStore _store;
    private readonly Timestamp _begun;
    private readonly MemoryPlugs _plugs = new();
    private readonly Task _flowing;
    private BusinessNode _node = null!;
    private NodeBroker? _broker;
    private bool _isOver;

    private TripWorld(VirtualTime time, bool isTooFast, CompanyId? other)
    {
        Time = time;
        _store = BusinessNode.OpenStore(_folder);
        Rules rules = Rules.Default with { DecisionMaxMs = 3_600_000 };
        Ledger = new LocalLedger(s_company, rules, Time.Clock, other) { IsTooFast = isTooFast };
        _begun = Ledger.Now();
        _flowing = Time.FlowAsync(() => _isOver);
    }

    /// <summary>The station's only one.</summary>
    public static EvseId Evse { get; } = EvseId.Parse("br-aaa/dc-1");

    public VirtualTime Time { get; }

    public LocalLedger Ledger { get; }

    public Station Station { get; private set; } = null!;

    public CarClient Car { get; private set; } = null!;

    /// <summary>Another EVSE whose cable leads to the only station.</summary>
    public EvseId? Miswired { get; set; }

    /// <summary>Hears each event of the station or the car before its device goes on.</summary>
    public Action<object> Hear { get; set; } = _ => { };

    private string Keys => Path.Combine(_folder, "keys");

    public static async Task<TripWorld> StartAsync(
        bool withStation = true, bool isTooFast = false, TripWorld? keysOf = null,
        CompanyId? other = null, bool withRoads = false)
    {
        // Two times would each wait for the other to become idle.
        TripWorld world = new(keysOf?.Time ?? VirtualTime.ForTest(), isTooFast, other);
        foreach (string key in keysOf is null ? [] : Directory.GetFiles(keysOf.Keys))
        {
            Directory.CreateDirectory(world.Keys);
            File.Copy(key, Path.Combine(world.Keys, Path.GetFileName(key)));
        }

        await world.StartNodeAsync(withRoads);
        StationOptions station = new()
        {
            Link = world.Link(DeviceKind.Station),
            Evses = [new StationEvse(Evse, 60_000)],
            Plugs = _ => world._plugs,
        };
        world.Station =
            new Station(station, new Sink<StationEvent>(world, world._stationEvents.Writer));
        world.Publish(world.Station.PublicKey);
        world.Car = new CarClient(
            new CarOptions
            {
                Link = world.Link(DeviceKind.Car),
                Vehicle = s_vehicle,
                StartSocPermille = 300,
                CableFolder = world._folder,
                Connect = world.Connect,
            },
            new Sink<CarEvent>(world, world._carEvents.Writer));
        world._running.Add(world.Car.RunAsync(world._stop.Token));
        if (withStation)
        {
            world._running.Add(world.Station.RunAsync(world._stop.Token));
            await world.StationEventAsync<StationEvent.Online>();
        }

        await world.Car.WaitForNetworkAsync(TestContext.Current.CancellationToken);

        // The station's boot request may still be on its way.
        await world.Time.SettleAsync();
        return world;
    }

    /// <summary>Stops the node at once, lets things happen, and starts it on its data.</summary>
    public async Task RestartNodeAsync(Func<NodeStore, Task> meanwhile)
    {
        _broker = null;
        await _node.DisposeAsync();
        await meanwhile(_store);
        await StartNodeAsync(withRoads: false);
    }

    /// <summary>Waits until the car tells of something of this kind.</summary>
    public async Task<T> CarEventAsync<T>()
        where T : CarEvent
    {
        while (true)
        {
            if (await _carEvents.Reader.ReadAsync(TestContext.Current.CancellationToken)
                is T wanted)
            {
                return wanted;
            }
        }
    }

    /// <param name="slot">Which half hour.</param>
    /// <param name="longer">How much longer than that.</param>
    /// <param name="replaces">The trip that it takes the place of.</param>
    public Task<Reply> ReserveAsync(
        int slot, TimeSpan longer = default, TripId? replaces = null)
    {
        TimeWindow window = Slot(slot);
        return Car.ReserveAsync(
            new ReserveRequest([new LegBody(
                Evse, window with { Until = window.Until.Plus(longer) }, EnergyWh)]),
            TestContext.Current.CancellationToken,
            replaces: replaces is { } old ? new ReplacedTrip(old) : null);
    }

    /// <summary>Asks for a time that somebody may have, and waits for it.</summary>
    public Task<Reply> WaitAsync(TimeWindow window, WaitBody wait) => Car.ReserveAsync(
        new ReserveRequest([new LegBody(Evse, window, EnergyWh)], Wait: wait),
        TestContext.Current.CancellationToken);

    /// <summary>A confirmed trip.</summary>
    public async Task<ReserveReply> ConfirmedAsync(
        int slot, TimeSpan longer = default, TripId? replaces = null)
    {
        Reply reply = await ReserveAsync(slot, longer, replaces);
        Assert.True(reply.Ok, reply.Why);
        Assert.True(reply.TryRead(out ReserveReply? reserved, out string? why), why);
        return reserved;
    }

    /// <summary>From now on the clock runs so fast that a charge takes a second.</summary>
    public void Hurry() => SetClock(DriveFactor);

    /// <summary>The same from when the next session has begun.</summary>
    public void HurryOnceCharging() => Hear = heard =>
    {
        if (heard is StationEvent.SessionStarted)
        {
            Hurry();
        }
    };

    /// <summary>Returns the clock to real speed.</summary>
    public void SlowDown() => SetClock(1);

    /// <summary>Skips to just before a window, and speeds up the clocks of both devices.</summary>
    public async Task ApproachAsync(TimeWindow window)
    {
        await PassUntilAsync(window.From.Plus(TimeSpan.FromMinutes(-2)));
        Hurry();
        await Time.RunUntilAsync(
            () => Car.Clock.Factor == DriveFactor && Station.Clock.Factor == DriveFactor);
    }

    /// <summary>Time passes at once, also for the car and the station.</summary>
    public Task PassUntilAsync(Timestamp time)
    {
        Ledger.Pass(time.Since(Ledger.Now()));
        SetClock(Ledger.State.Clock.Factor);
        CancellationToken stop = TestContext.Current.CancellationToken;
        return Task.WhenAll(
            Car.Clock.WaitUntilAsync(time, stop), Station.Clock.WaitUntilAsync(time, stop));
    }

    /// <param name="reserved">What is driven.</param>
    /// <param name="stop">Switches the car off; default: with the test.</param>
    public async Task DriveAsync(ReserveReply reserved, CancellationToken? stop = null)
    {
        ReservedLegBody leg = reserved.Legs!.Value[0];
        await ApproachAsync(leg.Window);
        Timestamp now = Car.Clock.Now;
        DriveBody drive = new("here", "there", [new EdgeBody("there", "BR-101", 1_000, 60)]);
        StopBody charge = new(
            leg.Evse, LocationId.Parse(
                "br-aaa/site"), "there", "IEC_62196_T2_COMBO", "DC", 60_000,
            leg.Window, now, 300, now, now, 400, leg.EnergyWh, leg.PriceCap);
        PlanBody plan = new(now, now, 300, leg.PriceCap, [drive], [charge]);
        await Car.DriveAsync(
            plan, [leg], stop ?? TestContext.Current.CancellationToken);
    }

    /// <summary>A driver shows his secret at the plug by himself; the car's program sleeps.
    /// </summary>
    public async Task ChargeElsewhereAsync(ReserveReply reserved)
    {
        await ApproachAsync(reserved.Legs!.Value[0].Window);
        PlugIn plug = new(
            "one",
            SocketWorld.Battery(300),
            Car.Clock,
            _folder,
            new Sink<CarEvent>(this, Channel.CreateUnbounded<CarEvent>().Writer))
        {
            Connect = Connect,
        };
        await plug.ChargeAsync(
            reserved.Legs!.Value[0],
            PowerType.Dc,
            Car.Clock.Now,
            TestContext.Current.CancellationToken);
    }

    public async Task<T> StationEventAsync<T>(Func<T, bool>? which = null)
        where T : StationEvent
    {
        while (true)
        {
            StationEvent next = await _stationEvents.Reader.ReadAsync(
                TestContext.Current.CancellationToken);
            if (next is T wanted && (which is null || which(wanted)))
            {
                return wanted;
            }
        }
    }

    /// <summary>Connects another device, which sends only what the test sends.</summary>
    public DeviceLink AddDevice(DeviceKind kind)
    {
        DeviceLink link = new(
            Link(kind, "two") with { Folder = Path.Combine(_folder, $"{kind}-two") });
        _running.Add(RunAsync());
        return link;

        async Task RunAsync()
        {
            await using (link)
            {
                await link.RunAsync(_stop.Token);
            }
        }
    }

    /// <summary>Publishes a second EVSE at the same location, without a station.</summary>
    public EvseId AddSpare()
    {
        Evse first = Ledger.State.Evses[Evse];
        EvseId spare = EvseId.Parse("br-aaa/dc-2");
        Ledger.Submit(first.Published with { Evse = spare, StationKey = null });
        Ledger.Submit(new SetEvseAvailability(spare, Availability.Available, first.AvailableUntil));
        return spare;
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await Task.WhenAll(_running);
        await Car.DisposeAsync();
        await Station.DisposeAsync();
        await _node.DisposeAsync();
        _isOver = true;
        await _flowing;
        await Time.SettleAsync();
        _store.Dispose();
        Ledger.Dispose();
        _stop.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    /// <summary>
    /// Half hours of ledger time on the grid, the first at least ten minutes after the start.
    /// </summary>
    public TimeWindow Slot(int number)
    {
        long gridMs = Rules.Default.GridMs;
        long fromMs = ((_begun.UnixMs / gridMs) + (6 * number)) * gridMs;
        Timestamp from = new(fromMs);
        return new TimeWindow(from, from.Plus(TimeSpan.FromMinutes(30)));
    }

    private Task StartNodeAsync(bool withRoads)
    {
        _node = new BusinessNode(_store, Time.Traffic.Delay(Ledger.Desk), Ledger.Sign, Time.Clock)
        {
            Devices = wired => wired with
            {
                Roads = withRoads ? new(RegionData.BuildRoads()) : wired.Roads,
                Receipts = (trip, _) => Task.FromResult<string?>($"receipt of {trip}"),
                CreateBroker = (log, describe) => _broker = new(log, describe, Time.Clock),
            },
        };
        return _node.StartAsync();
    }

    /// <summary>New rules: with them devices are told the time.</summary>
    private void SetClock(int factor)
    {
        Rules rules = Ledger.State.Rules;
        SetRules next = new(rules with { Version = rules.Version + 1, ClockFactor = factor });
        Assert.Equal(Outcome.Applied, Ledger.Submit(next).Outcome);
    }

    private LinkOptions Link(DeviceKind kind, string id = "one") => new()
    {
        Address = new DeviceAddress(s_company, kind, id),
        Secret = _node.Handlers.Registry.Enroll(kind, id),
        Broker = new IPEndPoint(IPAddress.None, 1),
        Folder = Path.Combine(_folder, DeviceAddress.KindName(kind)),
        Wall = Time.Clock,
        CreateClient = () =>
            new MemoryBroker(Time.Traffic, new(s_company, kind, id), () => _broker),
    };

    private MemoryCable Connect(EvseId evse) => evse == Evse || evse == Miswired
        ? MemoryCable.PlugInto(_plugs, Time.Traffic)
        : throw new DriveFailedException($"{evse} has no cable.");

    private void Publish(PublicKey stationKey) => Ledger.Offer(
        Evse, stationKey, Ledger.Now().Plus(TimeSpan.FromDays(10)));

    private sealed class Sink<T>(TripWorld world, ChannelWriter<T> events) : IProgress<T>
        where T : notnull
    {
        public void Report(T value)
        {
            world.Hear(value);
            events.TryWrite(value);
        }
    }
}
