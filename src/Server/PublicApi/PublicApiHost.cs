using System.Net;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Chain.Log;
using Tomada.Node.Common;
using Tomada.Node.Control;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Pages;
using Tomada.Node.Peers;
using Tomada.Node.PublicApi.Blocks;
using Tomada.Node.PublicApi.Export;
using Tomada.Node.PublicApi.Following;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.PublicApi.Map;
using Tomada.Node.PublicApi.Network;
using Tomada.Node.PublicApi.Privacy;
using Tomada.Node.PublicApi.Proofs;
using Tomada.Node.PublicApi.Stations;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.PublicApi;

/// <summary>
/// The public side of a node: the read-only API and the explorer page, over plain HTTP. TLS is the
/// matter of whatever stands in front of it.
/// </summary>
public sealed class PublicApiHost : IAsyncDisposable
{
    private readonly WebApplication _application;

    private PublicApiHost(WebApplication application, IPEndPoint endpoint)
    {
        _application = application;
        Endpoint = endpoint;
    }

    /// <summary>Whether the program was built with its pages.</summary>
    public static bool HasPages => PageFiles.Exist;

    /// <summary>Where it really listens.</summary>
    public IPEndPoint Endpoint { get; }

    /// <summary>Serves the map's routes for another listener.</summary>
    internal RequestDelegate? Map { get; private init; }

    internal IEnumerable<Endpoint> Routes => ((IEndpointRouteBuilder)_application).DataSources
        .SelectMany(each => each.Endpoints);

    /// <summary>Binds and serves until disposed.</summary>
    /// <param name="listen">Port 0 takes a free one.</param>
    /// <param name="desk">The ledger.</param>
    /// <param name="store">The history.</param>
    /// <param name="log">The public log.</param>
    /// <param name="metrics">Counts refusals under border "http".</param>
    /// <param name="wall">The wall clock.</param>
    /// <param name="logger">Receives unexpected exceptions.</param>
    /// <param name="rate">Requests of one address; default
    /// <see cref="AddressRate.Default"/>.</param>
    /// <param name="live">What EVSEs show now; null for what the ledger says alone.</param>
    /// <param name="drivers">What the driver's page needs beside the ledger; null for no places
    /// and no cars.</param>
    /// <param name="heardOf">What was heard of other companies' nodes; null when there are
    /// none.</param>
    /// <param name="isDeciding">Whether transactions wait for their block; null when readers
    /// need not give way.</param>
    /// <param name="proxies">The trusted reverse proxies; null for none.</param>
    /// <param name="follow">What followers need; null for blocks and checkpoints only.</param>
    /// <param name="port">The listener to share; null for one of its own.</param>
    /// <param name="stop">Gives up starting.</param>
    public static async Task<PublicApiHost> StartAsync(
        IPEndPoint listen,
        LedgerClient desk,
        NodeStore store,
        PublicLog log,
        NodeMetrics metrics,
        TimeProvider wall,
        ILogger logger,
        AddressRate? rate = null,
        LiveSources? live = null,
        DriverSide? drivers = null,
        Func<CompanyId, HeardProgram?>? heardOf = null,
        Func<bool>? isDeciding = null,
        TrustedProxies? proxies = null,
        FollowSide? follow = null,
        PublicPort? port = null,
        CancellationToken stop = default)
    {
        WebApplication application = Build(listen, proxies, port, metrics, logger);
        ApiGuard guard = new(metrics, rate ?? AddressRate.Default, wall);
        application.Use(next => context => guard.PassAsync(context, next));
        application.Use(new HealthProbes((follow ??= new()).ListNotActive, null).PassAsync);
        application.Use(ReaderPlace.TakeForVisitorAsync);
        RevokedTokens revoked = new(store.DataDirectory, logger);
        PublicHistory chronicle = new(desk, store, wall);
        LongReads reads = new();
        AuditDelay delay = new(desk, chronicle, store.History, reads);
        string? own = ControlToken.Find(store.DataDirectory);
        application.Use(new ReaderGuard(desk, delay, metrics, revoked, drivers, own).PassAsync);
        ConsensusPriority way = new(isDeciding ?? (() => false), () => desk.State.Height, wall);
        application.Use(way.PassAsync);
        UsePagePolicy(application, desk, () => drivers?.Map?.Invoke().TileOrigin());
        application.UsePages("/", "/drive");
        application.UseWhen(IsLongList, lists => lists.UseResponseCompression());
        CancellationToken stopping = application.Lifetime.ApplicationStopping;
        application.Lifetime.ApplicationStopped.Register(reads.Dispose);
        new PublicRoutes(
            desk,
            chronicle,
            metrics,
            new EventStream(desk, chronicle, reads, wall, stopping),
            new Exports(chronicle, log, reads, stopping),
            reads,
            new StatisticsEndpoints(chronicle, reads, live?.Uptime ?? new(null, wall)),
            new StateEndpoints(desk, store, log),
            new LogEndpoints(desk, log, store, chronicle),
            new WitnessEndpoint(desk, log, metrics),
            new PlaceEndpoints(desk, drivers?.Roads),
            new ConsensusEndpoints(desk, log, heardOf),
            new FollowEndpoints(desk, log, store, reads, follow, wall, stopping),
            new LocationEndpoints(desk, live)).Map(application);
        RequestDelegate map = new MapEndpoints(desk, drivers?.Roads, () => drivers?.Map?.Invoke())
            .ServeOn(application, metrics);
        application.Use(GiveBackPlaceOfCar);
        drivers?.MapBroker(application.MapGroup("").WithMetadata(Audience.Everyone));
        await application.ListenAsync(follow.ListenSetting ?? "http.listen", stop);
        return new(application, await BindAsync(application, listen, port, stop)) { Map = map };
    }

    /// <summary>Stops listening and ends every stream.</summary>
    public async ValueTask DisposeAsync()
    {
        await _application.StopAsync();
        await _application.DisposeAsync();
    }

    /// <summary>A shared port has already applied the forwarded headers.</summary>
    private static WebApplication Build(
        IPEndPoint listen, TrustedProxies? proxies, PublicPort? port, NodeMetrics metrics,
        ILogger logger)
    {
        TrustedProxies own = (port is null ? proxies : null) ?? TrustedProxies.None;
        return HttpServer.Build(
            PublicListener.CreateOptions(listen, own, metrics, logger) with { Inside = port?.Api });
    }

    private static Task<IPEndPoint> BindAsync(
        WebApplication application, IPEndPoint listen, PublicPort? port, CancellationToken stop) =>
        port?.ListenAsync(stop) ?? Task.FromResult(HttpServer.EndPointOf(application, listen));

    private static bool IsLongList(HttpContext context) =>
        context.Request.Path.Value is "/v1/locations" or "/v1/statuses" or "/v1/tariffs"
        || context.Request.Path.StartsWithSegments("/tile/entries");

    private static void UsePagePolicy(
        WebApplication application, LedgerClient ledger, Func<PageOrigin?> tiles)
    {
        application.UseTileServer(tiles);
        application.Use((context, next) =>
        {
            if (context.Request.Path.Value is "/" or "/index.html")
            {
                context.Response.Headers.ContentSecurityPolicy = PagePolicy.Reading(
                    MemberOrigins.Of(ledger.State.Of(Tables.Pages), ledger.Self), tiles());
            }

            return next(context);
        });
    }

    private static Task GiveBackPlaceOfCar(HttpContext context, RequestDelegate next)
    {
        if (context.Request.Path == BrokerSocket.Path)
        {
            ReaderPlace.GiveBackOf(context);
        }

        return next(context);
    }
}
