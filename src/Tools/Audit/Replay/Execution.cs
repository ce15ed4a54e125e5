using System.Text.RegularExpressions;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Audit;

/// <summary>The state machine, block by block, until one differs from the log.</summary>
internal sealed partial class Execution(
    Genesis genesis, VerifySignature verify, FindingList findings)
{
    private long _nextFullCheck = AuditLimits.FullInvariantsEvery;

    /// <summary>The state after the newest block that came out as the log has it.</summary>
    public LedgerState State { get; private set; } = LedgerState.FromGenesis(genesis);

    /// <summary>The block that led to the state.</summary>
    public AppliedBlock? Last { get; private set; }

    /// <summary>Whether a block did not come out so; nothing after it can be run.</summary>
    public bool HasStopped { get; private set; }

    /// <summary>Runs the next block and compares.</summary>
    /// <exception cref="LaterEditionException">It follows rules that this program does not
    /// know.</exception>
    public void Run(LogBlock block)
    {
        if (HasStopped)
        {
            return;
        }

        LaterEditionException.ThrowIfLater(State);
        Seal seal = block.Seal;
        if (!block.IsWhole || seal.Height != State.Height + 1 || seal.Time <= State.Time
            || seal.Time > LedgerLimits.BlockTimeMax || !State.Members.ContainsKey(seal.Proposer))
        {
            // What is wrong is a finding already.
            Stop(block, "the block cannot be executed");
            return;
        }

        try
        {
            if (Repeat(block) is not { } own)
            {
                return;
            }

            if (RuleDifference.Find(own, block, State, verify) is { } finding)
            {
                findings.Add(finding);
                HasStopped = true;
                return;
            }

            (State, Last) = (own.After, own);
            if (State.Height >= _nextFullCheck)
            {
                Invariants.Check(State);
                _nextFullCheck = State.Height + BlocksUntilFullCheck(StatePart.RowsOf(State));
            }
        }
        catch (InvariantBrokenException broken)
        {
            Stop(block, broken.Message);
        }
        catch (Exception error) when (Containment.IsRuleBug(error))
        {
            Stop(block, $"this program cannot execute the block: {Containment.Describe(error)}");
        }
    }

    /// <summary>Checks every row; after the last block.</summary>
    public void Conclude()
    {
        try
        {
            Invariants.Check(State);
        }
        catch (InvariantBrokenException broken)
        {
            findings.Add(new Finding(
                FindingClass.Rules, broken.Message, IdIn(broken.Message), State.Height,
                State.Size - 1));
        }
    }

    /// <summary>Spaces the full checks, so that their cost per block does not grow.</summary>
    internal static long BlocksUntilFullCheck(long records) =>
        Math.Max(AuditLimits.FullInvariantsEvery, records / AuditLimits.RecordsCheckedPerBlock);

    private static string? IdIn(string message) =>
        InvariantId().Match(message) is { Success: true } found ? found.Value : null;

    /// <summary>Executes a block; null if it is a recovery whose plan is invalid.</summary>
    private AppliedBlock? Repeat(LogBlock block)
    {
        if (block.Recovery is null || RecoveryBlocks.PlanOf(block.Block) is not { } plan)
        {
            SignedTransaction[] transactions = [.. block.Transactions.OfType<SignedTransaction>()];
            TimerWork[] parked = [.. block.Entries.SelectMany(BlockExecution.ParkedBy)];
            return BlockExecution.Repeat(State, transactions, parked, block.Seal, verify);
        }

        if (!RecoveryBlocks.TryBuild(
            State, plan, block.Seal.Time, verify, out AppliedBlock? built, out string? why))
        {
            Stop(block, why);
        }

        return built;
    }

    private void Stop(LogBlock block, string why)
    {
        HasStopped = true;
        findings.Add(new Finding(
            FindingClass.Rules, why, IdIn(why), block.Seal.Height, block.FirstIndex));
    }

    [GeneratedRegex(@"\bI1?[0-9]\b")]
    private static partial Regex InvariantId();
}
