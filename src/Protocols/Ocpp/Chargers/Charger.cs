using System.Collections.Frozen;
using System.Net;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Node.Common.Work;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Ocpp;

/// <summary>How every charger of a gateway reaches the company.</summary>
/// <param name="Company">Whose they are.</param>
/// <param name="Broker">Where its broker listens.</param>
/// <param name="AuthorityPem">Who signed the broker's certificate; null: no TLS there.</param>
internal sealed record CompanyLine(CompanyId Company, IPEndPoint Broker, string? AuthorityPem)
{
    /// <inheritdoc cref="LinkOptions.IsBrokerInProcess"/>
    public bool IsBrokerInProcess { get; init; }

    /// <inheritdoc cref="LinkOptions.CreateClient"/>
    public Func<MQTTnet.IMqttClient>? CreateClient { get; init; }
}

/// <summary>
/// One charger: on one side its connection, on the other an ordinary station of the company. It
/// fails alone and is started again.
/// </summary>
internal sealed class Charger
{
    private static readonly TimeSpan s_failedPause = TimeSpan.FromSeconds(5);

    private readonly CompanyLine _company;
    private readonly ChargerParts _parts;
    private readonly TransactionHandler _transactions;
    private readonly ConnectorHandler _connectors;
    private readonly ReservationOrders _reservations;
    private readonly ReportHandler _desk;
    private readonly MessageFile _messages;
    private readonly CardMask _mask = new();
    private readonly TaskCompletionSource _ready = Signal.New();

    private readonly bool _isTraced;
    private long _heardAt;
    private long _askedAt;
    private bool _isThere;

    // While only silence can end its rest, a heartbeat and its response need no check.
    private bool _isResting;
    private bool _skipsResponse;

    public Charger(
        ChargerConfig config, CompanyLine company, string folder, GatewayStore store,
        GatewayOptions options, IProgress<ChargerEvent> progress)
    {
        _company = company;
        _parts =
            new ChargerParts(config, folder, store, options, new MaskedEvents(_mask, progress));
        ChargerClock clock = new(folder, options.Wall, options.Patience.LiveFor, _parts.Odd);
        _connectors = new ConnectorHandler(_parts, clock);
        _transactions = new TransactionHandler(
            _parts, clock, _connectors,
            new TransactionStore(
                _parts.Records, RestoredNumbers.FirstOf(folder), _parts.DamagedFiles));
        _reservations = new ReservationOrders(_parts);
        _desk = new ReportHandler(_parts, _transactions, _connectors, _reservations, _mask);
        _reservations.Cannot = () => _parts.Profile.Cannot("reservation");
        _parts.Starts.ConnectorOf = _connectors.ConnectorOf;
        _messages = new MessageFile(folder, options.Wall, _mask);
        Manager = new ChargerManager(_parts, _connectors, _transactions);
        _isTraced = options.IsTraced(config.Id);
    }

    public ChargerConfig Config
    {
        get => _parts.Config;
        set => _parts.Config = value;
    }

    public ChargerManager Manager { get; }

    /// <inheritdoc cref="ChargerParts.DamagedFiles"/>
    public string[] DamagedFiles => _parts.DamagedFiles;

    public RecordCopy Copy => _parts.Copy;

    /// <summary>The ledger's, as its station knows it; null until that is there.</summary>
    public LedgerClock? Clock => _ready.Task.IsCompletedSuccessfully ? _parts.Clock : null;

    private TimeProvider Wall => _parts.Wall;

    private ChargerSeen Seen => _parts.Profile.Seen;

