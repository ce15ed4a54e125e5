using System.Collections.Immutable;
using System.Runtime.InteropServices;
using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Ledger;

/// <summary>
/// Makes blocks and repeats them. There is one way to run a block, so whoever endorses one runs
/// it again and compares every byte: order, outcomes, effects and roots.
/// </summary>
public static class BlockExecution
{
    /// <summary>Runs what is due at the time, then the transactions in the agreed order.</summary>
    /// <param name="parent">The state after the block before.</param>
    /// <param name="transactions">
    /// The longest waiting first. What may not enter, or does not fit any more, is left out; what a
    /// rule refuses is in the block with its reason.
    /// </param>
    /// <param name="time">Block time; after the parent's.</param>
    /// <param name="proposer">A member.</param>
    /// <param name="certificate">Of the block before, as the proposer holds it; null at height
    /// 1.</param>
    /// <param name="verify">Checks signatures; a caller that has checked some may remember
    /// them.</param>
    /// <param name="parked">Timer work that the block parks instead of running it.</param>
    public static AppliedBlock Build(
        LedgerState parent,
        IReadOnlyList<SignedTransaction> transactions,
        Timestamp time,
        CompanyId proposer,
        byte[]? certificate,
        VerifySignature verify,
        IEnumerable<TimerWork>? parked = null) => Run(
            new Working(parent, time),
            new BlockParts([.. parked ?? []]),
            transactions,
            proposer,
            certificate,
            verify);

    internal static AppliedBlock Run(
        Working state,
        BlockParts parts,
        IReadOnlyList<SignedTransaction> transactions,
        CompanyId proposer,
        byte[]? certificate,
        VerifySignature verify)
    {
        Invariant.Require(state.Time > state.ParentTime, "block time strictly increases");
        List<Entry> entries = parts.Entries;
        Outages.Record(state);
        if (state.EffectCount > 0)
        {
            entries.Add(new RuleEntry(state.TakeEffects()));
        }

        RetiredRows retired = state.Edition.LetsGoOfWhatEnded
            ? RetiringRules.Run(state, parts)
            : RetiredRows.None;
        retired = Archiving.Run(state, parts, retired);
        WaitServing waiting = new(state, parts);
        EditionUpgrade.Run(state, parts);
        EarlyAcceptance.Run(
            state, parts, Math.Max(ArchiveLimits.UnacceptedMax, state.Rules.ArchiveThreshold ?? 0));
        Sweeping.Run(state, parts);
        waiting.Run();
        TransactionBudget budget = new(state);
        List<SignedTransaction?> entered = RunTransactions(
            state, parts, BlockOrder.Arrange(transactions, proposer), budget, waiting, verify);
        MembershipConclusion.Run(state, parts);
        if (parts.Begin(state, TimerWork.All(TimerKind.PeriodSchedule)))
        {
            PeriodSchedule.Run(state);
            parts.End();
        }

        if (entries.Count == 0 && state.Parent.NextHeartbeat <= state.Time)
        {
            entries.Add(new RuleEntry([new Heartbeat(state.ParentTime)]));
        }

        AppliedBlock block = Finish(
            state, entries, entered, proposer, certificate, retired, LegacyCleanup.After);
        return budget.IsFull ? block with { IsFull = true } : block;
    }

    /// <summary>Updates the indexes, checks the invariants and seals the block.</summary>
    internal static AppliedBlock Finish(
        Working state,
        List<Entry> entries,
        List<SignedTransaction?> entered,
        CompanyId proposer,
        byte[]? certificate,
        RetiredRows retired,
        Func<Working, LegacyCleanup> cleanup)
    {
        (LedgerState parent, Timestamp time) = (state.Parent, state.Time);
        entered.AddRange(new SignedTransaction?[entries.Count - entered.Count]);
        RetiringIndex.Update(state);
        Footprints.Update(state);
        OverviewIndexes.Update(state);
        ArchiveQueue.Update(state);
        EarlyAcceptance.Update(state);
        if (!state.IsReplay)
        {
            Invariants.CheckChanged(state);
        }

        (StateRows rows, StateTree tree) = state.Finish();
        LedgerState after = parent.With(rows, tree).With(cleanup(state));
        (Block block, Seal seal) = SealUp(parent, after, entries, time, proposer, certificate);
        Digest digest = block.Digest;
        return new AppliedBlock(
            block,
            digest,
            seal,
            [.. entries],
            [.. entered],
            after.Sealed(seal, digest),
            state.Written,
            retired)
        {
            Steps = state.Work.Steps,
            Locations = [.. LocationChange.ListIn(state)],
            Charges =
            [
                .. state.Cdrs.Changes.Select(row => (ChargeId)row.Key),
                .. state.Of(Tables.BrokenLegs).Changes.Select(row => (ChargeId)row.Key),
                .. state.Of(Tables.Disputes).Changes.Select(row => row.Key),
            ],
        };
    }

