using System.Net;
using Tomada.Billing.Tests.Stories;
using Tomada.Billing.Tests.World;
using Tomada.DeviceApi;
using Tomada.Ocpp;

namespace Tomada.Billing.Tests.Tellers;

/// <summary>The real gateway's handling of one charging station, with both links in memory.
/// </summary>
internal sealed class OcppLine(SimulatedNetwork network, string subprotocol)
    : IProgress<ChargerEvent>, IAsyncDisposable
{
    private static readonly DeviceAddress s_address =
        new(SimulatedNetwork.CpoId, DeviceKind.Station, "one");

    private readonly List<Task> _running = [];
    private readonly List<string> _failures = [];
    private CancellationTokenSource _stop = null!;
    private Charger _charger = null!;
    private long _connections;

    public string Folder { get; } = Path.Combine(network.Folder, "cp");

    public void Start()
    {
        ChargerConfig config = new(
            "CP1",
            s_address.Id,
            new string('0', 64),
            [
                .. Enumerable.Range(1, Story.Evses)
                    .Select(each => new ChargerEvse(SimulatedNetwork.EvseOf(each), 50_000, [each])),
            ]);
        CompanyLine company = new(s_address.Company, new IPEndPoint(IPAddress.None, 1), null)
        {
            CreateClient = () => new MemoryBroker(network, s_address),
        };
        GatewayOptions options = new() { ConfigFile = "", Wall = network.Time.Clock };
        _stop = new CancellationTokenSource();
        _charger = new Charger(config, company, Folder, options, this);
        _running.Add(_charger.RunAsync(_stop.Token));
    }

    public void Connect(MemorySocket socket) => _running.Add(_charger.ServeAsync(
        new OcppSocket(socket),
        OcppVersions.Choose([subprotocol])!,
        ++_connections,
        "memory",
        _stop.Token));

    public void Report(ChargerEvent value) =>
        _failures.AddRange(value is ChargerEvent.Failed failed ? [failed.Why] : []);

    /// <summary>Stops the gateway. It can then be started again.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        Task all = Task.WhenAll(_running);
        await all.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _running.Clear();
        _stop.Dispose();
        Assert.Null(all.Exception);
        Assert.Empty(_failures);
    }
}
