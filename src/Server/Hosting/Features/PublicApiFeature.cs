using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Configuration;
using Tomada.Node.Control;
using Tomada.Node.Control.Maps;
using Tomada.Node.Devices.Broker;
using Tomada.Node.DriverApp;
using Tomada.Node.Handlers;
using Tomada.Node.Handlers.Plans;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Peers;
using Tomada.Node.PublicApi;
using Tomada.Node.PublicApi.Following;
using Tomada.Node.PublicApi.Stations;
using Tomada.Node.Storage;
using Tomada.Node.Storage.Outages;

namespace Tomada.Node.Hosting.Features;

/// <summary>Serves the public API, the explorer and the driver app.</summary>
internal sealed class PublicApiFeature(
    NodeSettings settings,
    NodeConfig config,
    NodeStore store,
    NodeMetrics metrics,
    HealthSources health,
    HealthMonitor monitor,
    HealthReport report,
    PeerNetwork peers,
    ReplicationLoop loop,
    DeviceHandlers devices,
    DriverAppService driverApp,
    CurrentRoads roads,
    MapBackground background,
    UptimeReport uptime,
    OcpiService ocpi,
    DailyWork daily,
    Supervisor tasks,
    TimeProvider clock,
    ILoggerFactory logs) : NodeFeature<PublicApiHost>
{
    public static IServiceCollection Register(IServiceCollection services) => services
        .AddFeature<PublicApiFeature, PublicApiHost>()
        .AddStarted(all => SiteOf(all.GetRequiredService<PublicApiHost>()))
        .AddRoutes<ReaderTokenEndpoints>(ReaderTokenEndpoints.Map);

    public override async Task<PublicApiHost> StartAsync(CancellationToken cancellationToken)
    {
        PublicPlanner planner = new(loop.Desk, loop.Outlooks, roads);
        health.Add(planner.CheckHealth);
        PublicApiHost api = await PublicApiHost.StartAsync(
            config.Http.Listen, loop.Desk, store, loop.Log, metrics, clock,
            logs.CreateLogger<PublicApiHost>(),
            live: new LiveSources(devices.StationsAsync, () => loop.Outlooks.View, clock)
            {
                Uptime = uptime,
            },
            drivers: new DriverSide(roads, MapBroker, () => background.Current)
            {
                IsDriverOf = driverApp.IsDriverOf,
            },
            heardOf: peers.ProgramOf,
            isDeciding: () => loop.PendingCount > 0,
            proxies: new TrustedProxies(config.TrustedProxies ?? []),
            follow: new FollowSide
            {
                Forecasts = loop.Outlooks.Recent,
                NetworkHeight = () => loop.NetworkHeight,
                Plan = planner.Plan,
                ListNotActive = report.Probes.ListNotActive,
                ListOutages = monitor.ListOutages,
            },
            port: settings.Port,
            stop: cancellationToken);
        tasks.Add(new PagePublisher(
            loop.Desk,
            PageAddress.Published(config, api.Endpoint, peers.EndPoint),
            () => loop.NetworkHeight,
            logs.CreateLogger<PagePublisher>()).CreateWorker());
        return api;
    }

    private void MapBroker(IEndpointRouteBuilder routes)
    {
        if (daily.IsHeld)
        {
            return;
        }

        IEndpointRouteBuilder withSecrets = routes.ForSecrets(config.Mqtt);
        driverApp.Map(withSecrets);
        DriverManifest.Map(routes, () => driverApp.CompanyName);
        if (config.PublicOcpiFeed == true)
        {
            RequestDelegate feed = new PublicFeed(ocpi.Open().Context).ServeAsync;
            routes.MapGet(PublicFeed.Template, feed);
        }

        (devices.Broker as EmbeddedBroker)?.ServeOn(withSecrets);
        if (DeviceListener.Find(settings.DataDirectory, config.Mqtt) is { } external)
        {
            withSecrets.MapRelay(external, clock);
        }
    }

    private static PublicSite SiteOf(PublicApiHost api) =>
        new(PageAddress.Of(api.Endpoint), api.Map);
}