    /// <summary>Lists the timer work that an entry parks.</summary>
    public static IEnumerable<TimerWork> ParkedBy(Entry entry) =>
        entry is RuleEntry { Effects: [WorkParked parked] } ? [parked.Work] : [];

    /// <summary>
    /// Builds a block again from its transactions, the work that it parks, and its header. The
    /// caller compares.
    /// </summary>
    public static AppliedBlock Repeat(
        LedgerState parent,
        IReadOnlyList<SignedTransaction> transactions,
        IReadOnlyList<TimerWork> parked,
        Seal seal,
        VerifySignature verify,
        bool isReplay = false)
    {
        AppliedBlock own = BuildOn(parent);
        if (own.Seal.StateRoot == seal.StateRoot
            || own.Seal.TransactionRoot != seal.TransactionRoot)
        {
            return own;
        }

        return LegacyCleanupSearch.Find(parent, seal.StateRoot, BuildOn) ?? own;

        AppliedBlock BuildOn(LedgerState state) => Run(
            new Working(state, seal.Time) { IsReplay = isReplay }, new BlockParts([.. parked]),
            transactions, seal.Proposer, seal.Certificate, verify);
    }

    /// <summary>Repeats a block that somebody else made.</summary>
    /// <param name="parent">The state after the block before.</param>
    /// <param name="block">As received.</param>
    /// <param name="verify">Checks signatures.</param>
    /// <param name="applied">The executed block, when the answer is true.</param>
    /// <param name="why">Otherwise what is wrong, and in which entry.</param>
    public static bool TryApply(
        LedgerState parent,
        Block block,
        VerifySignature verify,
        out AppliedBlock? applied,
        out string? why)
    {
        try
        {
            return TryRepeat(parent, block, verify, null, out applied, out why);
        }
        catch (Exception error) when (Containment.IsRuleBug(error))
        {
            (applied, why) = (null, Containment.Describe(error));
            return false;
        }
    }

    /// <summary>Like <see cref="TryApply"/>, but lets the exception of a rule through.</summary>
    /// <param name="parent">The state after the block before.</param>
    /// <param name="block">As received.</param>
    /// <param name="verify">Checks signatures.</param>
    /// <param name="known">Finds a transaction that was decoded before, by its exact bytes.</param>
    /// <param name="applied">The executed block, when the answer is true.</param>
    /// <param name="why">Otherwise what is wrong, and in which entry.</param>
    /// <param name="isReplay">Skips the invariants. The roots are still compared.</param>
    public static bool TryRepeat(
        LedgerState parent,
        Block block,
        VerifySignature verify,
        Func<ReadOnlyMemory<byte>, SignedTransaction?>? known,
        out AppliedBlock? applied,
        out string? why,
        bool isReplay = false)
    {
        applied = null;
        List<TimerWork> parked = [];
        if (!BlockReading.TryRead(
            block, known, parked, out ImmutableArray<SignedTransaction> transactions,
            out Seal? seal, out why))
        {
            return false;
        }

        if (seal!.Time <= parent.Time)
        {
            why = $"seal: time {seal.Time} is not after its parent's {parent.Time}";
        }
        else if (seal.Time > LedgerLimits.BlockTimeMax)
        {
            why = $"seal: time {seal.Time} is after {LedgerLimits.BlockTimeMax}";
        }
        else if (!parent.Members.ContainsKey(seal.Proposer))
        {
            why = $"seal: proposer {seal.Proposer} is not a member";
        }
        else if (seal.Certificate is null && RecoveryBlocks.PlanOf(block) is { } plan)
        {
            if (RecoveryBlocks.TryBuild(parent, plan, seal.Time, verify, out var own, out why))
            {
                why = BlockReading.FirstDifference(own.Block, block);
                applied = why is null ? own : null;
            }
        }
        else
        {
            AppliedBlock own = Repeat(parent, transactions, parked, seal, verify, isReplay);
            why = BlockReading.FirstDifference(own.Block, block);
            applied = why is null ? own : null;
        }

        return applied is not null;
    }

