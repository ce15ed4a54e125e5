using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// ProposeMember, VoteMember, Leave and Ready: they open proposals, and add votes and readiness
/// reports to them. <see cref="MembershipConclusion"/> lets one take effect.
/// </summary>
internal static class MembershipRules
{
    public static Outcome Apply(Working state, TransactionContext context, ProposeMember body)
    {
        MemberChange change = body.Change;
        if (change is MemberChange.ReplaceKeys keys
            && (keys.IsOwnWill || !state.Proposals.Contains(keys.Id)))
        {
            return KeyReplacementRules.Open(state, context, keys);
        }

        if (change.IsOwnWill)
        {
            return Outcome.Refused(ReasonCode.NotVotedOn, "change", change.Kind);
        }

        return state.Proposals.Contains(change.Id)
            ? Apply(state, context, new VoteMember(change.Id, Approves: true))
            : Refuse(state, context, change)
                ?? Open(state, context.Sender, change, [context.Sender]);
    }

    public static Outcome Apply(Working state, TransactionContext context, VoteMember body)
    {
        if (!state.Proposals.TryGet(body.Proposal, out MemberProposal? proposal))
        {
            return NoProposal;
        }

        if (KeyRotationRules.Cancels(proposal, context.Sender, body.Approves))
        {
            MembershipConclusion.End(state, body.Proposal, ProposalEnd.Withdrawn);
            return Outcome.Applied;
        }

        if (proposal.Change.IsOwnWill)
        {
            return Outcome.Refused(ReasonCode.NotVotedOn, "proposal", proposal.Change.Kind);
        }

        if (KeyReplacementRules.RefuseVote(state, context.Sender, proposal.Change) is { } why)
        {
            return why;
        }

        Vote(state, body.Proposal, context.Sender, body.Approves);
        return Outcome.Applied;
    }

    public static Outcome Apply(Working state, TransactionContext context, Leave body)
    {
        MemberChange.Depart change = new(context.Sender);
        return state.Proposals.Contains(change.Id)
            ? Outcome.Refused(ReasonCode.LeavesAlready)
            : Refuse(state, context, change)
                ?? Open(state, context.Sender, change, []);
    }

    public static Outcome Apply(Working state, TransactionContext context, Ready body)
    {
        if (!state.Proposals.TryGet(body.Proposal, out MemberProposal? proposal))
        {
            return NoProposal;
        }

        if (!MemberChanges.IsApproved(state.Members.Rows, proposal))
        {
            return Outcome.Refused(ReasonCode.NoQuorumYet);
        }

        if (!MemberChanges.After(state.Members.Rows, proposal.Change).ContainsKey(context.Sender))
        {
            return Outcome.Refused(ReasonCode.NoMemberAfter, context.Sender);
        }

        if (RefuseTip(state, body) is { } why)
        {
            return why;
        }

        state.Proposals.Put(body.Proposal, proposal.WithReady(context.Sender, state.Time));
        return Outcome.Applied;
    }

    /// <summary>Why the change can never be made as things stand; null when it can.</summary>
    internal static Outcome? WhyImpossible(Working state, MemberChange change)
    {
        if (change is MemberChange.Rotate rotate)
        {
            return state.Members.Contains(rotate.Company)
                ? MemberKeys.WhyTaken(state, rotate.Key)
                : Outcome.Refused(ReasonCode.NotMember, rotate.Company);
        }

        if (change is MemberChange.ReplaceKeys keys)
        {
            return KeyReplacementRules.WhyImpossible(state, keys);
        }

        if (change.Leaving is { } leaving && !state.Members.Contains(leaving))
        {
            return Outcome.Refused(ReasonCode.NotMember, leaving);
        }

        int after = state.Members.Rows.Count
            + (change.Joining is null ? 0 : 1) - (change.Leaving is null ? 0 : 1);
        if (after is < 1 or > LedgerLimits.MembersMax)
        {
            return Outcome.Refused(
                ReasonCode.MembersOutOfRange, after, LedgerLimits.MembersMax);
        }

        return change.Joining is { } joining ? WhyNotJoining(state, joining.Member) : null;
    }

