using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Configuration;
using Tomada.Node.Keys;
using Tomada.Node.Peers;
using Tomada.Node.Peers.Bootstrap;
using Tomada.Node.Storage;
using Tomada.Replication;

namespace Tomada.Node.Hosting.Features;

/// <summary>Creates or joins the network, unless its genesis is already stored.</summary>
internal sealed class BootstrapFeature(
    NodeConfig config,
    NodeKeys keys,
    NodeStore store,
    PeerNetwork peers,
    NetworkActions actions,
    Supervisor tasks,
    TimeProvider clock,
    ILogger<FoundingService> logger) : NodeFeature<Genesis>
{
    public override async Task<Genesis> StartAsync(CancellationToken cancellationToken)
    {
        NetworkConfig network = config.Network;
        Rules rules = network.CreateRules() with
        {
            ReverseCharge = TaxLaw.TaxesAtBuyer(config.Company.CountryCode) ? true : null,
        };
        FoundingPlan plan = new(
            network.Name, network.Founders, rules, network.Simulated, network.FounderKeys)
        {
            HasCurrency = network.Currency is not null,
        };
        FoundingService founding =
            Own(FoundingService.Start(plan, peers, keys, store, clock, logger));
        actions.Opens(founding);
        // A stale copy has no peers, so it would wait forever.
        await await Task.WhenAny(founding.Founded, peers.Fence.Stale)
            .WaitAsync(cancellationToken);
        tasks.Watch(founding.Completion);
        tasks.AddQueue("bootstrap", () => founding.IsIdle);
        return await founding.Founded;
    }
}
