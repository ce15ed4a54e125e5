using System.Diagnostics;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Chain;

/// <summary>A change of a company's keys, as the node reports it.</summary>
/// <param name="Company">The company whose keys change.</param>
/// <param name="Kind"><c>identity</c>, <c>voting</c>, <c>tls</c>, <c>recovery</c> or <c>all</c>.
/// </param>
/// <param name="Key">The new key. For all keys, the new identity key.</param>
internal sealed record ChangedKey(CompanyId Company, string Kind, string Key);

/// <summary>Describes the key changes that decide who controls a company.</summary>
internal static class KeyChanges
{
    /// <summary>Returns the key that a change brings; null if it is no key change.</summary>
    public static ChangedKey? Of(MemberChange change) => change switch
    {
        MemberChange.ReplaceKeys all => new(all.Company, "all", $"{all.Keys.Member.IdentityKey}"),
        MemberChange.Rotate one => one.Key switch
        {
            KeyChange.IdentityKey identity => new(one.Company, "identity", $"{identity.Key}"),
            KeyChange.VotingKey voting => new(one.Company, "voting", $"{voting.Key}"),
            KeyChange.TlsKey tls => new(one.Company, "tls", $"{tls.KeyHash}"),
            KeyChange.RecoveryKey recovery => new(one.Company, "recovery", $"{recovery.Key}"),
            _ => throw new UnreachableException(one.Key.GetType().Name),
        },
        _ => null,
    };

    /// <summary>Describes a change that took effect; null if it gives nobody control.</summary>
    public static string? Concluded(ConcludedChange concluded) =>
        (concluded.Change, Of(concluded.Change)) switch
        {
            (MemberChange.ReplaceKeys { IsOwnWill: true }, { } all) =>
                $"its recovery key replaced all keys, and the identity key is now {all.Key}",
            (MemberChange.ReplaceKeys, { } all) =>
                $"the votes of {string.Join(", ", concluded.Votes)} replaced all keys, and the "
                + $"identity key is now {all.Key}",
            (_, { Kind: "identity" or "recovery" } one) => $"the {one.Kind} key is now {one.Key}",
            _ => null,
        };

    /// <summary>Returns one finding for each company with a change that waits.</summary>
    public static IEnumerable<HealthFinding> Pending(LedgerState state, CompanyId self) =>
        from proposal in state.Proposals.Values
        where proposal.NotBefore is not null
            || proposal.Change is MemberChange.ReplaceKeys { IsOwnWill: false }
        let key = Of(proposal.Change)!
        group $"{Describe(proposal, key)} {Advice(proposal, key.Company, self)}"
            by key.Company into changes
        select new HealthFinding(
            HealthCodes.KeyChangePending, changes.Key.Value, string.Join(" ", changes));

    private static string Describe(MemberProposal proposal, ChangedKey key) =>
        proposal.NotBefore is { } due
            ? $"{key.Company} announced the new {key.Kind} key {key.Key}, which takes effect at "
                + $"{due}."
            : $"{proposal.ProposedBy} proposed to replace all keys of {key.Company}, with the "
                + $"identity key {key.Key}.";

    private static string Advice(MemberProposal proposal, CompanyId company, CompanyId self)
    {
        if (company != self)
        {
            return $"Ask {company}, outside Tomada, whether it requested this.";
        }

        return proposal.NotBefore is null
            ? "If you did not request this, warn the other members not to vote for it."
            : "If you did not request this, run 'tomada keys cancel' and warn the other members.";
    }
}
