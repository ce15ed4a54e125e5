using System.Collections.Immutable;
using System.Runtime.InteropServices;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>A bug in the rules, and where it showed.</summary>
/// <param name="Part">What failed; empty if the block fails even without any part.</param>
/// <param name="Error">What was thrown. It never enters a block.</param>
public sealed record RuleFailure(BlockPart Part, Exception Error);

/// <summary>The result of building a block with rules that may fail.</summary>
/// <param name="Block">The block; null if there is a failure.</param>
/// <param name="Failure">A transaction that must be left out, or work that cannot be parked.
/// </param>
/// <param name="Parked">Why each piece of timer work was parked.</param>
public sealed record BlockAttempt(
    AppliedBlock? Block, RuleFailure? Failure, ImmutableArray<RuleFailure> Parked);

/// <summary>
/// Builds a block around rules that throw. An exception never becomes an outcome, because a
/// corrected program could not repeat that. The block is built again without the failing part.
/// </summary>
public static class Containment
{
    /// <summary>
    /// Returns whether an exception from a rule is a bug of that rule. Failures of the machine or
    /// the installation are not: they say nothing about the block, and must end the process.
    /// </summary>
    public static bool IsRuleBug(Exception error) => error switch
    {
        OutOfMemoryException or InsufficientExecutionStackException or ExternalException => false,
        BadImageFormatException or TypeLoadException or MissingMemberException => false,
#pragma warning disable RS0030 // An assembly that cannot be read is reported as an IO error.
        IOException or UnauthorizedAccessException => false,
#pragma warning restore RS0030
        OperationCanceledException => false,
        _ => error.InnerException is not { } inner || IsRuleBug(inner),
    };

    /// <summary>Describes a rule's exception in one line.</summary>
    public static string Describe(Exception error) =>
        $"a rule failed with {error.GetType().Name}: {error.Message.TrimEnd('.')}";

    /// <summary>
    /// Builds a block like <see cref="BlockExecution.Build"/>, and parks the timer work that fails.
    /// Members with the same program get the same result. If nothing fails, the block runs once.
    /// </summary>
    public static BlockAttempt Build(
        LedgerState parent,
        IReadOnlyList<SignedTransaction> transactions,
        Timestamp time,
        CompanyId proposer,
        byte[]? certificate,
        VerifySignature verify)
    {
        ImmutableArray<RuleFailure> failures = [];
        ImmutableArray<TimerWork> parked = [];
        while (true)
        {
            BlockParts parts = new(parked);
            if (Run(parts, out AppliedBlock? block) is not { } error)
            {
                return new BlockAttempt(block, null, failures);
            }

            RuleFailure failure = parts.Running is { } part && part != default
                ? new RuleFailure(part, error)
                : Bisect(parts, error, parked, each => Run(each, out _));
            bool mayPark = parent.Edition.ParksFailedWork && parked.Length < BlockParts.ParkedMax;
            if (!mayPark || failure.Part.Work is not { } work)
            {
                return new BlockAttempt(null, failure, failures);
            }

            failures = failures.Add(failure);
            parked = parked.Add(work);
        }

        Exception? Run(BlockParts parts, out AppliedBlock? block) => Try(
            () => BlockExecution.Run(
                new Working(parent, time), parts, transactions, proposer, certificate, verify),
            out block);
    }

    /// <summary>
    /// Runs a transaction as the only part of a block, and returns what it throws. Returns null if
    /// it runs, or if the block fails without it too.
    /// </summary>
    /// <param name="parent">The newest state.</param>
    /// <param name="transaction">Its signature was checked.</param>
    /// <param name="time">After the parent's time.</param>
    /// <param name="verify">Checks signatures.</param>
    /// <param name="steps">The work that the trial took.</param>
    public static Exception? TryAlone(
        LedgerState parent,
        SignedTransaction transaction,
        Timestamp time,
        VerifySignature verify,
        out long steps)
    {
        Working state = new(parent, time);
        Exception? error = Run(state, [transaction]);
        steps = state.Work.Steps;
        return error is not null && Run(new Working(parent, time), []) is null ? error : null;

        Exception? Run(Working on, SignedTransaction[] transactions) => Try(
            () => BlockExecution.Run(
                on, new BlockParts([]) { SkipsTimers = true }, transactions,
                transaction.Content.Company, null, verify),
            out _);
    }

    /// <summary>
    /// Finds the part to blame for a failure outside of any part, such as a broken invariant: the
    /// block is sound if it stops before that part, and fails if it stops after it.
    /// </summary>
    private static RuleFailure Bisect(
        BlockParts failed, Exception error, ImmutableArray<TimerWork> parked,
        Func<BlockParts, Exception?> run)
    {
        int sound = -1;
        while (failed.Count - sound > 1)
        {
            BlockParts prefix = new(parked) { Limit = (sound + failed.Count) / 2 };
            if (run(prefix) is { } earlier)
            {
                (failed, error) = (prefix, earlier);
            }
            else
            {
                sound = prefix.Limit;
            }
        }

        return new RuleFailure(failed.Last ?? default, error);
    }

    private static Exception? Try(Func<AppliedBlock> build, out AppliedBlock? block)
    {
        try
        {
            block = build();
            return null;
        }
        catch (Exception error) when (IsRuleBug(error))
        {
            block = null;
            return error;
        }
    }
}
