using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Testing.Driver.CheckFailedException;

namespace Tomada.Testing.Driver;

/// <summary>What a leader puts into its next block.</summary>
internal sealed record Proposal(SignedTransaction[] Transactions, Timestamp Time, CompanyId Leader)
{
    public TimerWork[] Parked { get; init; } = [];

    /// <summary>Makes it a recovery block, which has no transactions.</summary>
    public RecoveryPlan? Recovery { get; init; }

    public AppliedBlock Build(LedgerState parent)
    {
        if (Recovery is null)
        {
            byte[]? certificate = parent.Height == 0 ? null : [1];
            return BlockExecution.Build(
                parent, Transactions, Time, Leader, certificate, LedgerWorld.Verify, Parked);
        }

        bool isBuilt = RecoveryBlocks.TryBuild(
            parent, Recovery, Time, LedgerWorld.Verify, out AppliedBlock? block, out string? why);
        Require(isBuilt, "the members can recover", why);
        return block!;
    }
}

/// <summary>Checks that no block can halt or fork the ledger.</summary>
internal static class BlockChecks
{
    /// <summary>A step is about a microsecond, and a block may take 100 ms.</summary>
    private const int StepsMax = 100_000;

    /// <summary>A block must do some of the work that is due, and not too much.</summary>
    public static void CheckProgress(LedgerState before, Proposal proposal, AppliedBlock block)
    {
        Require(
            !before.Edition.BoundsWork || block.Steps <= StepsMax,
            "the work of a block is bounded",
            $"It took {block.Steps} steps.");
        if (!block.IsEmpty)
        {
            return;
        }

        // Edition 2 is frozen with an empty block after exactly ServedMax served trips.
        bool isKnown = !before.Edition.BoundsWork && !before.Of(Tables.FreeForWaiting).IsEmpty;
        Require(
            isKnown || !(before.NextBlockDue <= proposal.Time),
            "a due deadline makes an entry",
            before.Of(Tables.Deadlines).Keys.FirstOrDefault());
        Require(
            proposal.Transactions.All(each =>
                Admission.Refuse(before, each, proposal.Time, LedgerWorld.Verify) is not null),
            "an admissible transaction makes an entry");
    }

    /// <summary>Applies a block from its bytes, and returns the state after it.</summary>
    public static LedgerState Repeat(LedgerState parent, AppliedBlock block, string check)
    {
        Block received = Block.Codec.Decode(Block.Codec.Encode(block.Block));
        bool repeats = BlockExecution.TryApply(
            parent, received, LedgerWorld.Verify, out AppliedBlock? repeated, out string? why);
        Require(repeats, check, why);
        return repeated!.After;
    }

    /// <summary>
    /// Loads a state from its snapshot, and checks the block that it would propose instead of the
    /// leader's. Before edition 3 that block may differ, but the leader must accept it.
    /// </summary>
    public static LedgerState Restart(
        LedgerState stored, Seal seal, LedgerState leader, Proposal proposal, AppliedBlock block)
    {
        LedgerState loaded = Reload(stored, seal);
        AppliedBlock own = proposal.Build(loaded);
        if (own.Digest != block.Digest)
        {
            Require(!leader.Edition.RemovesEveryLooseTariff, "a restart changes no block");
            Repeat(leader, own, "another node accepts the block of a restarted node");
        }

        return loaded;
    }

    public static LedgerState Reload(LedgerState state, Seal seal)
    {
        StateLoader loader = new(state.Genesis);
        string? why;
        foreach (StatePart part in StatePart.Of(state))
        {
            StatePart read = StatePart.Codec.Decode(StatePart.Codec.Encode(part));
            Require(loader.TryAdd(read, out why), "a snapshot loads", why);
        }

        bool isWhole = loader.TryFinish(seal, state.Tip, out LedgerState? loaded, out why);
        Require(isWhole, "a snapshot loads", why);
        return loaded!;
    }
}
