using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Control;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Handlers;
using Tomada.Node.Handlers.Plans;
using Tomada.Node.Keys;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.PublicApi;
using Tomada.Node.PublicApi.Following;
using Tomada.Node.PublicApi.Map;
using Tomada.Node.PublicApi.Stations;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Serves the public API, the explorer and the driver app.</summary>
internal sealed partial class PublicApiFeature(
    NodeSettings settings,
    NodeConfig config,
    NodeKeys keys,
    NodeStore store,
    NodeStatus status,
    NodeMetrics metrics,
    HealthSources health,
    DataDirectoryFeature directory,
    PeerFeature peers,
    LedgerFeature ledger,
    DeviceFeature devices,
    DriverAppFeature driverApp,
    NodeTasks tasks,
    TimeProvider clock,
    ILoggerFactory logs) : NodeFeature
{
    /// <summary>Everything that the listener maps, once it has started.</summary>
    public IEnumerable<Endpoint> Routes { get; private set; } = [];

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        ReplicationLoop loop = ledger.Loop;
        DeviceHandlers handlers = devices.Handlers;
        PublicPlanner planner =
            new(ledger.Client, loop.Outlooks, devices.Roads, TripPlanLimits.MemberDrivesMax);
        health.Add(planner.CheckHealth);
        PublicApiHost api = Own(await PublicApiHost.StartAsync(
            config.Http.Listen, ledger.Client, store, loop.Log, metrics, clock,
            logs.CreateLogger<PublicApiHost>(),
            live: new LiveSources(handlers.StationsAsync, () => loop.Outlooks.View, clock)
            {
                Uptime = status.Uptime,
            },
            drivers: new DriverSide(devices.Roads, MapBroker, ResolveMap())
            {
                IsDriverOf = driverApp.Service.IsDriverOf,
            },
            heardOf: peers.Network.ProgramOf,
            isDeciding: () => loop.PendingCount > 0,
            proxies: new TrustedProxies(config.TrustedProxies ?? []),
            follow: new FollowSide
            {
                Forecasts = loop.Outlooks.Recent,
                NetworkHeight = () => loop.NetworkHeight,
                Plan = planner.Plan,
            },
            stop: cancellationToken));
        Routes = api.Routes;
        status.Map = api.Map;
        status.Keys = keys;
        status.Explorer = PageAddress.Of(api.Endpoint);

        // From here on /readyz passes, so everything that the control API needs must be set above.
        status.DevicesRun(new CompanyDevices(
            handlers.Registry, handlers.StationsAsync, handlers.Timeline.TripsOf,
            handlers.Timeline.Find));
        directory.Publish(directory.Endpoints with
        {
            Http = api.Endpoint.ToString(),
            Mqtt = handlers.Broker.Address,
        });
        ILogger logger = logs.CreateLogger<PublicApiHost>();
        LogExplorer(logger, status.Explorer);
        tasks.Add(new PagePublisher(
            ledger.Client,
            PageAddress.Published(config, api.Endpoint, peers.Network.EndPoint),
            () => loop.NetworkHeight,
            clock,
            logs.CreateLogger<PagePublisher>()).RunAsync);
    }

    /// <summary>An unusable map file does not stop the node, which has its own map.</summary>
    private MapConfig? ResolveMap()
    {
        if (config.Map?.File is not { } file)
        {
            return config.Map;
        }

        string path = Path.Combine(Path.GetFullPath(settings.DataDirectory), file);
        if (MapArchive.Read(path, out string? why) is null)
        {
            ILogger logger = logs.CreateLogger<PublicApiHost>();
            LogMapUnusable(logger, path, why);
        }

        return config.Map with { File = path };
    }

    private void MapBroker(IEndpointRouteBuilder routes)
    {
        driverApp.Service.Map(routes);
        if (config.PublicOcpiFeed == true)
        {
            RequestDelegate feed = new PublicFeed(status.Ocpi!.Open().Context).ServeAsync;
            routes.MapGet(PublicFeed.Template, feed);
        }

        (devices.Handlers.Broker as EmbeddedBroker)?.ServeOn(routes);
        if (DeviceListener.Find(settings.DataDirectory, config.Mqtt) is { } external)
        {
            routes.MapRelay(external, clock);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The map file {Path} is not used, because {Why}. Replace it or correct map.file")]
    private static partial void LogMapUnusable(ILogger logger, string path, string? why);

    [LoggerMessage(Level = LogLevel.Information, Message = "The explorer is at {Address}")]
    private static partial void LogExplorer(ILogger logger, Uri address);
}
