using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;

namespace Tomada.Node.Control;

/// <summary>The route for the network's rules and the votes on them.</summary>
internal static class RulesEndpoint
{
    public static void Map(ControlRoutes routes, Func<LedgerClient> ledger) => routes.Get(
        new("/rules", "getRules", StaffRole.Look, "Get the network's rules and proposed changes."),
        _ => Describe(ledger().State));

    private static RulesAnswer Describe(LedgerState state) => new(
        state.Rules,
        Governance.QuorumOf(state.Members.Count),
        [
            .. state.RulesVotes.GroupBy(each => each.Value, each => each.Key.Value)
                .Select(same => new ProposedRulesAnswer(same.Key, [.. same])),
        ],
        Deadlines.Find(state, DeadlineKind.PublicAudit, Deadlines.All));
}
