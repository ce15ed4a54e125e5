using Tomada.Node.Common;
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
    NodeStatus status,
    HealthSources health,
    NodeTasks tasks,
    TimeProvider clock,
    ILogger<PeerNetwork> logger) : NodeFeature
{
    public PeerNetwork Network { get; private set; } = null!;

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        Network = Own(await PeerNetwork.StartAsync(
            config, keys, store, clock, logger, cancellationToken, settings.TakesOver));
        tasks.Watch(Network.Fence.Stale);
        health.Add(Network.Fence.Findings);
        status.Reachable = () => status.Desk is null
            ? Network.Connected.Select(each => each.Member.Company)
            : Network.Reachable;
        health.Add(Network.Watch.Check);
        status.Network = new NetworkActions(config, keys, store, Network, clock);
    }
}
