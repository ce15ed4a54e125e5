using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Configuration;
using Tomada.Node.Control;
using Tomada.Node.Keys;
using Tomada.Node.Peers;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Finds the other companies' nodes and connects to them.</summary>
internal sealed class PeerFeature(
    NodeSettings settings,
    NodeConfig config,
    NodeKeys keys,
    NodeStore store,
    HealthSources health,
    Supervisor tasks,
    TimeProvider clock,
    ILogger<PeerNetwork> logger) : NodeFeature<PeerNetwork>
{
    public static IServiceCollection Register(IServiceCollection services) => services
        .AddFeature<PeerFeature, PeerNetwork>()
        .AddFeature<PeerTunnelFeature>()
        .AddStarted(all => ActivatorUtilities.CreateInstance<NetworkActions>(all))
        .AddRoutes<MembershipEndpoints>(MembershipEndpoints.Map);

    public override async Task<PeerNetwork> StartAsync(CancellationToken cancellationToken)
    {
        PeerNetwork network = await PeerNetwork.StartAsync(
            config, keys, store, clock, logger, cancellationToken, settings.TakesOver, tasks);
        tasks.Watch(network.Fence.Stale);
        health.Add(network.Fence.Findings);
        health.Add(network.Watch.Check);
        return network;
    }
}
