using System.Net;
using System.Threading.Channels;
using Microsoft.Extensions.Time.Testing;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Testing.Nodes;

/// <summary>
/// A car and a socket on a real cable, under a clock that jumps as it does for a process that waits
/// for its turn.
/// </summary>
internal sealed class SocketWorld : IAsyncDisposable
{
    public const int UsualFactor = 1_800;

    private static readonly Timestamp s_noon = Timestamp.Parse("2026-11-23T12:00:00Z");
    private static readonly EvseId s_evse = EvseId.Parse("br-aaa/dc-1");
    private static readonly byte[] s_secret = Digest.Of([1]).ToArray();
    private static readonly VehicleModel s_vehicle = new(
        "car", "Car", 60_000, new Consumption(80, 70, 500),
        [new CurvePoint(0, 100_000), new CurvePoint(1000, 30_000)], 11_000,
        [ConnectorStandard.Iec62196T2Combo]);

    private readonly string _folder = Directory.CreateTempSubdirectory("tomada-").FullName;
    private readonly FakeTimeProvider _wall = new(s_noon.ToDateTimeOffset());
    private readonly CancellationTokenSource _stop = new();
    private readonly Channel<StationEvent> _events = Channel.CreateUnbounded<StationEvent>();
    private readonly Channel<EvseStatus> _shown = Channel.CreateUnbounded<EvseStatus>();
    private readonly Channel<TransactionPhase> _phases =
        Channel.CreateUnbounded<TransactionPhase>();

    private readonly Channel<int> _limits = Channel.CreateUnbounded<int>();
    private readonly long _energyWh;
    private readonly int _factor;
    private readonly DeviceLink _link;
    private readonly StationKey _key;
    private readonly SessionJournal _journal;
    private readonly Task _running;

    public SocketWorld(long energyWh, int factor = UsualFactor, IPlugSource? plugs = null)
    {
        _energyWh = energyWh;
        _factor = factor;
        LinkOptions link = new()
        {
            Address = new DeviceAddress(s_evse.Company, DeviceKind.Station, "one"),
            Secret = "none: nothing here connects",
            Broker = new IPEndPoint(IPAddress.Loopback, 1),
            Folder = _folder,
            Wall = _wall,
        };
        _link = new DeviceLink(link);
        _link.Learn(
            new NodeBody(true, 1, s_noon, factor, [1], Digest.Of([1])), s_noon);
        _key = StationKey.LoadOrCreate(_folder);
        _journal = new SessionJournal(_folder);
        StationOptions options = new()
        {
            Link = link,
            Evses = [new StationEvse(s_evse, 60_000)],
            CableFolder = _folder,
            Plugs = plugs is null ? null : _ => plugs,
            PlugLateMax = plugs is null ? ClientLimits.PlugLateMax : TimeSpan.FromDays(1),
        };
        Socket = new StationSocket(new SocketParts(
            options.Evses[0], options, _link, new SessionSigner(_key, _link), _journal,
            new Sink(this), new PowerSupply(),
            new AdHocJournal(new StationFiles(_folder), new PowerSupply()),
            new AcceptedCards(_link.Clock)));
        Reserve();
        _running = Socket.RunAsync(_stop.Token);
    }

    /// <summary>From half an hour after the start on, for half an hour.</summary>
    public static TimeWindow Window { get; } =
        new(s_noon.Plus(TimeSpan.FromMinutes(30)), s_noon.Plus(TimeSpan.FromMinutes(60)));

    public StationSocket Socket { get; }

    /// <summary>What the car of the reservation shows.</summary>
    public static string Secret => Convert.ToHexStringLower(s_secret);

    private static LegId Leg => new(new TripId(Digest.Of([1])), 1);

    public static Battery Battery(int socPermille) =>
        new(s_vehicle, s_vehicle.WhAt(socPermille));

    /// <param name="habits">What the driver does; default: leaves when it is done.</param>
    /// <param name="ready">When the car could plug in; default: before its window.</param>
    /// <param name="walksIn">Whether it has no reservation to show.</param>
    /// <param name="ahead">How far the car's clock is ahead of the station's.</param>
    public Task<Timestamp> Charge(
        PlugHabits? habits = null, Timestamp? ready = null, bool walksIn = false,
        TimeSpan ahead = default)
    {
        LedgerClock clock = new(_wall);
        clock.Set(s_noon.Plus(ahead), s_noon, _factor);
        PlugIn plug = new("car", Battery(300), clock, _folder, new Limits(_limits), habits);
        ReservedLegBody leg =
            new(
                Leg, s_evse,
                walksIn ? new TimeWindow(s_noon, s_noon.Plus(TimeSpan.FromHours(3))) : Window,
                _energyWh, Digest.Zero, Money.Zero(Currency.Brl),
                walksIn ? [] : s_secret);
        return plug.ChargeAsync(
            leg, PowerType.Dc, ready ?? s_noon, TestContext.Current.CancellationToken);
    }

