using System.Net;
using Tomada.Billing.Tests.Stories;
using Tomada.Billing.Tests.World;
using Tomada.DeviceApi;
using Tomada.Node.Sqlite;
using Tomada.Ocpp;

namespace Tomada.Billing.Tests.Tellers;

/// <summary>The real gateway's handling of one charging station, with both links in memory.
/// </summary>
internal sealed class OcppLine(SimulatedNetwork network, string subprotocol, int? onlyEvse = null)
    : IProgress<ChargerEvent>, IAsyncDisposable
{
    private readonly DeviceAddress _address =
        new(SimulatedNetwork.CpoId, DeviceKind.Station, $"one{onlyEvse}");

    private readonly List<Task> _running = [];
    private readonly List<string> _failures = [];
    private CancellationTokenSource _stop = null!;
    private GatewayStore _store = null!;
    private long _connections;

    public string Folder { get; } = Path.Combine(network.Folder, $"cp{onlyEvse}");

    public TimeProvider Wall { get; init; } = network.Time.Clock;

    public Charger Charger { get; private set; } = null!;

    public void Start()
    {
        ChargerConfig config = new(
            $"CP{onlyEvse ?? 1}",
            _address.Id,
            new string('0', 64),
            [
                .. from each in Enumerable.Range(1, Story.Evses)
                   where each == (onlyEvse ?? each)
                   let connector = onlyEvse is null ? each : 1
                   select new ChargerEvse(SimulatedNetwork.EvseOf(each), 50_000, [connector]),
            ],
            Location: new(SimulatedNetwork.CpoId, "site"));
        CompanyLine company = new(_address.Company, new IPEndPoint(IPAddress.None, 1), null)
        {
            CreateClient = () => new MemoryBroker(network, _address),
        };
        GatewayOptions options = new() { ConfigFile = "", Wall = Wall };
        _stop = new CancellationTokenSource();
        Directory.CreateDirectory(Folder);
        _store = new GatewayStore(Database.Open(Folder, GatewayTables.Spec), TimeSpan.Zero);
        Charger = new Charger(config, company, Folder, _store, options, this);
        _running.Add(Charger.RunAsync(_stop.Token));
    }

    /// <summary>Reads the session IDs of the transactions on disk. It causes no write.</summary>
    public List<string> ReadSessions() => _store.Read(change: 0, db => db.Select(
        "SELECT text ->> 'session' FROM records WHERE name GLOB 'transactions/*' "
        + "UNION SELECT json ->> 'session' FROM finished_transactions",
        row => row.GetString(0)));

    public void Connect(MemorySocket socket) => _running.Add(Charger.ServeAsync(
        new OcppSocket(socket),
        OcppVersions.Choose([subprotocol])!,
        ++_connections,
        "memory",
        _stop.Token));

    public void Report(ChargerEvent value)
    {
        _failures.AddRange(value is ChargerEvent.Failed failed ? [failed.Why] : []);
        if (value is ChargerEvent.Odd odd)
        {
            network.Messages.Add((network.Time.Now, "warning", odd.Why));
        }
    }

    /// <summary>Stops the gateway as a crash does, so every change that waits is lost.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        Task all = Task.WhenAll(_running);
        await all.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _running.Clear();
        _store.Dispose();
        _stop.Dispose();
        Assert.Null(all.Exception);
        Assert.Empty(_failures);
    }
}
