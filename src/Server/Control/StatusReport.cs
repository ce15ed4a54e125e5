using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Peers;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>Describes the node's state, also while its network does not exist yet.</summary>
internal sealed class StatusReport(
    NodeConfig config,
    CounterTotals totals,
    HealthReport health,
    ChainWatch chain,
    Started<PeerNetwork> peers,
    Started<NetworkActions> network,
    Started<ReplicationLoop> replication)
{
    public StatusAnswer Describe() =>
        replication.Current is { } loop ? DescribeRunning(loop) : DescribeFounding();

    private static string[] Names(IEnumerable<CompanyId>? companies) =>
        [.. (companies ?? []).Select(each => each.Value).Order(StringComparer.Ordinal)];

    private StatusAnswer DescribeFounding()
    {
        string[] connected = Names(peers.Current?.Connected.Select(each => each.Member.Company));
        return new StatusAnswer(
            config.Company.Value, network.Current?.Phase ?? "FOUNDING", [.. connected], "", 0, "",
            "", 1, "", [], [.. connected], 0, totals.Snapshot())
        {
            Health = health.ListProblems(),
        };
    }

    private StatusAnswer DescribeRunning(ReplicationLoop loop)
    {
        LedgerState state = loop.Desk.State;
        return new StatusAnswer(
            config.Company.Value,
            "RUNNING",
            [],
            state.Network.ToString(),
            state.Height,
            state.Tip.ToString(),
            state.StateRoot.ToString(),
            state.Clock.Factor,
            loop.Desk.Now().ToString(),
            [.. state.Members.Keys.Select(each => each.Value)],
            [.. Names(peers.Require().Reachable)],
            loop.PendingCount,
            totals.Snapshot())
        {
            Guilty =
            [
                .. state.Guilts.Keys.Concat(state.HeadGuilts.Keys)
                    .Select(each => each.Guilty.Value).Distinct(),
            ],
            NotVoting = loop.WhyNotVoting(),
            // The heartbeats report a height even if the loop is blocked.
            NetworkHeight =
                Math.Max(state.Height, Math.Max(loop.NetworkHeight, chain.NetworkHeight)),
            Problems = [.. loop.CheckRules().Select(each => each.Message)],
            Health = health.ListProblems(),
        };
    }
}
