using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Peers;
using Tomada.Primitives;

namespace Tomada.Node.Chain;

/// <summary>Reports the current edition and which members could run the next one.</summary>
internal static class UpgradeStatus
{
    /// <summary>
    /// What this node would vote for; null when its program knows no later edition.
    /// </summary>
    public static Rules? NextRules(LedgerState state) =>
        new Edition(state.Edition.Number + 1) is { IsKnown: true } next
            ? state.Rules with { Version = state.Rules.Version + 1, Edition = next.Number }
            : null;

    public static UpgradeAnswer Of(
        LedgerState state, long? from, CompanyId self, Func<CompanyId, HeardProgram?> programOf)
    {
        Rules? next = NextRules(state);
        int needed = next?.Edition ?? state.Edition.Number;
        return new UpgradeAnswer(
            state.Edition.Number,
            from,
            next?.Edition,
            [
                .. state.Members.Keys.Select(member => ProgramOf(
                    member,
                    member == self
                        ? new HeardProgram(NodeProgram.Own, null, IsConnected: true)
                        : programOf(member),
                    needed)),
            ],
            [.. state.RulesVotes.Where(each => each.Value == next).Select(each => each.Key.Value)],
            Governance.QuorumOf(state.Members.Count));
    }

    private static MemberProgramAnswer ProgramOf(
        CompanyId company, HeardProgram? heard, int needed) =>
        new(
            company.Value,
            heard?.Program.Edition.Number,
            heard?.Program.Version ?? "",
            heard?.IsConnected ?? false,
            heard?.At,
            heard?.Program.Edition.Number >= needed);
}
