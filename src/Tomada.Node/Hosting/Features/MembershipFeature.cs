using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Control;
using Tomada.Node.Keys;

namespace Tomada.Node.Hosting.Features;

/// <summary>Carries out membership changes and key rotations, and replaces a lost key.</summary>
internal sealed class MembershipFeature(
    NodeConfig config,
    NodeKeys keys,
    PeerFeature peers,
    LedgerFeature ledger,
    NodeStatus status,
    HealthSources health,
    NodeTasks tasks,
    TimeProvider clock,
    ILogger<MembershipService> logger) : NodeFeature
{
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        ReplicationLoop loop = ledger.Loop;
        status.Recovery = loop.Recovery;
        health.Add(loop.Recovery.Check);
        MembershipService membership =
            new(ledger.Client, config, keys, loop.LostKey, peers.Network, clock, logger);
        health.Add(() => membership.Check(loop.NetworkHeight));
        tasks.Add(membership.RunAsync, restarts: true);
        tasks.Add(
            stop => loop.LostKey.RunAsync(ledger.Client, () => loop.NetworkHeight, clock, stop));
        return Task.CompletedTask;
    }
}
