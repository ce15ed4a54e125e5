using System.Collections.Frozen;
using System.Security.Cryptography;
using System.Text;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Node.Common.Work;
using Tomada.Primitives;

namespace Tomada.Ocpp;

/// <summary>What everything that belongs to one charger works with.</summary>
internal sealed class ChargerParts
{
    private volatile Station? _station;
    private volatile FrozenDictionary<EvseId, ChargerPlugs>? _plugs;
    private volatile ChargerLine? _line;
    private readonly Lock _gate = new();
    private readonly HashSet<string> _warned = [];
    private DateTimeOffset _warnedSince;

    /// <param name="config">Of the charger.</param>
    /// <param name="folder">Its own; created when missing.</param>
    /// <param name="store">The gateway's database.</param>
    /// <param name="options">Of its gateway.</param>
    /// <param name="progress">Told what happens; from any thread.</param>
    public ChargerParts(
        ChargerConfig config, string folder, GatewayStore store, GatewayOptions options,
        IProgress<ChargerEvent> progress)
    {
        Config = config;
        Folder = folder;
        Wall = options.Wall;
        Patience = options.Patience;
        Progress = progress;
        Directory.CreateDirectory(folder);
        MakePrivate(folder);
        Records = new ChargerRecords(store, config.Station);
        Copy = new RecordCopy(folder, Records, Wall);
        DamagedFiles = [.. Copy.Restore(), .. new ReleasedFiles(folder, Records).Move()];
        Array.ForEach(DamagedFiles, path => Odd(ReleasedFiles.Explain(path)));
        Profile = new ChargerProfile(this);
        Contact = new ChargerContact(Wall);
        Starts = new StartOrders(this);
    }

    /// <summary>The current settings. Only free charging changes while the station runs.</summary>
    public ChargerConfig Config { get; set; }

    public RecordCopy Copy { get; }

    /// <summary>Causes a check of the station's transactions and timeouts.</summary>
    public Wakeup Wakeup { get; } = new();

    /// <summary>What the charging station has reported about itself.</summary>
    public ChargerProfile Profile { get; }

    public string Folder { get; }

    public ChargerRecords Records { get; }

    /// <summary>The files of an earlier release that could not be read.</summary>
    public string[] DamagedFiles { get; }

    public TimeProvider Wall { get; }

    public Patience Patience { get; }

    public IProgress<ChargerEvent> Progress { get; }

    public ChargerContact Contact { get; }

    /// <summary>Who may start, because the gateway has said so.</summary>
    public StartOrders Starts { get; }

    /// <summary>The charger as a station of its company.</summary>
    public Station Station => _station ?? throw new InvalidOperationException("no station runs");

    public LedgerClock Clock => Station.Clock;

    /// <summary>Ends what waits.</summary>
    public CancellationToken Stopping { get; set; }

    /// <summary>Whether the station has accepted a power limit of 0 W.</summary>
    public bool HasNoPower => HeldW() == 0;

    /// <summary>Returns the most power that the gateway's limit lets the station draw.</summary>
    public Func<long?> HeldW { get; set; } = () => null;

    public bool IsConnected => _line is { IsGone: false };

    public ChargerPlugs PlugsOf(EvseId evse) => _plugs![evse];

    /// <summary>A station was started, with these plugs.</summary>
    public void Begin(Station station, FrozenDictionary<EvseId, ChargerPlugs> plugs)
    {
        _plugs = plugs;
        _station = station;
    }

    /// <summary>
    /// The newest connection counts: the one before may be half dead. False for one that is taken
    /// up after a newer one.
    /// </summary>
    public bool TryConnect(ChargerLine line)
    {
        lock (_gate)
        {
            if (_line?.Number > line.Number)
            {
                return false;
            }

            _line?.Link.Cut();
            _line = line;
            return true;
        }
    }

    /// <summary>Nobody serves it any more.</summary>
    public void Disconnect() => _line?.Link.Cut();

    /// <summary>Calls the charger, for somebody who waits.</summary>
    public Task<CallEnd> CallAsync(Func<IOcppVersion, Order> order) =>
        CallAsync(order, OcppLimits.CallMax);

    /// <summary>Calls the charger, for nobody who waits, and tells what it answered.</summary>
    public async Task<CallEnd> TellAsync(string what, Func<IOcppVersion, Order> order)
    {
        CallEnd end = await CallAsync(order, OcppLimits.QuietCallMax).ConfigureAwait(false);
        Progress.Report(new ChargerEvent.Answered(Config.Id, what, end.ToString()));
        return end;
    }

