using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Builds recovery blocks (spec/consensus.md, Recovery). A block depends only on its parent, its
/// plan and its time. It contains no signature of a participant's identity key and no certificate,
/// so all participants build and sign the same digest. It is valid in every edition.
/// </summary>
public static class RecoveryBlocks
{
    /// <summary>Returns the plan of a recovery block; null for any other block.</summary>
    public static RecoveryPlan? PlanOf(Block block) =>
        Entry.Codec.TryDecode(block.Entries[0], out Entry? entry, out _)
        && entry is RuleEntry { Effects: [MembersChanged changed, ..] }
        && changed.Concluded.Change is MemberChange.Recover recover
            ? recover.Plan
            : null;

    /// <summary>Builds the recovery block that follows a state.</summary>
    /// <param name="parent">The state after the last certified block.</param>
    /// <param name="plan">The participants and their keys.</param>
    /// <param name="time">The block time, which is after the parent's.</param>
    /// <param name="verify">Checks the proofs of the new keys.</param>
    /// <param name="block">The executed block, if the plan is valid.</param>
    /// <param name="why">Otherwise the reason.</param>
    public static bool TryBuild(
        LedgerState parent,
        RecoveryPlan plan,
        Timestamp time,
        VerifySignature verify,
        [NotNullWhen(true)] out AppliedBlock? block,
        [NotNullWhen(false)] out string? why)
    {
        block = null;
        Working state = new(parent, time);
        why = plan.WhyNotBy(parent.Members) ?? WhyNotKeys(state, plan, verify);
        if (why is not null)
        {
            return false;
        }

        ChangeMembers(state, plan);

        // Their votes were counted among other members, and nobody could object during the outage.
        foreach (Digest proposal in state.Proposals.Rows.Keys)
        {
            MembershipConclusion.End(state, proposal, ProposalEnd.Void);
        }

        Outages.Record(state);
        OutageDeadlines.Postpone(state);
        List<Entry> entries =
        [
            .. state.TakeEffects().Chunk(LedgerLimits.EffectsMax)
                .Select(effects => new RuleEntry([.. effects])),
        ];
        block = BlockExecution.Finish(
            state, entries, [], plan.Participants[0].Company, null, RetiredRows.None,
            _ => parent.Cleanup);
        return true;
    }

    private static string? WhyNotKeys(Working state, RecoveryPlan plan, VerifySignature verify)
    {
        HashSet<PublicKey> keys = [];
        foreach ((CompanyId company, KeyChange.VotingKey key) in plan.Participants)
        {
            if (!keys.Add(key.Key) || MemberKeys.WhyTaken(state, key) is not null)
            {
                return $"the new voting key of {company} has been used before";
            }

            if (!verify(
                key.Key, KeyChange.SignedMessage(state.Network, company, key.Key), key.Proof))
            {
                return $"the new voting key of {company} has no valid proof";
            }
        }

        return null;
    }

    private static void ChangeMembers(Working state, RecoveryPlan plan)
    {
        ImmutableSortedDictionary<CompanyId, MemberRecord> after = plan.After(state.Members.Rows);
        foreach (CompanyId company in plan.Removed)
        {
            MembershipConclusion.Dismiss(state, company, PartyStatus.Removed);
        }

        foreach (CompanyId company in plan.Companies())
        {
            state.Members.Put(company, after[company]);
        }

        MemberChange change = new MemberChange.Recover(plan);
        ConcludedChange concluded = new(change.Id, change, plan.Companies(), [], state.Time);
        state.MemberHistory.Put(state.Height, concluded);
        state.Emit(new MembersChanged(concluded));
    }
}
