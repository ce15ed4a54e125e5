using Tomada.Node.Control;
using Tomada.Node.Roaming.Disputes;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Stores the statements of disputes, and serves them to other members.</summary>
internal sealed class DisputeFeature(
    NodeStore store, NodeStatus status, PeerFeature peers, TimeProvider clock) : NodeFeature
{
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        status.Statements = new DisputeStatements(store, peers.Network.Calls, clock);
        return Task.CompletedTask;
    }
}
