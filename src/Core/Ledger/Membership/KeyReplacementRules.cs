using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Replaces all keys of a member or former member, which keeps its id, debts and claims. The old
/// keys can neither delay nor cancel the change. See <see cref="MemberChange.ReplaceKeys"/>.
/// </summary>
internal static class KeyReplacementRules
{
    /// <summary>Opens a replacement, which any member may submit for the company.</summary>
    public static Outcome Open(
        Working state, TransactionContext context, MemberChange.ReplaceKeys change)
    {
        if (RefuseVote(state, context.Sender, change) is { } ownVote)
        {
            return ownVote;
        }

        if (MembershipRules.Refuse(state, context, change) is { } why)
        {
            return why;
        }

        if (!change.IsProven(context.Verify))
        {
            return Outcome.Refused(ReasonCode.NewKeysNotSigned, change.Company);
        }

        if (IdentityKeyHistory.Of(state, change.Company).Contains(change.Keys.Member.IdentityKey))
        {
            return Outcome.Refused(ReasonCode.KeyTaken);
        }

        if (change.RecoverySignature is not { } signature)
        {
            return MembershipRules.Open(state, context.Sender, change, [context.Sender]);
        }

        if (state.Proposals.Rows.Values.Any(each => IsSignedFor(each.Change, change.Company)))
        {
            return Outcome.Refused(ReasonCode.KeyWaits);
        }

        byte[] message =
            MemberChange.ReplaceKeys.RecoveryMessage(state.Network, change.Keys.Member);
        return RefuseRecoverySignature(state, context, change.Company, message, signature)
            ?? MembershipRules.Open(state, context.Sender, change, []);
    }

    /// <summary>
    /// Rejects a company's vote on its own new keys, because a thief could cast it. In a network of
    /// two there is no quorum without that vote.
    /// </summary>
    public static Outcome? RefuseVote(Working state, CompanyId voter, MemberChange change) =>
        change is MemberChange.ReplaceKeys { RecoverySignature: null } voted
        && voted.Company == voter
        && state.Members.Rows.Count != 2
            ? Outcome.Refused(ReasonCode.VoteOnOwnKeys, voter)
            : null;

    /// <summary>Returns why the keys cannot be used in this state; null if they can.</summary>
    public static Outcome? WhyImpossible(Working state, MemberChange.ReplaceKeys change)
    {
        bool isMember = state.Members.Contains(change.Company);
        if (!isMember && !state.Parties.Contains(change.Company))
        {
            return Outcome.Refused(ReasonCode.NotMember, change.Company);
        }

        if (isMember && state.Members.Rows.Count == 1 && change.RecoverySignature is null)
        {
            return Outcome.Refused(ReasonCode.VoteOnOwnKeys, change.Company);
        }

        // The TLS key is not compared. Rotating to it needs no proof, so a thief could take its
        // hash to block the change.
        MemberRecord keys = change.Keys.Member;
        return MemberKeys.WhyTaken(state, new KeyChange.IdentityKey(keys.IdentityKey, []))
            ?? MemberKeys.WhyTaken(state, new KeyChange.VotingKey(keys.VotingKey, []));
    }

    /// <summary>Checks that the company's recovery key signed a message.</summary>
    public static Outcome? RefuseRecoverySignature(
        Working state,
        TransactionContext context,
        CompanyId company,
        byte[] message,
        byte[]? signature)
    {
        if (RecoveryKeyHistory.Current(state, company) is not { } key)
        {
            return Outcome.Refused(ReasonCode.NoRecoveryKey, company);
        }

        return signature is not null && context.Verify(key, message, signature)
            ? null
            : Outcome.Refused(ReasonCode.NotByRecoveryKey, company);
    }

    /// <summary>Returns whether a change is a replacement by a company's recovery key.</summary>
    public static bool IsSignedFor(MemberChange change, CompanyId company) =>
        change is MemberChange.ReplaceKeys { RecoverySignature: not null } signed
        && signed.Company == company;

    /// <summary>Puts the new keys in force.</summary>
    public static void TakeEffect(Working state, MemberChange.ReplaceKeys change)
    {
        if (state.Members.TryGet(change.Company, out MemberRecord? member))
        {
            state.Members.Put(change.Company, change.Applied(member));
            state.RulesVotes.Remove(change.Company);
            PageRules.Forget(state, change.Company);
        }
        else
        {
            Party party = state.Parties.Get(change.Company);
            state.Parties.Put(change.Company, party with { Member = change.Applied(party.Member) });
        }
    }

    /// <summary>
    /// Ends the proposals and votes that a key signed before a change retired it, and the votes
    /// that were allowed only in a network of two.
    /// </summary>
    public static void RevokeOpenRequests(Working state, MemberChange concluded)
    {
        foreach ((Digest id, MemberProposal open) in state.Proposals.Rows)
        {
            if (IsRevoked(open, concluded))
            {
                MembershipConclusion.End(state, id, ProposalEnd.Void);
            }
            else if (concluded is MemberChange.ReplaceKeys replaced
                && open.Votes.Contains(replaced.Company))
            {
                MembershipRules.Vote(state, id, replaced.Company, approves: false);
            }
            else if (open.Change is MemberChange.ReplaceKeys own
                && open.Votes.Contains(own.Company)
                && RefuseVote(state, own.Company, own) is not null)
            {
                MembershipRules.Vote(state, id, own.Company, approves: false);
            }
        }
    }

    private static bool IsRevoked(MemberProposal open, MemberChange concluded) =>
        (concluded, open.Change) switch
        {
            (MemberChange.Rotate { Key: KeyChange.RecoveryKey } rotated, _) =>
                IsSignedFor(open.Change, rotated.Company),
            (MemberChange.ReplaceKeys replaced, MemberChange.Rotate or MemberChange.Depart) =>
                open.ProposedBy == replaced.Company,
            // A stolen recovery key must not be able to end the members' vote.
            (MemberChange.ReplaceKeys { RecoverySignature: null } voted,
                MemberChange.ReplaceKeys other) => other.Company == voted.Company,
            _ => false,
        };
}
