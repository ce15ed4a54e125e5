using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control;
using Tomada.Node.Control.Duties;
using Tomada.Node.Peers;
using Tomada.Node.Peers.Links;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Hosting.Features;

/// <summary>Adds the health checks of consensus and the ledger.</summary>
internal sealed class LedgerHealthFeature(
    HealthSources health,
    DailyWork daily,
    DiskWatch disk,
    ChainWatch chain,
    PeerNetwork peers,
    NetworkActions network,
    ReplicationLoop loop) : NodeFeature
{
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        LedgerClient client = loop.Desk;
        LedgerFaults faults = new();
        LedgerDuties duties = new(client.Self);
        AdmissionWatch admissions = new(client.Self);
        health.Add(CheckChain);
        health.Add(() => ClockSkew.CheckBlock(client.State, client.WallNow()));
        health.Add(() => admissions.Check(client.State, peers.Reachable, client.WallNow()));
        health.Add(() => faults.Check(client.State, client.Now()));
        daily.Health.Add(() => duties.List(client.State, client.Now()));
        daily.Health.Add(() => VoteDuties.List(
            client.State, client.Self, ListNotAhead(), network.Upgrade(client)));
        daily.Health.Add(() => RulesWatch.Check(client.State));
        health.Add(loop.CheckRules);
        return Task.CompletedTask;
    }

    /// <summary>A company with later blocks may be a member already, and needs no vote.</summary>
    private IEnumerable<CompanyId> ListNotAhead() => peers.Heights.Reported
        .Where(each => each.Value <= loop.Desk.State.Height).Select(each => each.Key);

    private List<HealthFinding> CheckChain()
    {
        LedgerClient client = loop.Desk;
        LedgerState state = client.State;
        PeerWatch links = peers.Watch;
        List<HealthFinding> found = chain.Check(new ChainView(state.Height, [.. state.Members.Keys])
        {
            NetworkHeight = loop.NetworkHeight,
            ClaimedHeight = loop.Recovery.ClaimedHeight,
            HasWork = loop.HasWork,
            IsHalted = client.IsHalted || !state.Edition.IsKnown,
            IsCandidate = !state.Members.ContainsKey(client.Self) && state.Proposals.Values.Any(
                each => each.Change.Joining?.Member.Company == client.Self),
            IsDiskHung = disk.IsHung,
            WhyNotVoting = loop.WhyNotVoting(),
            Votes = client.Votes.Activity,
            Unreachable = [.. links.Unreachable.Select(each => each.Company)],
            Connected = links.Reports,
        });
        links.Report(chain.Own);
        return found;
    }
}
