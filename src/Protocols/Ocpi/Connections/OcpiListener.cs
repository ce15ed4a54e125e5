using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Http.Features;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Configuration;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>
/// The port on which backends reach the node. Unless <c>tomada.json</c> names its address, that is
/// in <c>ocpi.db</c> and can change while the node runs. A port that is in use does not stop the
/// node. Thread-safe.
/// </summary>
internal sealed class OcpiListener : IAsyncDisposable
{
    /// <summary>Without a choice, the node takes the first free loopback port from here.</summary>
    private const int FirstPort = 8480;

    private const int PortsTried = 20;

    private readonly SemaphoreSlim _changing = new(1);
    private readonly Database _database;
    private readonly OcpiPartners _partners;
    private readonly OcpiServer _requests;
    private readonly bool _isConfigured;
    private readonly string? _stored;
    private WebApplication? _server;

    public OcpiListener(
        Database database, OcpiPartners partners, OcpiServer requests, IPEndPoint? configured,
        PageOrigin? site)
    {
        DefaultUrl = site is null ? null : $"{site}/ocpi";
        (_database, _partners, _requests) = (database, partners, requests);
        _isConfigured = configured is not null;
        (_stored, string? url) = database.Read(db => db.Select(
            "SELECT listen, url FROM listener",
            row => (row.GetString(0), row.IsDBNull(1) ? null : row.GetString(1))))
            .SingleOrDefault();
        if ((configured ?? (_stored is null ? null : IPEndPoint.Parse(_stored))) is { } listen)
        {
            Use(listen, url);
        }
    }

    /// <summary>The configured or stored address; null before the first start.</summary>
    public IPEndPoint? Listen { get; private set; }

    /// <summary>The URL that the operator set; null if it follows from the address.</summary>
    public string? ChosenUrl { get; private set; }

    /// <summary>The URL below the node's public URL; null without onePort.</summary>
    public string? DefaultUrl { get; }

    /// <summary>Why the stored address cannot be used; null if it can.</summary>
    public string? Failure { get; private set; }

    /// <summary>Returns whether a path is for backends. Others are the public feed's.</summary>
    public static bool IsBackendPath(PathString path) =>
        path.StartsWithSegments("/ocpi", StringComparison.Ordinal)
        && path.Value!.Split('/', StringSplitOptions.RemoveEmptyEntries)
            is [_, _] or [_, _, "credentials" or "sender" or "receiver", ..];

    /// <summary>Serves a request that the public listener has accepted.</summary>
    public Task ServePublicAsync(HttpContext http)
    {
        http.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize =
            OcpiLimits.BodyBytesMax;
        return new RequestFailures(
            OptionsOf(Listen!), _requests.HandleAsync,
            http.RequestServices.GetRequiredService<IHostApplicationLifetime>()).PassAsync(http);
    }

    /// <summary>Listens, and stores the address. After a failure nothing has changed.</summary>
    /// <param name="listen">Null keeps the address. Port 0 takes a free port and keeps it.</param>
    /// <param name="url">Null keeps the public URL, and "" removes it.</param>
    /// <param name="ct">Cancels the start.</param>
    /// <returns>Why it failed, or null.</returns>
    public async Task<string?> StartAsync(IPEndPoint? listen, string? url, CancellationToken ct)
    {
        await _changing.WaitAsync(ct);
        try
        {
            IPEndPoint? wanted = listen ?? Listen;
            if (_isConfigured && !wanted!.Equals(Listen))
            {
                return $"ocpi.listen in tomada.json sets the address to {Listen}. Change it there, "
                    + "and restart the node.";
            }

            if (_server is null || !wanted!.Equals(Listen))
            {
                (IPEndPoint? bound, string? why) = await MoveAsync(wanted, ct);
                Failure = bound is null && listen is not null ? Failure : why;
                if (bound is null)
                {
                    return why;
                }

                wanted = bound;
            }

            url = url is null ? ChosenUrl : url.Length == 0 ? null : url.TrimEnd('/');

            // The other machine of a pair may still use the stored address.
            await _database.WriteAsync(db => db.Execute(
                "INSERT OR REPLACE INTO listener VALUES (1, ?1, ?2)",
                (_isConfigured ? _stored : null) ?? wanted.ToString(),
                (object?)url ?? DBNull.Value));
            Use(wanted, url);
            return null;
        }
        finally
        {
            _changing.Release();
        }
    }

