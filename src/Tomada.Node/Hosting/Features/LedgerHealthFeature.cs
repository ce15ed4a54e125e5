using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control;
using Tomada.Node.Peers.Links;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Adds the health checks of consensus and the ledger.</summary>
internal sealed class LedgerHealthFeature(
    HealthSources health,
    HealthMonitor monitor,
    DiskWatch disk,
    NodeStatus status,
    PeerFeature peers,
    LedgerFeature ledger) : NodeFeature
{
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        LedgerClient client = ledger.Client;
        ChainWatch chain = new(client.Self);
        LedgerWatch records = new(client.Self);
        health.Add(() => CheckChain(chain));
        health.Add(() => records.Check(client.State, client.Now()));
        health.Add(status.CheckRules);
        status.ReportedHeight = () => chain.NetworkHeight;
        client.ListOutages = monitor.ListOutages;
        return Task.CompletedTask;
    }

    private List<HealthFinding> CheckChain(ChainWatch chain)
    {
        LedgerClient client = ledger.Client;
        LedgerState state = client.State;
        PeerWatch links = peers.Network.Watch;
        List<HealthFinding> found = chain.Check(new ChainView(state.Height, [.. state.Members.Keys])
        {
            NetworkHeight = ledger.Loop.NetworkHeight,
            HasWork = ledger.Loop.HasWork,
            IsHalted = client.IsHalted() || !state.Edition.IsKnown,
            IsDiskHung = disk.IsHung,
            WhyNotVoting = status.WhyNotVoting(),
            Votes = client.Votes.Activity,
            Unreachable = [.. links.Unreachable.Select(each => each.Company)],
            Connected = links.Reports,
        });
        links.Report(chain.Own);
        return found;
    }
}
