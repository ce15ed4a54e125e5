using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;

namespace Tomada.Node.Control;

/// <summary>The routes for the network's rules, the votes on them, and reader tokens.</summary>
internal static class RulesEndpoint
{
    public static void MapRules(this ControlRoutes routes, NodeStatus status)
    {
        routes.Get(
            new("/rules", "getRules", StaffRole.Look,
                "Get the network's rules and proposed changes."),
            _ => Describe(status.RequireLedger().State));
        routes.MapReaderTokens(status);
    }

    private static RulesAnswer Describe(LedgerState state) => new(
        state.Rules,
        Governance.QuorumOf(state.Members.Count),
        [
            .. state.RulesVotes.GroupBy(each => each.Value, each => each.Key.Value)
                .Select(same => new ProposedRulesAnswer(same.Key, [.. same])),
        ]);
}