    /// <summary>What the company says of the leg, again after each connection.</summary>
    public void Reserve(bool? retries = null) =>
        Assert.Equal(ReplyCode.Ok, Socket.Reserve(new ReserveCommand(
            Leg, s_evse, Window, 900_000, LegRequest.HashSecret(s_secret), _energyWh, retries)));

    /// <summary>What it says when the driver has reserved more.</summary>
    public void Extend(TimeSpan more, long energyWh) =>
        Assert.Equal(ReplyCode.Ok, Socket.Reserve(new ReserveCommand(
            Leg, s_evse, Window with { Until = Window.Until.Plus(more) }, 900_000,
            LegRequest.HashSecret(s_secret), energyWh)));

    /// <summary>So much time passes on the ledger clock at once.</summary>
    public void Advance(TimeSpan ledger) => _wall.Advance(ledger / _factor);

    public Task StartedAsync() => EventAsync<StationEvent.SessionStarted>();

    /// <summary>Waits until the station tells of something of this kind.</summary>
    public async Task<T> EventAsync<T>(Func<T, bool>? which = null)
        where T : StationEvent
    {
        while (true)
        {
            StationEvent next =
                await _events.Reader.ReadAsync(TestContext.Current.CancellationToken);
            if (next is T wanted && (which is null || which(wanted)))
            {
                return wanted;
            }
        }
    }

    public async Task<EvseStatus[]> ShownAsync(int count)
    {
        EvseStatus[] shown = new EvseStatus[count];
        for (int i = 0; i < count; i++)
        {
            shown[i] =
                await _shown.Reader.ReadAsync(TestContext.Current.CancellationToken);
        }

        return shown;
    }

    /// <summary>Waits until the transaction is shown to stand there.</summary>
    public async Task PhaseAsync(TransactionPhase phase)
    {
        while (await _phases.Reader.ReadAsync(TestContext.Current.CancellationToken) != phase)
        {
        }
    }

    /// <summary>Minutes pass one by one, each with its sample.</summary>
    public async Task<IReadOnlyList<StationEvent.Sampled>> StepAsync(int minutes)
    {
        List<StationEvent.Sampled> samples = [];
        for (int i = 0; i < minutes; i++)
        {
            Advance(TimeSpan.FromMinutes(1));
            samples.Add(await EventAsync<StationEvent.Sampled>());
        }

        return samples;
    }

    /// <summary>Messages that were signed and not read here yet.</summary>
    public int Signed => _journal.Unsent.Count;

    /// <summary>Everything that was signed of the session, to its end.</summary>
    public async Task<SessionBody[]> AllAsync()
    {
        List<SessionBody> all = [];
        while (all is not [.., { Event: SessionEvent.Ended }])
        {
            all.Add(await _journal.Unsent.ReadAsync(TestContext.Current.CancellationToken));
        }

        return [.. all];
    }

    /// <summary>Waits until the car knows of a limit.</summary>
    public async Task LimitedAsync(int powerW) => Assert.Equal(
        powerW, await _limits.Reader.ReadAsync(TestContext.Current.CancellationToken));

    public async Task<SessionBody> LastAsync()
    {
        while (true)
        {
            SessionBody next =
                await _journal.Unsent.ReadAsync(TestContext.Current.CancellationToken);
            if (next.Event == SessionEvent.Ended)
            {
                return next;
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _running.ContinueWith(_ => { }, TaskScheduler.Default);
        await _link.DisposeAsync();
        _key.Dispose();
        _stop.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    private sealed class Sink(SocketWorld world) : IProgress<StationEvent>
    {
        public void Report(StationEvent value)
        {
            if (value is StationEvent.StatusChanged changed)
            {
                world._shown.Writer.TryWrite(changed.Status);
                world._phases.Writer.TryWrite(changed.Phase);
            }

            world._events.Writer.TryWrite(value);
        }
    }

    private sealed class Limits(Channel<int> limits) : IProgress<CarEvent>
    {
        public void Report(CarEvent value)
        {
            if (value is CarEvent.Limited limited)
            {
                limits.Writer.TryWrite(limited.PowerMaxW);
            }
        }
    }
}
