using System.Net;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Handlers;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Contract.Tests;

/// <summary>
/// A company with its real desks and a ledger of its own; its broker is in its own process, or
/// Debian's Mosquitto.
/// </summary>
internal sealed class Company : IAsyncDisposable
{
    public static readonly CompanyId Id = CompanyId.Parse("br-aaa");

    /// <summary>Both modes, for theories.</summary>
    public const string Embedded = "embedded";

    public const string External = "external";

    /// <summary>The same, with TLS between the node and its broker.</summary>
    public const string ExternalTls = "external over TLS";

    private static readonly IPEndPoint s_free = new(IPAddress.Loopback, 0);

    private readonly string _folder = Directory.CreateTempSubdirectory("tomada-").FullName;
    private readonly NodeStore _store;
    private readonly TimeProvider _wall;
    private BusinessNode _node = null!;

    private Company(Rules rules, TimeProvider? wall)
    {
        _wall = wall ?? new StallProofClock();
        Ledger = new LocalLedger(Id, rules);
        _store = BusinessNode.OpenStore(_folder);
    }

    private MosquittoProcess? _mosquitto;
    private ExternalMqttConfig? _external;

    public LocalLedger Ledger { get; }

    public DeviceHandlers Handlers => _node.Handlers;

    /// <summary>Where devices connect in the clear, with a secret or a token.</summary>
    public IPEndPoint Plain => _mosquitto?.Listeners.Plain ?? Handlers.Embedded.EndPoint;

    /// <summary>The same over TLS.</summary>
    public IPEndPoint Tls => _mosquitto?.Listeners.Tls ?? Handlers.Embedded.TlsEndPoint!;

    /// <summary>Where devices connect with a certificate.</summary>
    public IPEndPoint Certificates =>
        _mosquitto?.Listeners.Certificates ?? Handlers.Embedded.TlsEndPoint!;

    public static async Task<Company> StartAsync(
        string mode = Embedded, Rules? rules = null, TimeProvider? wall = null)
    {
        Company company = new(rules ?? Rules.Default, wall);
        if (mode != Embedded)
        {
            CheckLevel.RequireTool("mosquitto", File.Exists(MosquittoProcess.Program));
            company._mosquitto = await MosquittoProcess.StartAsync(company._folder);
            company._external = mode == ExternalTls
                ? company._mosquitto.TlsConfig
                : company._mosquitto.Config;
        }

        await company.StartNodeAsync();
        return company;
    }

    /// <summary>The node's own part ends and begins again; a broker of its own would end with
    /// it.</summary>
    public async Task RestartNodeAsync(Func<Task>? meanwhile = null)
    {
        await _node.DisposeAsync();
        await (meanwhile?.Invoke() ?? Task.CompletedTask);
        await StartNodeAsync();
    }

    /// <summary>The foreign broker forgets what it had in memory; ends when it runs again.
    /// </summary>
    public async Task KillBrokerAsync() => _mosquitto = await _mosquitto!.KillAndStartAsync();

    /// <summary>How many messages on a topic are on disk.</summary>
    public int Kept(string topic) => new DeviceStore(_store).ReadLog(topic).Count;

    private async Task StartNodeAsync()
    {
        _node = new BusinessNode(_store, Ledger.Desk, Ledger.Sign, _wall)
        {
            Devices = wired => wired with
            {
                Listen = s_free,
                ListenTls = s_free,
                ListenWebSocket = s_free,
                External = _external?.Read(_folder),
            },
        };
        await _node.StartAsync();
        if (Handlers.Broker is ExternalBroker external)
        {
            await external.WaitUntilConnectedAsync(Stop);
        }
    }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    /// <summary>A file beside the company's data.</summary>
    public string FileOf(string name) => Path.Combine(_folder, name);

    public async Task<string> EnrollAsync(DeviceKind kind, string id)
    {
        string secret = Handlers.Registry.Enroll(kind, id);
        await HeardAsync();
        return secret;
    }

    public async Task<string> IssueTokenAsync(DeviceKind kind, string id)
    {
        string token = Handlers.Registry.IssueToken(kind, id);
        await HeardAsync();
        return token;
    }

    /// <summary>A changed credential is known to the broker.</summary>
    public Task HeardAsync() => _mosquitto?.ReloadedAsync() ?? Task.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await _node.DisposeAsync();
        if (_mosquitto is not null)
        {
            await _mosquitto.DisposeAsync();
        }

        _store.Dispose();
        Ledger.Dispose();
        Directory.Delete(_folder, recursive: true);
    }
}