    /// <summary>Requests the public URL without a token. Returns why that did not reach this
    /// listener, or null.</summary>
    public async Task<string?> WhyUnreachableAsync(CancellationToken ct)
    {
        string id = Guid.NewGuid().ToString();
        using HttpRequestMessage request = new(HttpMethod.Get, $"{_partners.PublicUrl}/versions");
        request.Headers.Add("X-Request-ID", id);
        using CancellationTokenSource timeout = new(OcpiLimits.RequestTimeout, _partners.Clock);
        using CancellationTokenSource both =
            CancellationTokenSource.CreateLinkedTokenSource(ct, timeout.Token);
        _requests.Probes[id] = false;
        try
        {
            using HttpResponseMessage response = await _partners.Http.SendAsync(
                request, HttpCompletionOption.ResponseHeadersRead, both.Token);
            return _requests.Probes[id]
                ? null
                : $"the response, HTTP {(int)response.StatusCode}, is not from that endpoint";
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            return "there was no response in time";
        }
        catch (HttpRequestException failure)
        {
            return failure.GetBaseException().Message.TrimEnd('.');
        }
        finally
        {
            _requests.Probes.TryRemove(id, out _);
        }
    }

    /// <summary>Keeps trying to listen on the stored address until that succeeds.</summary>
    public Task RunAsync(CancellationToken ct)
    {
        // Adding a connection starts the listener, so a bridge that only prunes opens no port.
        int failures = 0;
        return _partners.All.IsEmpty
            ? Task.CompletedTask
            : _partners.Work.RunAsync("listener", TryAsync, ct);

        async Task<Due> TryAsync(CancellationToken stop)
        {
            if (Listen is null || await StartAsync(null, null, stop) is not { } why)
            {
                return Due.Done;
            }

            if (++failures == 1)
            {
                _partners.Logger.ListenFailed(why);
            }

            return Due.In(OcpiWork.Retry.After(Math.Min(failures, 5)));
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _changing.WaitAsync();
        await StopAsync(_server);
        _server = null;
        _changing.Dispose();
    }

    private static async Task StopAsync(WebApplication? server)
    {
        if (server is not null)
        {
            await server.StopAsync(CancellationToken.None);
            await server.DisposeAsync();
        }
    }

    private void Use(IPEndPoint listen, string? url)
    {
        (Listen, ChosenUrl) = (listen, url);
        _partners.PublicUrl = url ?? DefaultUrl ?? $"{PageAddress.Of(listen)}ocpi";
    }

    private async Task<(IPEndPoint?, string?)> MoveAsync(IPEndPoint? wanted, CancellationToken ct)
    {
        // Two addresses with one port can overlap, so the old one must close first.
        bool closesFirst = _server is not null && wanted?.Port == Listen?.Port;
        await StopAsync(closesFirst ? Interlocked.Exchange(ref _server, null) : null);
        string? why = null;
        IEnumerable<IPEndPoint> defaults = Enumerable.Range(FirstPort, PortsTried)
            .Select(port => new IPEndPoint(IPAddress.Loopback, port));
        foreach (IPEndPoint each in wanted is null ? defaults : [wanted])
        {
            why = await BindAsync(each, ct);
            if (why is null)
            {
                return (HttpServer.EndPointOf(_server!, each), null);
            }
        }

        Failure = closesFirst ? await BindAsync(Listen!, ct) : Failure;
        return (null, why);
    }

    private HttpListenerOptions OptionsOf(IPEndPoint listen) =>
        new("OCPI listener", listen, OcpiLimits.BodyBytesMax, _partners.Logger)
        {
            ConnectionsMax = OcpiLimits.SocketsMax,
            HasPrivateData = true,
            WriteErrorAsync = _requests.WriteErrorAsync,
        };

    private async Task<string?> BindAsync(IPEndPoint listen, CancellationToken ct)
    {
        WebApplication server = HttpServer.Build(OptionsOf(listen));
        server.Run(_requests.HandleAsync);
        try
        {
            await server.StartAsync(ct);
        }
        catch (Exception failure) when (failure is IOException or SocketException)
        {
            await server.DisposeAsync();
            return $"The node cannot listen for OCPI on {listen}: "
                + $"{failure.GetBaseException().Message.TrimEnd('.')}. Free the port, or choose "
                + $"another with {(_isConfigured ? "ocpi.listen" : "'tomada ocpi listen'")}.";
        }

        await StopAsync(Interlocked.Exchange(ref _server, server));
        return null;
    }
}
