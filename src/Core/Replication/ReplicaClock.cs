using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>
/// Both clocks of a replicator, as its inputs tell them, and what is due by them.
/// </summary>
internal sealed class ReplicaClock
{
    private Timestamp _wall;

    /// <summary>Monotonic milliseconds of the newest tick.</summary>
    public long NowMs { get; private set; }

    public void Start(long monotonicMs, Timestamp wall) => (NowMs, _wall) = (monotonicMs, wall);

    /// <summary>
    /// Time passed; false when the tick waited behind a stall while a newer one was stepped: time
    /// never goes back.
    /// </summary>
    public bool TryMoveTo(ReplicatorInput.Tick tick)
    {
        if (tick.MonotonicMs < NowMs)
        {
            return false;
        }

        (NowMs, _wall) = (tick.MonotonicMs, tick.Wall);
        return true;
    }

    /// <summary>The ledger clock, as this replica reckons it.</summary>
    public Timestamp LedgerNow(LedgerState state) => state.Clock.ToLedger(_wall);

    /// <summary>The earliest time that the next block can have.</summary>
    public Timestamp NextBlock(LedgerState state) =>
        new(Math.Max(state.Time.UnixMs + 1, LedgerNow(state).UnixMs));

    /// <summary>Whether a deadline makes a block by itself.</summary>
    public bool IsDeadlineDue(LedgerState state) =>
        DeadlineDueAt(state) is { } due && LedgerNow(state) >= due;

    /// <summary>When the next one will, in monotonic milliseconds; none is due yet.</summary>
    public long DeadlineWakeAtMs(LedgerState state) =>
        DeadlineDueAt(state) is { } due && due > LedgerNow(state)
            ? NowMs + state.Clock.ToWall(due).UnixMs - _wall.UnixMs + 1
            : long.MaxValue;

    /// <summary>
    /// Later than the deadline, so that every clock of the network has passed it.
    /// </summary>
    private static Timestamp? DeadlineDueAt(LedgerState state) => state.NextBlockDue is { } deadline
        ? new Timestamp(
            deadline.UnixMs + (ReplicationLimits.ClockToleranceMs * state.Clock.Factor))
        : null;
}
