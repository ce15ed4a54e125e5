using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Lets at most one change of the members take effect, at the end of a block: everything in the
/// block was still decided and admitted under the members before, and the next height belongs to
/// the new ones. The others wait for their turn in the blocks that follow.
/// </summary>
internal static class MembershipConclusion
{
    /// <summary>Concludes the oldest change that is ready, if there is one.</summary>
    public static void Run(Working state, BlockParts parts)
    {
        if (state.Proposals.Rows.IsEmpty)
        {
            return;
        }

        if (parts.Begin(state, TimerWork.All(TimerKind.MemberChange)))
        {
            ConcludeFirst(state, parts);
            parts.End();
        }
    }

    /// <summary>The turn of a change has come; at the end of this block it takes effect.</summary>
    public static void TakeTurn(Working state, Digest id)
    {
        // If not, the log says so: a block that was made for it alone is never empty.
        if (FirstRipe(state) is null)
        {
            state.Emit(new MemberChangeWaits(id));
        }
    }

    /// <summary>Ends a proposal that has not taken effect.</summary>
    public static void End(Working state, Digest id, ProposalEnd end)
    {
        Close(state, id);
        state.Emit(new MemberProposalEnded(id, end));
    }

    /// <summary>Makes a member a former member, which keeps its debts and claims.</summary>
    public static void Dismiss(Working state, CompanyId company, PartyStatus status)
    {
        state.Parties.Put(company, new Party(state.Members.Get(company), status, state.Time));
        state.Members.Remove(company);
        RulesVoting.Forget(state, company);
        CreditRules.Forget(state, company);
        PageRules.Forget(state, company);
        FormerMembers.Schedule(state, company);
    }

    private static void ConcludeFirst(Working state, BlockParts parts)
    {
        if (FirstRipe(state) is not { } id)
        {
            return;
        }

        if (parts.Begin(state, WorkOf(id)))
        {
            MemberChange change = state.Proposals.Get(id).Change;
            TakeEffect(state, id);
            KeyReplacementRules.RevokeOpenRequests(state, change);
            foreach ((Digest other, MemberProposal proposal) in state.Proposals.Rows)
            {
                if (MembershipRules.WhyImpossible(state, proposal.Change) is not null)
                {
                    End(state, other, ProposalEnd.Void);
                }
            }

            parts.Entries.Add(new RuleEntry(state.TakeEffects()));
            parts.End();
        }

        if (FirstRipe(state) is { } next)
        {
            // On an idle network nobody else would make the block in which its turn comes.
            Deadlines.Set(
                state,
                DeadlineKind.MemberChange,
                next.ToString(),
                new Timestamp(state.Time.UnixMs + 1));
        }
    }

    private static TimerWork WorkOf(Digest id) => new(TimerKind.MemberChange, id.ToString());

    private static void Close(Working state, Digest id)
    {
        Deadlines.Clear(state, DeadlineKind.MemberProposal, id.ToString());
        Deadlines.Clear(state, DeadlineKind.MemberChange, id.ToString());
        state.Proposals.Remove(id);
    }

    private static Digest? FirstRipe(Working state)
    {
        Timestamp since = MemberChanges.ReadySince(state.Time, state.Clock.Factor);
        Digest? first = null;
        Timestamp at = default;
        foreach ((Digest id, MemberProposal proposal) in state.Proposals.Rows)
        {
            if ((first is null || proposal.ProposedAt < at)
                && !(proposal.NotBefore > state.Time)
                && MemberChanges.IsApproved(state.Members.Rows, proposal)
                && MemberChanges.ReadinessOf(state.Members.Rows, proposal, since).IsEnough
                && !ParkedWork.Has(state, WorkOf(id)))
            {
                (first, at) = (id, proposal.ProposedAt);
            }
        }

        return first;
    }

    private static void TakeEffect(Working state, Digest id)
    {
        MemberProposal proposal = state.Proposals.Get(id);
        MemberChange change = proposal.Change;
        ImmutableSortedDictionary<CompanyId, MemberRecord> before = state.Members.Rows;
        Timestamp since = MemberChanges.ReadySince(state.Time, state.Clock.Factor);
        ConcludedChange concluded = new(
            id,
            change,
            MemberChanges.VotesOf(before, proposal),
            MemberChanges.ReadinessOf(before, proposal, since).Ready,
            state.Time);
        if (change.Leaving is { } leaving)
        {
            Dismiss(state, leaving, MemberChanges.StatusAfter(change)!.Value);
        }

        if (change.Joining is { } joining)
        {
            state.Parties.Remove(joining.Member.Company);
            state.Members.Put(joining.Member.Company, joining.Member);
            FormerMembers.Readmit(state, joining.Member.Company);
        }

        if (change is MemberChange.Rotate rotate)
        {
            state.Members.Put(
                rotate.Company, MemberChanges.Rotated(before[rotate.Company], rotate.Key));
        }

        if (change is MemberChange.ReplaceKeys keys)
        {
            KeyReplacementRules.TakeEffect(state, keys);
        }

        state.MemberHistory.Put(state.Height, concluded);
        Close(state, id);
        state.Emit(new MembersChanged(concluded));
    }
}
