using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Node.Control;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Bootstrap;
using Tomada.Node.Storage;
using Tomada.Replication;

namespace Tomada.Node.Hosting.Features;

/// <summary>Creates or joins the network, unless its genesis is already stored.</summary>
internal sealed class BootstrapFeature(
    NodeConfig config,
    NodeKeys keys,
    NodeStore store,
    NodeStatus status,
    PeerFeature peers,
    NodeTasks tasks,
    TimeProvider clock,
    ILogger<FoundingService> logger) : NodeFeature
{
    public Genesis Genesis { get; private set; } = null!;

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        NetworkConfig network = config.Network;
        FoundingPlan plan = new(
            network.Name, network.Founders, Rules.Default, network.Simulated, network.FounderKeys);
        FoundingService founding =
            Own(FoundingService.Start(plan, peers.Network, keys, store, clock, logger));
        status.Network?.Opens(founding);
        // A stale copy has no peers, so it would wait forever.
        await await Task.WhenAny(founding.Founded, peers.Network.Fence.Stale)
            .WaitAsync(cancellationToken);
        Genesis = await founding.Founded;
        tasks.Watch(founding.Completion);
    }
}
