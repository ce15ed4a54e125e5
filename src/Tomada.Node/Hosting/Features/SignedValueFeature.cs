using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Control;
using Tomada.Node.Peers;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Keeps, exchanges and verifies signed meter values.</summary>
internal sealed class SignedValueFeature(
    NodeStore store,
    PeerNetwork peers,
    LedgerClient ledger,
    Supervisor tasks,
    TimeProvider clock,
    ILogger<SignedValueService> logger) : NodeFeature<SignedValueService>
{
    public static IServiceCollection Register(IServiceCollection services) => services
        .AddFeature<SignedValueFeature, SignedValueService>()
        .AddSingleton(SignedValueStore.Extension)
        .AddRoutes<SignedValueEndpoints>(SignedValueEndpoints.Map);

    public override Task<SignedValueService> StartAsync(CancellationToken cancellationToken)
    {
        SignedValueService service = new(
           new SignedValueStore(store), HandlerLedger.Of(ledger), peers.Calls,
            clock, logger);
        tasks.Add(
            Worker.Every("signed values", SignedValueLimits.RoundInterval, service.WorkAsync));
        return Task.FromResult(service);
    }
}
