using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Partners;
using Tomada.Node.Peers;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Exchanges company details with the members, sets default credit limits, and votes for
/// reverse charge.</summary>
internal sealed class PartnerFeature(
    NodeStore store,
    ReplicationLoop loop,
    PeerNetwork peers,
    DailyWork daily) : NodeFeature<DetailsExchange>
{
    public static IServiceCollection Register(IServiceCollection services) => services
        .AddSingleton(PartnerStore.Extension)
        .AddFeature<PartnerFeature, DetailsExchange>();

    public override Task<DetailsExchange> StartAsync(CancellationToken cancellationToken)
    {
        HandlerLedger ledger = HandlerLedger.Of(loop.Desk);
        PartnerStore partners = new(store);
        CreditLimitSetter limits = new(ledger, partners, IsBehind);
        ReverseChargeVoter voter = new(ledger, store, IsBehind);
        LedgerFollower follower = new(ledger, Note, block => Note(block.After));
        daily.Tasks.Add(
            Worker.Loop("members and tariffs", follower.RunAsync, follower.CheckCaughtUp));
        daily.Tasks.Add(voter.CreateWorker());
        if (CreditDefaults.AreAutomatic(ledger.State()))
        {
            daily.Tasks.Add(limits.CreateWorker());
        }

        DetailsExchange exchange = new(store.DataDirectory, partners, ledger, peers.Calls);
        daily.Tasks.Add(exchange.CreateWorker());
        daily.Health.Add(exchange.CheckHealth);
        return Task.FromResult(exchange);

        bool IsBehind() => loop.NetworkHeight > ledger.State().Height;

        void Note(LedgerState state)
        {
            limits.Note(state);
            voter.Note(state);
        }
    }
}
