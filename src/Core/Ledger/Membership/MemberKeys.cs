using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Which keys are taken: every key of members and of those who were, and every voting key that was
/// ever in force, for votes of long ago must not be mistaken for votes of now.
/// </summary>
internal static class MemberKeys
{
    /// <summary>Why a newcomer may not bring its keys; null when it may.</summary>
    public static Outcome? WhyTaken(Working state, MemberRecord joining)
    {
        IEnumerable<MemberRecord> others = Records(state)
            .Where(each => each.Company != joining.Company);
        foreach (MemberRecord other in others)
        {
            // A TLS key hash comes without a proof, so a member could claim a candidate's.
            bool isTlsTaken =
                !state.Edition.AdmitsAnyTlsKey && other.TlsKeyHash == joining.TlsKeyHash;
            if (other.IdentityKey == joining.IdentityKey || isTlsTaken)
            {
                return Outcome.Refused(ReasonCode.MemberKeyTaken, other.Company);
            }
        }

        // Who comes back may bring the voting key it had: no one else ever voted with it.
        bool own = state.Parties.TryGet(joining.Company, out Party? party)
            && party.Member.VotingKey == joining.VotingKey;
        return !own && WasVotedWith(state, joining.VotingKey)
            ? Outcome.Refused(ReasonCode.VotingKeyUsed)
            : null;
    }

    /// <summary>Why a key may not be rotated in; null when it may.</summary>
    public static Outcome? WhyTaken(Working state, KeyChange key)
    {
        bool taken = key switch
        {
            KeyChange.IdentityKey identity =>
                Records(state).Any(each => each.IdentityKey == identity.Key),
            KeyChange.RecoveryKey recovery =>
                Records(state).Any(each => each.IdentityKey == recovery.Key),
            KeyChange.VotingKey voting => WasVotedWith(state, voting.Key),
            KeyChange.TlsKey tls => Records(state).Any(each => each.TlsKeyHash == tls.KeyHash),
            _ => throw new System.Diagnostics.UnreachableException(key.ToString()),
        };
        return taken ? Outcome.Refused(ReasonCode.KeyTaken) : null;
    }

    private static IEnumerable<MemberRecord> Records(Working state) =>
        state.Members.Rows.Values.Concat(state.Parties.Rows.Values.Select(each => each.Member));

    private static bool WasVotedWith(Working state, PublicKey key)
    {
        // A change of the members asks this for every open proposal, so the history is read once.
        ImmutableSortedDictionary<long, ConcludedChange> history = state.MemberHistory.Rows;
        if (state.UsedVotingKeys is not { } used || !ReferenceEquals(used.History, history))
        {
            used = (history, [
                .. state.Genesis.Draft.Founders.Select(each => each.Member.VotingKey),
                .. history.Values.Select(each => VotingKeyOf(each.Change)).OfType<PublicKey>(),
                .. history.Values.Select(each => each.Change).OfType<MemberChange.Recover>()
                    .SelectMany(each => each.Plan.Participants).Select(each => each.Key.Key),
            ]);
            state.UsedVotingKeys = used;
        }

        return used.Keys.Contains(key);
    }

    private static PublicKey? VotingKeyOf(MemberChange change) =>
        change is MemberChange.Rotate { Key: KeyChange.VotingKey rotated }
            ? rotated.Key
            : change.NewKeys?.VotingKey;
}