    /// <summary>The same, for who does not ask what it answered.</summary>
    public void Tell(string what, Func<IOcppVersion, Order> order) => _ = TellAsync(what, order);

    private Task<CallEnd> CallAsync(Func<IOcppVersion, Order> order, TimeSpan patience)
    {
        if (_line is not { } line)
        {
            return Task.FromResult(CallEnd.None("the charging station is not connected"));
        }

        Order told = order(line.Version);
        return line.Link.CallAsync(told.Action, told.Payload, patience);
    }

    /// <summary>The folder holds the station's key and the secrets of reservations.</summary>
    private void MakePrivate(string folder)
    {
        try
        {
            if (!OperatingSystem.IsWindows())
            {
                File.SetUnixFileMode(
                    folder,
                    UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
            }
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
        {
            Odd($"cannot make {folder} private: {failed.Message} Set its mode to 0700.");
        }
    }

    public void Odd(string why) => Progress.Report(new ChargerEvent.Odd(Config.Id, why));

    /// <summary>Logs a cause that can recur with every message, at most once a minute.</summary>
    public void Warn(string why)
    {
        lock (_gate)
        {
            if (Wall.GetUtcNow() - _warnedSince > OcppLimits.WarningPause)
            {
                _warnedSince = Wall.GetUtcNow();
                _warned.Clear();
            }

            if (_warned.Count == OcppLimits.NotedMax || !_warned.Add(why))
            {
                return;
            }
        }

        Odd(why);
    }

    /// <summary>
    /// The secret of a leg that a tag opens now; null for somebody without a reservation.
    /// </summary>
    public string? SecretOf(string tag, EvseId evse) => PlugCode.TryParse(tag, out string? code)
        && Station.WhyNot(evse, PlugCode.SecretOf(code), Clock.Now) is null
            ? Convert.ToHexStringLower(PlugCode.SecretOf(code))
            : null;

    /// <summary>
    /// The same of a time that is over, and that time: moved into the window when the charger's
    /// clock was off a little, for what begins outside of it nobody pays.
    /// </summary>
    public (string? Secret, DateTimeOffset At) PastSecretOf(
        string tag, EvseId evse, DateTimeOffset at)
    {
        if (PlugCode.TryParse(tag, out string? code))
        {
            byte[] secret = PlugCode.SecretOf(code);
            TimeSpan off = OcppLimits.ClockOffMax / Clock.Factor;
            foreach (DateTimeOffset near in (DateTimeOffset[])
                [at, at + off, at - off])
            {
                if (Station.WhyNot(evse, secret, ToLedger(near), isPast: true) is null)
                {
                    return (Convert.ToHexStringLower(secret), near);
                }
            }
        }

        return (null, at);
    }

    /// <summary>A time of this machine's clock by the ledger's, which may run faster.</summary>
    public Timestamp ToLedger(DateTimeOffset at) =>
        Clock.ToLedger(new(at.ToUnixTimeMilliseconds()));

    /// <summary>Converts a ledger time to this machine's clock.</summary>
    public DateTimeOffset? ToWall(Timestamp? at) =>
        Wall.GetUtcNow() + (at?.Since(Clock.Now) / Clock.Factor);

    /// <summary>Returns the group ID of the reservation that holds an EVSE now, if any.</summary>
    public string? GroupAt(EvseId evse) =>
        Station.TurnOf(evse) is { } turn ? TagOf("group", turn.Leg) : null;

    /// <summary>Returns the EVSE of a connector number, or null if it has none.</summary>
    public ChargerEvse? EvseAt(int connector) =>
        Config.Evses.FirstOrDefault(each => each.Connectors.Contains(connector));

    /// <summary>
    /// A tag that only this gateway can know, the same each time: what a connector is reserved for.
    /// </summary>
    public string TagOf(string label, LegId leg) => PlugCode.Of(HMACSHA256.HashData(
        Encoding.ASCII.GetBytes(Config.Secret), Encoding.ASCII.GetBytes($"{label} {leg}")));
}

/// <summary>A connection and the version that is spoken on it.</summary>
/// <param name="link">The connection.</param>
/// <param name="number">Higher than of every connection that was opened before.</param>
internal sealed class ChargerLine(OcppLink link, long number)
{
    public OcppLink Link => link;

    public long Number => number;

    public required IOcppVersion Version { get; set; }

    public bool IsGone => Link.Gone.IsCancellationRequested;
}
