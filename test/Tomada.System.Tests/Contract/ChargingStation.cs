using System.Threading.Channels;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Contract.Tests;

/// <summary>
/// A reference station at whose only EVSE a car has plugged in by its reservation.
/// </summary>
internal sealed class ChargingStation : IAsyncDisposable
{
    private const int PowerW = 10_000;
    private const long EnergyWh = 50_000;

    private static readonly EvseId s_evse = new(Company.Id, "dc-1");
    private static readonly byte[] s_secret = Digest.Of([7]).ToArray();

    private readonly Channel<StationEvent> _events = Channel.CreateUnbounded<StationEvent>();
    private readonly CancellationTokenSource _stop = new();
    private readonly StationOptions _options;
    private readonly Station _station;
    private readonly Task _running;
    private Cable? _cable;
    private long _energyWh;

    private ChargingStation(LocalLedger ledger, StationOptions options)
    {
        _options = options;
        _station = new Station(options, new Sink(_events.Writer));

        // A new EVSE is inoperative until it is offered. A connected station could be set to that
        // state, and would then reject the hold.
        ledger.Offer(s_evse, _station.PublicKey, ledger.Now().Plus(TimeSpan.FromDays(10)));
        _running = _station.RunAsync(_stop.Token);
    }

    /// <summary>What the station itself has on disk of its session.</summary>
    public KeptSession Journal => Assert.Single(KeptSession.ReadAll(_options.Link.Folder));

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    /// <summary>Ends when the session has begun.</summary>
    public static async Task<ChargingStation> StartAsync(Company company)
    {
        ChargingStation station = new(company.Ledger, new StationOptions
        {
            Link = new LinkOptions
            {
                Address = new DeviceAddress(Company.Id, DeviceKind.Station, "one"),
                Secret = await company.EnrollAsync(DeviceKind.Station, "one"),
                Broker = company.Plain,
                Folder = company.FileOf("station"),
            },
            Evses = [new StationEvse(s_evse, PowerW)],
            CableFolder = company.FileOf("cables"),
            MeterInterval = TimeSpan.FromMinutes(1),
        });
        await station.HearAsync<StationEvent.Online>();
        TimeWindow window = Reserve(company.Ledger);
        await station.HearAsync<StationEvent.Reserved>();
        SpeedUp(company.Ledger);

        // By its own clock: it refuses whom it sees a moment too early.
        await station._station.Clock.WaitUntilAsync(window.From, Stop);
        await station.PlugAsync();
        return station;
    }

    /// <summary>Power flows until the station has signed so many more readings.</summary>
    public async Task ChargeAsync(int readings)
    {
        using Pacing pace = new(TimeSpan.FromMilliseconds(50));
        while (readings > 0)
        {
            await pace.NextAsync(Stop);
            _energyWh++;
            await SayAsync(CableKind.Draw);
            while (_events.Reader.TryRead(out StationEvent? said))
            {
                readings -= said is StationEvent.Metered ? 1 : 0;
            }
        }
    }

    /// <summary>Ends when the station has signed the end of the session.</summary>
    public async Task UnplugAsync()
    {
        await SayAsync(CableKind.Unplug);
        await HearAsync<StationEvent.SessionEnded>();
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await (_cable?.DisposeAsync() ?? default);
        await _station.DisposeAsync();
        _stop.Dispose();
    }

    /// <summary>
    /// Makes a ledger minute last half a second. A slow machine would miss the deadlines of a
    /// reservation at this speed, so call it afterwards.
    /// </summary>
    private static void SpeedUp(LocalLedger ledger)
    {
        Rules rules = ledger.State.Rules;
        SetRules faster = new(rules with { Version = rules.Version + 1, ClockFactor = 120 });
        Assert.Equal(Outcome.Applied, ledger.Submit(faster).Outcome);
    }

    private async Task HearAsync<T>()
        where T : StationEvent
    {
        while (await _events.Reader.ReadAsync(Stop) is not T)
        {
            // It says much else.
        }
    }

    /// <summary>From now on, and longer than any machine needs.</summary>
    private static TimeWindow Reserve(LocalLedger ledger)
    {
        long gridMs = ledger.State.Rules.GridMs;
        Timestamp from = new(((ledger.Now().UnixMs / gridMs) + 2) * gridMs);
        TimeWindow window = new(from, from.Plus(TimeSpan.FromHours(20)));
        LegRequest request = new(
            s_evse, window, EnergyWh, ledger.State.TariffHashes.Values.Single(),
            new Money(100_000, Currency.Brl), LegRequest.HashSecret(s_secret));
        Submission proposed = ledger.Submit(new ProposeTrip(
            Digest.Of([8]), PriorityClass.Normal, ledger.State.Rules.DecisionMaxMs, [request]));
        Assert.Equal(Outcome.Applied, proposed.Outcome);
        return window;
    }

    private async Task PlugAsync()
    {
        _cable = await Cable.PlugAsync(
            _options.CableFolder, s_evse, TimeProvider.System, Stop);
        await _cable.SendAsync(
            new CableLine(CableKind.Plug, Secret: Convert.ToHexStringLower(s_secret)), Stop);
        CableLine? answer = await _cable.ReadAsync(Stop);
        Assert.True(answer?.Kind == CableKind.Started, answer?.Why);
    }

    private Task SayAsync(CableKind kind) =>
        _cable!.SendAsync(new CableLine(kind, EnergyWh: _energyWh, PowerW: PowerW), Stop);

    private sealed class Sink(ChannelWriter<StationEvent> events) : IProgress<StationEvent>
    {
        public void Report(StationEvent value) => events.TryWrite(value);
    }
}
