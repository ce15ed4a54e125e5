using System.Collections.Concurrent;
using System.Net;
using Tomada.Node.Common.Work;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;

namespace Tomada.Testing.Nodes;

/// <summary>A bridge without a node and without modules. Tests add their own routes.</summary>
internal sealed class BridgeRig(TimeProvider? clock = null, HttpMessageHandler? http = null)
    : IAsyncDisposable
{
    public const string Name = "main";

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("tomada-ocpi-");
    private CancellationTokenSource? _stop;
    private Task _running = Task.CompletedTask;

    public static OcpiConnection Waiting { get; } =
        new(Name, OcpiParty.Parse("BR-TOM"), [OcpiParty.Parse("BR-SIM")]);

    /// <summary>Its URLs lead to a <see cref="ScriptedBackend"/>, never to a network.</summary>
    public static OcpiConnection Registered { get; } = Waiting with
    {
        State = ConnectionState.Registered,
        VersionsUrl = $"{ScriptedBackend.Origin}/versions",
        Roles =
        [
            new(OcpiParty.Parse("BR-SIM"), OcpiRole.Cpo),
            new(OcpiParty.Parse("BR-SIM"), OcpiRole.Emsp),
        ],
        Endpoints =
        [
            new(ModuleIds.Locations, OcpiSide.Sender, $"{ScriptedBackend.Origin}/locations"),
            new(ModuleIds.Tokens, OcpiSide.Receiver, $"{ScriptedBackend.Origin}/tokens"),
            new(ModuleIds.Cdrs, OcpiSide.Receiver, $"{ScriptedBackend.Origin}/cdrs"),
        ],
        Tokens = new() { Incoming = "token-in", Outgoing = "token-out" },
    };

    public Action<OcpiContext> Prepare { get; init; } = _ => { };

    /// <summary>The setting ocpi.listen of the next start.</summary>
    public IPEndPoint? Configured { get; set; }

    public ErrorLog Log { get; } = new();

    public OcpiBridge Bridge { get; private set; } = null!;

    public OcpiContext Context => Bridge.Context;

    public Supervisor Tasks { get; private set; } = null!;

    public OcpiPartner Partner => Context.Partners.Find(Name)!;

    public Uri VersionsUrl => new($"{Context.Partners.PublicUrl}/versions");

    /// <summary>Starts or restarts the bridge on its directory.</summary>
    public async Task StartAsync(OcpiConnection? add = null, bool listens = false)
    {
        await StopAsync();
        Tasks?.Dispose();
        Tasks = new Supervisor(clock ?? new StallProofClock(), Log, CancellationToken.None);
        OcpiContext context = new(OcpiDatabase.Open(_directory.FullName), null!, Tasks, Log, http);
        Prepare(context);
        Bridge = new OcpiBridge(context, [], () => false, Configured);
        _stop = new CancellationTokenSource();
        if (listens || Bridge.Listener.Listen is not null)
        {
            IPEndPoint? listen = listens ? Ports.ReserveAddress() : null;
            CancellationToken stop = TestContext.Current.CancellationToken;
            Assert.Null(await Bridge.Listener.StartAsync(listen, null, stop));
        }

        await (add is null ? Task.CompletedTask : context.Partners.AddAsync(add));
        _running = Bridge.RunAsync(_stop.Token);
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        Tasks?.Dispose();
        _directory.Delete(recursive: true);
    }

    private async Task StopAsync()
    {
        if (Interlocked.Exchange(ref _stop, null) is { } stop)
        {
            await stop.CancelAsync();
            await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await Bridge.DisposeAsync();
            stop.Dispose();
        }
    }
}

/// <summary>Stands in for the network. It records each request, and opens no socket.</summary>
internal sealed class ScriptedBackend : HttpMessageHandler
{
    public const string Origin = "https://backend.example";

    /// <summary>The URLs of all requests except pings.</summary>
    public ConcurrentQueue<string> Urls { get; } = [];

    /// <summary>Delays the requests in a simulation.</summary>
    public Traffic? Traffic { get; init; }

    public bool IsDown { get; set; }

    public Func<HttpRequestMessage, Task<HttpResponseMessage>> Respond { get; set; } =
        _ => Task.FromResult(Reply());

    public static HttpResponseMessage Reply(
        JsonNode? data = null, int status = 1000, int http = 200, string? message = null) =>
        new((HttpStatusCode)http)
        {
            Content = new StringContent(new JsonObject
            {
                ["data"] = data,
                ["status_code"] = status,
                ["status_message"] = message,
            }.ToJsonString()),
        };

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        if (Traffic is not null)
        {
            await Traffic.CarryAsync("request to the backend", keepsOrder: false)
                .WaitAsync(cancellationToken);
        }

        if (IsDown)
        {
            throw new HttpRequestException(HttpRequestError.ConnectionError, "Connection refused");
        }

        if (request.RequestUri!.AbsolutePath == "/versions")
        {
            return Reply();
        }

        Urls.Enqueue(request.RequestUri.AbsoluteUri);
        return await Respond(request).WaitAsync(cancellationToken);
    }
}