    /// <summary>Returns the transaction of each entry so far; null for a rule's entry.</summary>
    private static List<SignedTransaction?> RunTransactions(
        Working state,
        BlockParts parts,
        ImmutableArray<SignedTransaction> transactions,
        TransactionBudget budget,
        WaitServing waiting,
        VerifySignature verify)
    {
        List<SignedTransaction?> entered = [];
        VerifySignature counting = budget.Counting(verify);
        foreach (SignedTransaction transaction in transactions)
        {
            CompanyId sender = transaction.Content.Company;
            if (!budget.HasRoomFor(sender) || !parts.Begin(transaction))
            {
                continue;
            }

            if (Admission.Refuse(state, transaction, verify) is null)
            {
                budget.Begin(transaction);
                entered.AddRange(new SignedTransaction?[parts.Entries.Count - entered.Count]);
                parts.Entries.Add(Execute(state, transaction, counting));
                entered.Add(transaction);
                waiting.Run();
                budget.End(sender);
            }

            parts.End();
        }

        return entered;
    }

    private static TransactionEntry Execute(
        Working state, SignedTransaction transaction, VerifySignature verify)
    {
        Transaction content = transaction.Content;
        LaneId lane = new(content.Company, content.Lane);
        Lane used = state.Lanes.TryGet(lane, out Lane? row) ? row : Lane.Unused;
        state.Lanes.Put(lane, used.Use(content.Number));

        if (content.Body.IsAboutMembers)
        {
            // These rules search all members, proposals, evidence and earlier keys.
            state.Work.Add((4 * state.Members.Rows.Count) + state.Proposals.Rows.Count
                + (state.MemberHistory.Rows.Count / 2));
        }

        int before = state.Writes;
        TransactionContext context = new(transaction.Id, content.Company, verify);
        Outcome outcome = Quotas.Refuse(state, content.Company, content.Body)
            ?? RestoreRules.RefuseArchived(state, content.Body)
            ?? Dispatch.Apply(state, context, content.Body);
        if (!outcome.IsApplied)
        {
            state.RollBackTo(before);
        }

        return new TransactionEntry(
            transaction.Encoded,
            state.Edition.WritesReasonsAsCodes ? outcome : outcome.InFirstWords(),
            state.TakeEffects());
    }

    private static (Block Block, Seal Seal) SealUp(
        LedgerState parent,
        LedgerState after,
        List<Entry> entries,
        Timestamp time,
        CompanyId proposer,
        byte[]? certificate)
    {
        byte[][] bytes = new byte[entries.Count + 1][];
        for (int i = 0; i < entries.Count; i++)
        {
            bytes[i] = Encode(entries[i], i);
        }

        Seal seal = new(
            parent.Height + 1,
            parent.Tip,
            parent.Size,
            entries.Count,
            MerkleTree.Root(bytes.Take(entries.Count).Select(each => MerkleTree.LeafHash(each))),
            after.StateRoot,
            after.GovernanceRoot,
            time,
            proposer,
            certificate);
        bytes[^1] = Encode(seal, entries.Count);
        return (new Block(ImmutableCollectionsMarshal.AsImmutableArray(bytes)), seal);
    }

    private static byte[] Encode(Entry entry, int at)
    {
        byte[] bytes = Entry.Codec.Encode(entry);
        Invariant.Require(
            bytes.Length <= LedgerLimits.EntryBytesMax,
            $"entry {at} has at most {LedgerLimits.EntryBytesMax} bytes");
        return bytes;
    }
}
