using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>The network was idle, and made a block to show that it can decide.</summary>
/// <param name="Since">The time of the previous block.</param>
public sealed record Heartbeat(Timestamp Since) : Effect
{
    public static new Codec<Heartbeat> Codec { get; } = RecordCodec<Heartbeat>.Part()
        .Field(1, "since", x => x.Since, Timestamp.Codec);
}

/// <summary>
/// The network made no block for longer than its heartbeat allows. That time counts against no
/// member's deadline.
/// </summary>
/// <param name="Gap">From the previous block to this one.</param>
public sealed record OutageRecorded(TimeWindow Gap) : Effect
{
    public static new Codec<OutageRecorded> Codec { get; } = RecordCodec<OutageRecorded>.Part()
        .Field(1, "gap", x => x.Gap, TimeWindow.Codec);
}

/// <summary>
/// Keeps the time in which the network could not decide out of deadlines. A working network makes
/// a block in every heartbeat, so a longer gap proves an outage. The block after it only records
/// the gap, and each rule extends its own deadline. So the work does not grow with the state.
/// </summary>
public static class Outages
{
    /// <summary>The heartbeat of a new or upgraded network.</summary>
    public const long HeartbeatMs = 60L * 60 * 1_000;

    // Both apply only under a fast clock, where an hour is too short to decide a block.
    private const long RealHeartbeatMs = 5_000;
    private const long RealDelayMs = 12_000;

    private const long DelayMs = 10L * 60 * 1_000;

    /// <summary>Above the longest deadline, which is that of a voucher.</summary>
    private const long KeptMs = 100L * 24 * 60 * 60 * 1_000;

    internal static Codec<ImmutableArray<TimeWindow>> RowCodec { get; } =
        Codecs.List(TimeWindow.Codec, 1, LedgerLimits.OutagesMax);

    /// <summary>Returns the longest time without a block. Null if there is no heartbeat.</summary>
    public static long? IntervalMs(LedgerState state) => HeartbeatOf(state) is { } ms
        ? Math.Max(ms, RealHeartbeatMs * state.Rules.ClockFactor)
        : null;

    /// <summary>Returns the longest gap between two blocks that is not an outage.</summary>
    public static long? GapMaxMs(LedgerState state) =>
        IntervalMs(state) + Math.Max(DelayMs, RealDelayMs * state.Rules.ClockFactor);

    /// <summary>
    /// Extends a deadline by the outages since its start. An outage that began after the deadline
    /// does not count, so a deadline that has passed stays passed.
    /// </summary>
    public static Timestamp Extend(LedgerState state, Timestamp start, Timestamp deadline) =>
        Extend(new Working(state, state.Time), start, deadline);

    internal static Timestamp Extend(Working state, Timestamp start, Timestamp deadline)
    {
        foreach (TimeWindow outage in Of(state))
        {
            if (outage.From >= deadline)
            {
                break;
            }

            long overlapMs = outage.Until.UnixMs - Math.Max(outage.From.UnixMs, start.UnixMs);
            deadline = new Timestamp(deadline.UnixMs + Math.Max(0, overlapMs));
        }

        return deadline;
    }

    /// <summary>Returns the length of all outages that can still extend a deadline.</summary>
    internal static long TotalMs(Working state) =>
        Of(state).Sum(each => each.Until.UnixMs - each.From.UnixMs);

    internal static bool Contains(Working state, Timestamp time) =>
        Of(state).Any(each => each.From < time && time <= each.Until);

    /// <summary>Records the gap before this block if it was an outage.</summary>
    internal static void Record(Working state)
    {
        ImmutableArray<TimeWindow> outages = Of(state);
        if (state.Time.UnixMs - state.ParentTime.UnixMs > GapMaxMs(state.Parent))
        {
            TimeWindow gap = new(state.ParentTime, state.Time);
            state.Emit(new OutageRecorded(gap));
            Put(state, [.. outages.Add(gap).TakeLast(LedgerLimits.OutagesMax)]);
        }
        else if (!outages.IsEmpty && !HasLateWork(state)
            && state.Time.UnixMs - outages[0].From.UnixMs - TotalMs(state) > KeptMs)
        {
            Put(state, outages.RemoveAt(0));
        }
    }

    /// <summary>Work that was parked can run at any age, and must still see its outages.</summary>
    private static bool HasLateWork(Working state) =>
        !state.Of(Tables.Parked).Rows.IsEmpty
        || state.Of(Tables.Deadlines).Rows.Keys.Take(1).Any(each => each.At < state.ParentTime);

    // An upgrade writes the rule only in the block after its vote, and an outage can come first.
    private static long? HeartbeatOf(LedgerState state)
    {
        bool isUpgraded =
            state.Edition.Number >= 4 && Edition.Of(state.Genesis.Draft.Rules).Number < 4;
        return state.Rules.HeartbeatMs ?? (isUpgraded ? HeartbeatMs : null);
    }

    private static ImmutableArray<TimeWindow> Of(Working state) =>
        state.Of(Tables.Outages).TryGet(Tables.OnlyRow, out var outages) ? outages : [];

    private static void Put(Working state, ImmutableArray<TimeWindow> outages)
    {
        if (outages.IsEmpty)
        {
            state.Of(Tables.Outages).Remove(Tables.OnlyRow);
        }
        else
        {
            state.Of(Tables.Outages).Put(Tables.OnlyRow, outages);
        }
    }
}
