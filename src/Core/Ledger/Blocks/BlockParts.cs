using System.Collections.Immutable;

namespace Tomada.Ledger;

/// <summary>A transaction, or a piece of timer work; exactly one of the two is set.</summary>
public readonly record struct BlockPart(SignedTransaction? Transaction, TimerWork? Work);

/// <summary>
/// Decides which parts of a block run, and remembers the one that is running. It parks the timer
/// work that the block names, and can skip parts so that <see cref="Containment"/> finds the one
/// that fails.
/// </summary>
/// <param name="parked">The work that this block parks when its turn comes.</param>
internal sealed class BlockParts(ImmutableArray<TimerWork> parked)
{
    /// <summary>
    /// How much work of one kind a block parks. Further work of that kind waits for the next block,
    /// because each piece costs every member another run of the block.
    /// </summary>
    public const int ParkedPerKindMax = 4;

    /// <summary>How much work a block parks in all.</summary>
    public const int ParkedMax = 8 * ParkedPerKindMax;

    private readonly List<TimerWork> _parkedSoFar = [];
    private readonly Stack<BlockPart> _running = [];

    /// <summary>How many parts run; all later ones are skipped.</summary>
    public int Limit { get; init; } = int.MaxValue;

    /// <summary>Whether timer work is skipped.</summary>
    public bool SkipsTimers { get; init; }

    /// <summary>How many parts have started.</summary>
    public int Count { get; private set; }

    /// <summary>The part that started last.</summary>
    public BlockPart? Last { get; private set; }

    /// <summary>The innermost part that has started and not ended.</summary>
    public BlockPart? Running => _running.TryPeek(out BlockPart part) ? part : null;

    /// <summary>The block's entries so far.</summary>
    public List<Entry> Entries { get; } = [];

    /// <summary>Returns whether the block must leave further work of this kind alone.</summary>
    public bool IsFull(TimerKind kind) => _parkedSoFar.Count >= ParkedPerKindMax
        && _parkedSoFar.FindAll(each => each.Kind == kind).Count >= ParkedPerKindMax;

    /// <summary>Returns whether the transaction runs. If so, call <see cref="End"/> after it.
    /// </summary>
    public bool Begin(SignedTransaction transaction) => Begin(new BlockPart(transaction, null));

    /// <summary>Returns whether the work runs. If so, call <see cref="End"/> after it.</summary>
    public bool Begin(Working state, TimerWork work)
    {
        if (!state.Edition.ParksFailedWork)
        {
            // A transaction can cause these in its own block. It gets the blame if they fail,
            // because leaving it out is the only remedy on this edition.
            if (work.Kind is TimerKind.MemberChange or TimerKind.PeriodSchedule)
            {
                _running.Push(default);
                return true;
            }
        }
        else if (ParkedWork.Has(state, work))
        {
            return false;
        }
        else if (parked.Contains(work))
        {
            Park(state, work);
            return false;
        }

        return !SkipsTimers && Begin(new BlockPart(null, work));
    }

    public void End() => _running.Pop();

    private bool Begin(BlockPart part)
    {
        if (Count == Limit)
        {
            return false;
        }

        Count++;
        Last = part;
        _running.Push(part);
        return true;
    }

    private void Park(Working state, TimerWork work)
    {
        ParkedWork.Park(state, work);
        _parkedSoFar.Add(work);
        Entries.Add(new RuleEntry([new WorkParked(work)]));
    }
}
