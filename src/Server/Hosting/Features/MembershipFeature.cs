using Tomada.Node.Chain;
using Tomada.Node.Chain.Recovery;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Configuration;
using Tomada.Node.Control;
using Tomada.Node.Keys;
using Tomada.Node.Peers;

namespace Tomada.Node.Hosting.Features;

/// <summary>Carries out membership changes and key rotations, and replaces a lost key.</summary>
internal sealed class MembershipFeature(
    NodeConfig config,
    NodeKeys keys,
    PeerNetwork peers,
    ReplicationLoop loop,
    HealthSources health,
    Supervisor tasks,
    TimeProvider clock,
    ILogger<MembershipService> logger) : NodeFeature<NetworkRecovery>
{
    public static IServiceCollection Register(IServiceCollection services) => services
        .AddFeature<MembershipFeature, NetworkRecovery>()
        .AddRoutes<RecoveryEndpoints>(RecoveryEndpoints.Map);

    public override Task<NetworkRecovery> StartAsync(CancellationToken cancellationToken)
    {
        health.Add(loop.Recovery.Check);
        MembershipService membership =
            new(loop.Desk, config, keys, loop.LostKey, peers, clock, logger);
        health.Add(() => membership.Check(loop.NetworkHeight));
        tasks.Add(membership.CreateWorker());
        tasks.Add(loop.LostKey.CreateWorker(loop.Desk, () => loop.NetworkHeight, clock));
        return Task.FromResult(loop.Recovery);
    }
}
