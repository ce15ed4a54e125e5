using Tomada.Node.Chain;
using Tomada.Node.Peers;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Keeps, exchanges and verifies signed meter values.</summary>
internal sealed class SignedValueFeature(
    NodeStore store,
    PeerNetwork peers,
    LedgerClient ledger,
    NodeTasks tasks,
    TimeProvider clock,
    ILogger<SignedValueService> logger) : NodeFeature<SignedValueService>
{
    public override Task<SignedValueService> StartAsync(CancellationToken cancellationToken)
    {
        SignedValueService service = new(
           new SignedValueStore(store), HandlerLedger.Of(ledger), peers.Calls,
            clock, logger);
        tasks.Add(service.RunAsync);
        return Task.FromResult(service);
    }
}
