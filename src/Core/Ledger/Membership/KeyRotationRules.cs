using System.Diagnostics;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// A member rotates one of its own keys. A thief with the identity key can do the same, so a key
/// that gives control of the company waits in public, and the company can cancel it meanwhile.
/// </summary>
internal static class KeyRotationRules
{
    public static Outcome Apply(Working state, TransactionContext context, RotateKey body)
    {
        if (state.Proposals.Rows.Values.Any(each => Blocks(state, each, context.Sender, body.Key)))
        {
            return Outcome.Refused(ReasonCode.KeyWaits);
        }

        MemberChange.Rotate change = new(context.Sender, body.Key);
        Timestamp? notBefore = IsDelayed(state, body.Key)
            ? new Timestamp(state.Time.UnixMs + state.Rules.KeyDelayTimeMs)
            : null;
        return MembershipRules.WhyImpossible(state, change)
            ?? RefuseProof(state, context, body.Key)
            ?? RefuseEarlierIdentity(state, context.Sender, body.Key)
            ?? RefuseRecoveryChange(state, context, body.Key)
            ?? MembershipRules.Open(state, context.Sender, change, [], notBefore);
    }

    /// <summary>Returns whether the vote cancels the voter's own delayed key change.</summary>
    public static bool Cancels(MemberProposal proposal, CompanyId voter, bool approves) =>
        !approves && proposal.NotBefore is not null && proposal.ProposedBy == voter;

    private static bool IsDelayed(Working state, KeyChange key) => state.Edition.ProtectsKeys
        && key is KeyChange.IdentityKey or KeyChange.RecoveryKey { RecoverySignature: null };

    /// <summary>
    /// Returns whether an open proposal keeps the company from rotating this key. A delayed change
    /// blocks only its own kind, because a node must be able to replace a lost voting key at once.
    /// </summary>
    private static bool Blocks(Working state, MemberProposal open, CompanyId company, KeyChange key)
    {
        if (open.Change is not MemberChange.Rotate earlier || open.ProposedBy != company)
        {
            return false;
        }

        return earlier.Key.GetType() == key.GetType()
            || (open.NotBefore is null && !IsDelayed(state, key));
    }

    private static Outcome? RefuseProof(Working state, TransactionContext context, KeyChange key)
    {
        (PublicKey Key, byte[] Proof)? proven = key switch
        {
            KeyChange.IdentityKey identity => (identity.Key, identity.Proof),
            KeyChange.VotingKey voting => (voting.Key, voting.Proof),
            KeyChange.RecoveryKey recovery => (recovery.Key, recovery.Proof),
            KeyChange.TlsKey => null,
            _ => throw new UnreachableException(key.ToString()),
        };
        return proven is not { } each || context.Verify(
            each.Key,
            KeyChange.SignedMessage(state.Network, context.Sender, each.Key),
            each.Proof)
                ? null
                : Outcome.Refused(ReasonCode.KeyNotProven);
    }

    // An earlier key may have been retired because it was stolen.
    private static Outcome? RefuseEarlierIdentity(
        Working state, CompanyId company, KeyChange key) => state.Edition.ProtectsKeys
        && key is KeyChange.IdentityKey identity
        && IdentityKeyHistory.Of(state, company).Contains(identity.Key)
            ? Outcome.Refused(ReasonCode.KeyTaken)
            : null;

    /// <summary>Checks that the recovery key in force, if any, signed its successor.</summary>
    private static Outcome? RefuseRecoveryChange(
        Working state, TransactionContext context, KeyChange key)
    {
        if (key is not KeyChange.RecoveryKey next)
        {
            return null;
        }

        if (next.RecoverySignature is null
            && RecoveryKeyHistory.Current(state, context.Sender) is null)
        {
            return null;
        }

        byte[] message =
            KeyChange.RecoveryKey.RecoveryMessage(state.Network, context.Sender, next.Key);
        return KeyReplacementRules.RefuseRecoverySignature(
            state, context, context.Sender, message, next.RecoverySignature);
    }
}
