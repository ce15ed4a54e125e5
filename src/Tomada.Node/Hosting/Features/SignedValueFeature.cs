using Tomada.Node.Chain;
using Tomada.Node.Control;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Keeps, exchanges and verifies signed meter values.</summary>
internal sealed class SignedValueFeature(
    NodeStore store,
    NodeStatus status,
    PeerFeature peers,
    LedgerFeature ledger,
    NodeTasks tasks,
    TimeProvider clock,
    ILogger<SignedValueService> logger) : NodeFeature
{
    public SignedValueService Service { get; private set; } = null!;

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        Service = new SignedValueService(
            new SignedValueStore(store), HandlerLedger.Of(ledger.Client), peers.Network.Calls,
            clock, logger);
        status.SignedValues = Service;
        tasks.Add(Service.RunAsync);
        return Task.CompletedTask;
    }
}
