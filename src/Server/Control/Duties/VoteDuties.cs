using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Control.Duties;

/// <summary>Finds the changes to the network on which a member has not voted.</summary>
internal static class VoteDuties
{
    private const string Page = "network/votes";

    /// <param name="state">The latest state.</param>
    /// <param name="self">The member.</param>
    /// <param name="connected">The connected members and candidates.</param>
    /// <param name="upgrade">The members' support for the next edition.</param>
    public static IEnumerable<HealthFinding> List(
        LedgerState state, CompanyId self, IEnumerable<CompanyId> connected, UpgradeAnswer upgrade)
    {
        if (!state.Members.ContainsKey(self))
        {
            return [];
        }

        return
        [
            .. ListProposals(state, self), .. ListCandidates(state, connected),
            .. ListRules(state, self), .. ListUpgrade(self, upgrade),
        ];
    }

    private static IEnumerable<HealthFinding> ListProposals(LedgerState state, CompanyId self) =>
        from each in state.Proposals
        let change = each.Value.Change
        where !change.IsOwnWill && !MemberChanges.IsApproved(state.Members, each.Value)
        where !MemberChanges.VotesOf(state.Members, each.Value).Contains(self)
        let company =
            change.Joining?.Member.Company ?? change.Leaving ?? KeyChanges.Of(change)?.Company
        select Vote(
            $"{each.Key}", $"A proposal about the membership of {company} waits for your vote.",
            new("voteOnMember", Page, company));

    private static IEnumerable<HealthFinding> ListCandidates(
        LedgerState state, IEnumerable<CompanyId> connected) =>
        from company in connected
        where !state.Members.ContainsKey(company) && !state.Parties.ContainsKey(company)
        where !state.Proposals.Values.Any(x => x.Change.Joining?.Member.Company == company)
        select Vote(
            company.Value, $"{company} wants to join the network.", new("admit", Page, company));

    private static IEnumerable<HealthFinding> ListRules(LedgerState state, CompanyId self) =>
        from same in state.RulesVotes.GroupBy(each => each.Value, each => each.Key)
        where !same.Contains(self) && same.Key.Edition == state.Rules.Edition
        select Vote(
            $"rules/{same.First()}", $"{same.First()} proposes a change to the network rules.",
            new("voteOnRules", $"{Page}/rules", same.First()));

    private static IEnumerable<HealthFinding> ListUpgrade(CompanyId self, UpgradeAnswer upgrade)
    {
        if (upgrade.Next is null || upgrade.Votes.Contains(self.Value) || upgrade.LeftBehind.Any())
        {
            yield break;
        }

        yield return Vote(
            "edition", $"All members support edition {upgrade.Next} of the rules. Vote on it.",
            new("voteOnEdition", Page));
    }

    private static HealthFinding Vote(string subject, string message, Duty duty) =>
        new(HealthCodes.VoteWaiting, subject, message) { Duty = duty };
}
