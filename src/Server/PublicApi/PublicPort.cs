using System.Net;
using Tomada.Common;
using Tomada.Node.Chargers;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Control;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Peers;
using Tomada.Node.Peers.Transport;
using Tomada.Node.PublicApi.Http;
using Tomada.Ocpp;

namespace Tomada.Node.PublicApi;

/// <summary>
/// The listener behind a node's public URL. It passes each path to its protocol, with limits of its
/// own, so that a flood on one path leaves the others room. It outlives restarts of the features,
/// so charging stations stay connected.
/// </summary>
/// <param name="config">The node's settings.</param>
/// <param name="gateway">Serves /ocpp and /plug.</param>
/// <param name="wall">The node's clock.</param>
/// <param name="logger">Receives unexpected exceptions.</param>
public sealed class PublicPort(
    NodeConfig config, RequestDelegate gateway, TimeProvider wall, ILogger logger)
    : IAsyncDisposable
{
    /// <summary>A station that reconnects has two for a moment.</summary>
    private const int WebSockets =
        BrokerLimits.SessionsMax + (2 * OcppLimits.ChargersMax) + PeerLimits.ConnectionsMax;

    private static readonly HealthProbes s_starting = new(() => [HealthProbes.Starting], null);

    private readonly NodeMetrics _metrics = new();
    private readonly AddressShares _cars = new(BrokerLimits.SessionsMax, BrokerLimits.SessionsMax);
    private WebApplication? _server;

    /// <summary>Whether peers and OCPI backends connect here too.</summary>
    internal bool ServesAll => config.OnePortUrl is not null;

    /// <summary>A link never ends by itself, so a stop does not wait for it.</summary>
    internal HandlerSlot Peers { get; } = new(RespondStartingAsync, TimeSpan.Zero);

    internal HandlerSlot Ocpi { get; } = new(RespondStartingAsync, HttpServer.ShutdownTimeout);

    /// <summary>Gets every other path.</summary>
    internal HandlerSlot Api { get; } = new(
        context => s_starting.PassAsync(context, RespondStartingAsync), HttpServer.ShutdownTimeout);

    public async ValueTask DisposeAsync()
    {
        if (_server is not null)
        {
            await _server.StopAsync();
            await _server.DisposeAsync();
        }

        _metrics.Dispose();
    }

    /// <summary>Listens, unless it already does, and returns the bound address.</summary>
    internal async Task<IPEndPoint> ListenAsync(CancellationToken stop)
    {
        if (_server is null)
        {
            _server = Build();
            await _server.ListenAsync("http.listen", stop);
        }

        return HttpServer.EndPointOf(_server, config.Http.Listen);
    }

    private static Task RespondStartingAsync(HttpContext context)
    {
        context.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
        context.Response.Headers.RetryAfter = $"{PublicApiLimits.RetryAfterSeconds}";
        context.Response.ContentType = "text/plain; charset=utf-8";
        return context.Response.WriteAsync(
            "This node is starting, or waiting to join its network.\n", context.RequestAborted);
    }

    private WebApplication Build()
    {
        HttpListenerOptions readers = PublicListener.CreateOptions(
            config.Http.Listen, new TrustedProxies(config.TrustedProxies ?? []), _metrics, logger);
        WebApplication app = HttpServer.Build(readers with
        {
            ConnectionsMax = readers.ConnectionsMax + PublicApiLimits.ReservedConnections,
            Configure = readers.Configure + (builder => builder.WebHost.ConfigureKestrel(
                kestrel => kestrel.Limits.MaxConcurrentUpgradedConnections = WebSockets)),
        });
        MapSockets(app, StationAddress.Path, gateway);
        Branch(app, "/plug", path => path.Use(ReaderPlace.TakeForVisitorAsync).Run(gateway));
        if (ServesAll)
        {
            MapSockets(app, PeerTunnel.Path, Peers.ServeAsync);

            // Each backend has its own limits, and a request without a token ends at once.
            app.MapWhen(
                context => OcpiListener.IsBackendPath(context.Request.Path),
                path => path.Run(Ocpi.ServeAsync));
        }

        app.Run(context => context.Request.Path.StartsWithSegments(BrokerSocket.Path)
            ? ServeCarAsync(context)
            : Api.ServeAsync(context));
        return app;
    }

    private void MapSockets(WebApplication app, string prefix, RequestDelegate serve) =>
        Branch(app, prefix, path => path.UseWebSockets().Run(context =>
        {
            ReaderPlace.GiveBackOf(context);
            return serve(context);
        }));

    /// <summary>Gives a path its own request rate for each address.</summary>
    private void Branch(WebApplication app, string prefix, Action<IApplicationBuilder> configure)
    {
        TokenBuckets<IPAddress> requests =
            new(PublicApiLimits.RatePerSecond, PublicApiLimits.RateBurst, wall);
        app.MapWhen(
            context => context.Request.Path.StartsWithSegments(prefix),
            path => configure(path.Use(next => context =>
                requests.TryTake(Admissions.SiteOf(context.Connection.RemoteIpAddress))
                    ? next(context)
                    : RejectAsync(context))));
    }

    /// <summary>Keeps MQTT from taking the WebSockets of stations and peers.</summary>
    private async Task ServeCarAsync(HttpContext context)
    {
        using IDisposable? place = _cars.TryTake(null);
        await (place is null ? RejectAsync(context) : Api.ServeAsync(context));
    }

    private Task RejectAsync(HttpContext context) =>
        ApiProblem.OfStatus(StatusCodes.Status429TooManyRequests).WriteAsync(context, _metrics);
}
