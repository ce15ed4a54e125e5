using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// What may leave the state, in one queue for each period that nets it and one (0) for the rest.
/// A trip's time also depends on its period's cut-off; so it can queue before that is known, and a
/// cut-off moves nothing.
/// </summary>
internal static class RetiringQueues
{
    public static Codec<ImmutableSortedSet<Retirement>> RowCodec { get; } =
        SortedSets.CodecOf(Retirement.Codec);

    public static void Add(Working state, int period, Retirement each) =>
        SortedSets.Add(state.Of(Tables.Retiring), period, each);

    public static void Remove(Working state, int period, Retirement each) =>
        SortedSets.Remove(state.Of(Tables.Retiring), period, each);

    /// <summary>All whose time has come, by period and then by time.</summary>
    public static IEnumerable<(int Period, Retirement Each)> Due(Working state)
    {
        long nowMs = NowMs(state);
        return state.Of(Tables.Retiring).Rows
            .TakeWhile(queue => IsOver(state, queue.Key, nowMs))
            .SelectMany(queue => queue.Value
                .TakeWhile(each => each.At.UnixMs <= nowMs)
                .Select(each => (queue.Key, each)));
    }

    /// <summary>Returns whether something may leave that waits for a period and a time.</summary>
    public static bool IsDue(Working state, int period, Timestamp at) =>
        NowMs(state) is var nowMs && at.UnixMs <= nowMs && IsOver(state, period, nowMs);

    // An outage extends the time to report and to dispute, so the records must stay longer.
    private static long NowMs(Working state) => state.Time.UnixMs - Outages.TotalMs(state);

    private static bool IsOver(Working state, int period, long nowMs) => period == 0
        || state.Periods.Get(period).Until?.UnixMs + LedgerLimits.EndedStaysMs <= nowMs;
}