    private static Outcome NoProposal =>
        Outcome.Refused(ReasonCode.NoProposal);

    private static Outcome? WhyNotJoining(Working state, MemberRecord member)
    {
        if (state.Members.Contains(member.Company))
        {
            return Outcome.Refused(ReasonCode.MemberAlready, member.Company);
        }

        // An id stays with the company that had it first: others owe it, and it owes.
        return state.Parties.TryGet(member.Company, out Party? party)
            && party.Member.IdentityKey != member.IdentityKey
                ? Outcome.Refused(ReasonCode.MemberWithOtherKey, member.Company)
                : MemberKeys.WhyTaken(state, member);
    }

    internal static Outcome? Refuse(
        Working state, TransactionContext context, MemberChange change)
    {
        if (WhyImpossible(state, change) is { } why)
        {
            return why;
        }

        if (change.Joining is { } joining && !joining.IsValid(context.Verify))
        {
            return Outcome.Refused(ReasonCode.MemberNotSigned);
        }

        // A key or a departure never waits behind proposals; there is one of each per company.
        MemberProposal[] open =
            [.. state.Proposals.Rows.Values.Where(each => !each.Change.IsOwnWill)];
        int own = open.Count(each => each.ProposedBy == context.Sender);
        return change.IsOwnWill || (own < LedgerLimits.ProposalsPerMemberMax
            && open.Length < LedgerLimits.ProposalsMax)
                ? null
                : Outcome.Refused(ReasonCode.ProposalsExceeded, own, context.Sender, open.Length);
    }

    private static Outcome? RefuseTip(Working state, Ready body)
    {
        // Against the newest block, not against now: on an idle network that one is old as well.
        long age = state.ParentTime.UnixMs - body.TipTime.UnixMs;
        long ageMax = LedgerLimits.ReadyTipAgeMsMax * state.Clock.Factor;
        if (body.Height >= state.Height || age < 0)
        {
            return Outcome.Refused(ReasonCode.TipNotBefore);
        }

        if (body.Height == state.Height - 1
            && (body.Tip != state.ParentTip || body.TipTime != state.ParentTime))
        {
            return Outcome.Refused(
                ReasonCode.TipOfOther, body.Height, state.ParentTip.ToShortString());
        }

        return age <= ageMax
            ? null
            : Outcome.Refused(ReasonCode.TipTooOld, age, ageMax);
    }

    internal static Outcome Open(
        Working state,
        CompanyId sender,
        MemberChange change,
        ImmutableArray<CompanyId> votes,
        Timestamp? notBefore = null)
    {
        Digest id = change.Id;
        MemberProposal proposal = new(change, sender, state.Time, votes, [], notBefore);
        state.Proposals.Put(id, proposal);
        long lastsMs = LedgerLimits.ProposalLastsMs * state.Clock.Factor;
        Deadlines.Set(
            state,
            DeadlineKind.MemberProposal,
            id.ToString(),
            new Timestamp(state.Time.UnixMs + lastsMs));
        state.Emit(new MemberProposed(id));
        if (notBefore is { } due)
        {
            Deadlines.Set(state, DeadlineKind.MemberChange, id.ToString(), due);
        }
        else if (MemberChanges.IsApproved(state.Members.Rows, proposal))
        {
            state.Emit(new MemberApproved(id));
        }

        return Outcome.Applied;
    }

    internal static void Vote(Working state, Digest id, CompanyId voter, bool approves)
    {
        MemberProposal before = state.Proposals.Get(id);
        MemberProposal after = before.WithVote(voter, approves);
        if (after.Votes.IsEmpty)
        {
            MembershipConclusion.End(state, id, ProposalEnd.Withdrawn);
            return;
        }

        state.Proposals.Put(id, after);
        if (!MemberChanges.IsApproved(state.Members.Rows, before)
            && MemberChanges.IsApproved(state.Members.Rows, after))
        {
            state.Emit(new MemberApproved(id));
        }
    }
}
