using Tomada.Api;
using Tomada.Node.Chain;
using Tomada.Node.Chain.Outlooks;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Following;
using Tomada.Node.Handlers.Plans;
using Tomada.Node.Hosting.Features;
using Tomada.Node.PublicApi;
using Tomada.Node.PublicApi.Following;
using Tomada.Node.PublicApi.Stations;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Follower;

/// <summary>Serves the public API and the explorer on a follower.</summary>
internal sealed partial class FollowerApiFeature(
    FollowerOptions options,
    NodeStore store,
    NodeMetrics metrics,
    HealthSources health,
    FollowFeature follow,
    FollowerTelemetryFeature telemetry,
    TimeProvider clock,
    ILogger<PublicApiHost> logger) : NodeFeature
{
    /// <summary>The addresses that the follower listens on.</summary>
    public NodeEndpoints Endpoints { get; private set; } = new(null, null, null, null);

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        Endpoints = Endpoints with { Metrics = telemetry.Endpoint?.ToString() };
        if (options.Listen is { } listen)
        {
            OutlookExchange outlooks = follow.Chain.Outlooks;
            CurrentRoads roads = MapFeature.LoadRoads(options.DataDirectory);
            PublicPlanner planner = new(follow.Client, outlooks, roads);
            health.Add(roads.CheckHealth);
            health.Add(planner.CheckHealth);
            PublicApiHost api = Own(await PublicApiHost.StartAsync(
                listen, follow.Client, store, follow.Chain.Log, metrics, clock, logger,
                live: new LiveSources(
                    _ => Task.FromResult<IReadOnlyList<StationShown>>([]),
                    () => outlooks.View,
                    clock),
                drivers: new DriverSide(roads, _ => { }) { AskActiveAsync = options.IsDriverAsync },
                proxies: new TrustedProxies(options.TrustedProxies),
                follow: new FollowSide
                {
                    Forecasts = outlooks.Recent,
                    Plan = planner.Plan,
                    ListNotActive = telemetry.Probes.ListNotActive,
                    ListOutages = follow.ListOutages,
                    Follower = follow.Loop.Describe,
                    ListenSetting = options.IsCompanyDirectory ? null : "--listen",
                },
                stop: cancellationToken));
            Endpoints = Endpoints with { Http = api.Endpoint.ToString() };
            Uri explorer = PageAddress.Of(api.Endpoint);
            LogExplorer(logger, explorer);
        }

        Endpoints.Save(options.DataDirectory);
    }

    [LoggerMessage(LogLevel.Information, "The explorer is at {Address}")]
    private static partial void LogExplorer(ILogger logger, Uri address);
}
