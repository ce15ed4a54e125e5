using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Peers.Authentication;

/// <summary>
/// How the ledger knows who shows the record of a company; the better, the higher.
/// </summary>
public enum Acquaintance
{
    /// <summary>The ledger names another identity key for this company.</summary>
    Contradicted = 1,

    /// <summary>The ledger does not know the company.</summary>
    Stranger = 2,

    /// <summary>
    /// By an identity key that it had once: it has not heard yet that its new one is in force.
    /// </summary>
    Earlier = 3,

    /// <summary>By this identity key.</summary>
    Known = 4,
}

/// <summary>Whom the ledger knows well enough to talk replication with.</summary>
internal static class KnownCompanies
{
    /// <summary>
    /// Known are a member; a company that was one and still follows; and one that an open proposal
    /// would let in, so that it has caught up before it votes. The identity key says who it is: it
    /// signs for the others, which may be newer than this state.
    /// </summary>
    public static Acquaintance Of(LedgerState state, MemberRecord shown)
    {
        MemberRecord? known = Find(state, shown.Company);
        return known?.IdentityKey == shown.IdentityKey || IsProposed(state, shown)
            ? Acquaintance.Known
            : known is null ? Acquaintance.Stranger
            : IdentityKeyHistory.Of(state, shown.Company).Contains(shown.IdentityKey)
                && !IdentityKeyHistory.IsRevoked(state, shown.Company, shown.IdentityKey)
                ? Acquaintance.Earlier
            : Acquaintance.Contradicted;
    }

    /// <summary>Whether a company of this id is or was a member.</summary>
    public static bool IsOnLedger(LedgerState state, CompanyId company) =>
        Find(state, company) is not null;

    /// <summary>Returns whether a member or former member shows its latest key.</summary>
    public static bool HasLatestKey(LedgerState state, MemberRecord shown) =>
        Find(state, shown.Company)?.IdentityKey == shown.IdentityKey;

    private static MemberRecord? Find(LedgerState state, CompanyId company) =>
        state.Members.GetValueOrDefault(company)
        ?? state.Parties.GetValueOrDefault(company)?.Member;

    /// <summary>
    /// By id and key together: anybody may propose any keys under a newcomer's id, and must not
    /// shut it out by that.
    /// </summary>
    public static bool IsProposed(LedgerState state, MemberRecord shown) =>
        state.Proposals.Values.Any(each => each.Change.Joining is { Member: var joining }
            && joining.Company == shown.Company && joining.IdentityKey == shown.IdentityKey);
}