    /// <summary>Works until cancelled, with or without a connection.</summary>
    public async Task RunAsync(CancellationToken ct)
    {
        _parts.Stopping = ct;
        while (!ct.IsCancellationRequested)
        {
            try
            {
                await RunStationAsync(ct).ConfigureAwait(false);
            }
            catch (Exception failed) when (!ct.IsCancellationRequested)
            {
                // Whatever it was, the other chargers go on, and this one begins again as after a
                // power cut: what it must know is on disk.
                _parts.Progress.Report(new ChargerEvent.Failed(Config.Id, failed.ToString()));
                await Task.Delay(s_failedPause, Wall, ct)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }

        _parts.Disconnect();
    }

    /// <summary>Serves a connection until it ends.</summary>
    /// <param name="socket">The connection.</param>
    /// <param name="version">What is spoken on it.</param>
    /// <param name="number">Higher than of every connection that was opened before.</param>
    /// <param name="from">Where it comes from, for people.</param>
    /// <param name="ct">Ends it.</param>
    public async Task ServeAsync(
        OcppSocket socket, IOcppVersion version, long number, string from, CancellationToken ct)
    {
        await _ready.Task.WaitAsync(ct).ConfigureAwait(false);
        using OcppLink link = new(socket, Wall, Heard);
        ChargerLine line = new(link, number) { Version = version };
        ChargerGreeting greeter = new(_parts, Manager, line, _reservations.Look);
        greeter.HoldCalls();
        if (!_parts.TryConnect(line))
        {
            return;
        }

        _parts.Progress.Report(
            new ChargerEvent.Connected(Config.Id, version.Subprotocol, from));
        _parts.Profile.Connected(version.Subprotocol);
        _parts.Contact.Connected();
        _reservations.Connected();
        Manager.Connected(line);
        NoteHeard();
        _parts.Wakeup.Set();
        Task greeting = greeter.RunAsync();
        await link.RunAsync(
            call =>
            {
                greeter.Received(call);
                Manager.Hear(line, call);
                return AnswerAsync(line, call);
            },
            ct).ConfigureAwait(false);
        _parts.Contact.Closed();
        _parts.Wakeup.Set();
        await greeting.ConfigureAwait(false);
        _parts.Progress.Report(new ChargerEvent.Gone(Config.Id));
    }

    /// <summary>A driver shows a leg's secret at one of its EVSEs.</summary>
    public async Task<PlugAnswer> ShowAsync(
        ChargerEvse evse, byte[] secret, bool isFromCode, CancellationToken ct)
    {
        await _ready.Task.WaitAsync(ct).ConfigureAwait(false);
        if (!isFromCode
            && _transactions.HasEnded(secret, Wall.GetUtcNow() - _parts.Patience.SecretRetry))
        {
            return new PlugAnswer(
                PlugState.Refused,
                "An earlier attempt has made this secret public. Enter the reservation's code.");
        }

        return await _parts.Starts.ShowAsync(evse, secret).ConfigureAwait(false);
    }

    private async Task RunStationAsync(CancellationToken ct)
    {
        FrozenDictionary<EvseId, ChargerPlugs> plugs = Config.Evses.ToFrozenDictionary(
            each => each.Id, _ => new ChargerPlugs(_transactions));
        await using Station station = new(
            new StationOptions
            {
                Link = new LinkOptions
                {
                    Address =
                        new DeviceAddress(_company.Company, DeviceKind.Station, Config.Station),
                    Secret = Config.Secret,
                    Broker = _company.Broker,
                    AuthorityPem = _company.AuthorityPem,
                    IsBrokerInProcess = _company.IsBrokerInProcess,
                    CreateClient = _company.CreateClient,
                    Folder = _parts.Folder,
                    Model = Seen.Model is { Length: > 0 } model ? model : "OCPP",
                    Firmware = Seen.Firmware is { Length: > 0 } firmware ? firmware : "?",
                    Wall = Wall,
                },
                Evses = [.. Config.Evses.Select(each => new StationEvse(each.Id, each.PowerMaxW))],
                Records = _parts.Records,
                Plugs = evse => plugs[evse],
                Remote = new(
                    start => _parts.Starts.InviteAsync(EvseOf(start.Evse), start),
                    evse => _transactions.WaitForStopAsync(EvseOf(evse))),
                CardReader = Config.CardReader,
                PlugLateMax = OcppLimits.LateMax,
                LastWordMax = OcppLimits.LateMax,
            },
            new StationListener(this));
        _parts.Begin(station, plugs);

        // The company hears of it while the charger is there, and of nothing that nobody knows.
        await station.CutNetworkAsync().ConfigureAwait(false);
        _isThere = false;
        if (Interlocked.Read(ref _heardAt) == 0
            && Wall.GetUtcNow() - Seen.HeardAt < _parts.Patience.QuietMax)
        {
            // It was there when the gateway ended: what it has begun is not refused meanwhile.
            NoteHeard();
        }

        _transactions.Begin();
        _connectors.Say();
        _ready.TrySetResult();
        await RunUntilAsync(station, ct).ConfigureAwait(false);
    }

    /// <summary>
    /// Cars go on charging while nobody serves their charger: a station that is stopped here writes
    /// no end of their sessions, as if its power were cut, and goes on with them at the next start.
    /// </summary>
    private async Task RunUntilAsync(Station station, CancellationToken ct)
    {
        using CancellationTokenSource stop = new();
        Task running = station.RunAsync(stop.Token);
        Task watching = WatchAsync(station, stop.Token);
        try
        {
            await Task.WhenAny(running, Task.Delay(Timeout.InfiniteTimeSpan, Wall, ct))
                .ConfigureAwait(false);
            await station.CutPowerAsync().ConfigureAwait(false);
        }
        finally
        {
            await stop.CancelAsync().ConfigureAwait(false);
            await watching.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await running.ConfigureAwait(false);
        }
    }

    /// <summary>
    /// The station has its connection to the company while the charger is heard, and until the
    /// company has what was signed.
    /// </summary>
    private async Task WatchAsync(Station station, CancellationToken ct)
    {
        while (true)
        {
            Task pause = Task.Delay(OcppLimits.WatchInterval, Wall, ct);
            Interlocked.Exchange(ref _isResting, false);
            TimeSpan silent = Wall.GetElapsedTime(Interlocked.Read(ref _heardAt));
            bool isHeard =
                Interlocked.Read(ref _heardAt) != 0 && silent < _parts.Patience.SilenceMax;
            _connectors.SetSilent(!isHeard);
            station.SetStaysConnected(isHeard);
            if ((isHeard || !station.IsDelivered) && !_isThere)
            {
                _isThere = true;
                station.Restore();
            }
            else if (!isHeard && station.IsDelivered && _isThere)
            {
                _isThere = false;
                await station.CutNetworkAsync().ConfigureAwait(false);
            }

            if (isHeard && silent > _parts.Patience.SilenceAsked
                && Wall.GetElapsedTime(_askedAt) > OcppLimits.HeartbeatInterval)
            {
                _askedAt = Wall.GetTimestamp();
                _parts.Tell("heartbeat", version => version.Trigger("Heartbeat"));
            }

            Attempt(Manager.Look);
            Attempt(_transactions.Look);
            await pause.ConfigureAwait(false);
            await _parts.Wakeup.WaitAsync(FindDue(station, isHeard), Wall, ct)
                .ConfigureAwait(false);
        }
    }

    /// <summary>A station needs no check before its next message or deadline.</summary>
    private Due FindDue(Station station, bool isHeard)
    {
        if (Manager.HasTimeouts || (!isHeard && (_isThere || !station.IsDelivered)))
        {
            return Due.Now;
        }

        TimeSpan? timeout = _transactions.FindTimeout();
        Interlocked.Exchange(ref _isResting, isHeard && timeout is null);
        TimeSpan? silent = isHeard ? Wall.GetElapsedTime(Interlocked.Read(ref _heardAt)) : null;
        TimeSpan? askIn = _parts.Patience.SilenceAsked - silent;
        TimeSpan repeatIn = OcppLimits.HeartbeatInterval - Wall.GetElapsedTime(_askedAt);
        TimeSpan?[] limits =
        [
            ToWholeSecond(askIn < repeatIn ? repeatIn : askIn),
            _parts.Patience.SilenceMax - silent, timeout, OcppLimits.IdleWatchMax,
        ];
        return Due.In(limits.Min()!.Value);
    }

    /// <summary>Shortens a wait, so that the timers of many stations fire together.</summary>
    private TimeSpan? ToWholeSecond(TimeSpan? wait) => wait - TimeSpan.FromTicks(
        (Wall.GetElapsedTime(0) + wait.GetValueOrDefault()).Ticks % TimeSpan.TicksPerSecond);

    /// <summary>Runs periodic work. After a failure, such as a full disk, the next tick retries.
    /// </summary>
    private void Attempt(Action work)
    {
        try
        {
            work();
        }
        catch (Exception failed) when (!_parts.Stopping.IsCancellationRequested)
        {
            _parts.Warn($"a periodic check failed and will be repeated: {failed.Message}");
            _parts.Wakeup.Set();
        }
    }

    private async Task<byte[]> AnswerAsync(ChargerLine line, OcppFrame.Call call)
    {
        // What a charger says of itself counts more than the subprotocol that it named, or did not.
        line.Version = OcppVersions.OfBoot(call) ?? line.Version;
        return await _desk.AnswerAsync(line.Version, call).ConfigureAwait(false);
    }

    private void Heard(bool isFromCharger, byte[] message)
    {
        if (isFromCharger)
        {
            NoteHeard();
            _parts.Profile.Heard();
            _parts.Contact.Heard();
        }

        bool isRoutine = isFromCharger
            ? Volatile.Read(ref _isResting) && message.AsSpan().IndexOf("\"Heartbeat\","u8) >= 0
            : Volatile.Read(ref _skipsResponse);
        Volatile.Write(ref _skipsResponse, isFromCharger && isRoutine);
        if (!isRoutine)
        {
            _parts.Wakeup.Set();
        }

        Keep(isFromCharger, message);
        if (_isTraced)
        {
            _parts.Progress.Report(
                new ChargerEvent.Wire(Config.Id, isFromCharger, _mask.Message(message)));
        }
    }

    /// <summary>A disk that keeps no messages is no reason to charge nobody.</summary>
    private void Keep(bool isFromCharger, byte[] message)
    {
        try
        {
            _messages.Keep(isFromCharger, message);
        }
        catch (Exception full) when (full is IOException or UnauthorizedAccessException)
        {
            _parts.Odd($"cannot write the message log: {full.Message}");
        }
    }

    private void NoteHeard()
    {
        Interlocked.Exchange(ref _heardAt, Wall.GetTimestamp());
        _connectors.SetSilent(false);
    }

    /// <summary>What the station tells, and what the charger must be told because of it.</summary>
    private void Hear(StationEvent said)
    {
        _parts.Progress.Report(new ChargerEvent.Station(Config.Id, said));
        switch (said)
        {
            case StationEvent.StatusChanged:
                _reservations.Look();
                break;
            case StationEvent.Switched switched:
                Manager.Availability.SwitchForNode(EvseOf(switched.Evse), switched.IsOperative);
                break;
            case StationEvent.Warned warned:
                _parts.Odd(warned.Text);
                break;
            default:
                break;
        }

        _parts.Wakeup.Set();
    }

    private ChargerEvse EvseOf(EvseId id) => Config.Evses.First(each => each.Id == id);

    private sealed class StationListener(Charger charger) : IProgress<StationEvent>
    {
        public void Report(StationEvent value) => charger.Hear(value);
    }
}
