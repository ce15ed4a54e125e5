using System.Collections.Immutable;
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
        Codecs.List(Retirement.Codec, 1, int.MaxValue)
            .Convert<ImmutableSortedSet<Retirement>>(list => [.. list], queue => [.. queue]);

    public static void Add(Working state, int period, Retirement each) =>
        state.Of(Tables.Retiring).Put(period, Of(state, period).Add(each));

    public static void Remove(Working state, int period, Retirement each)
    {
        if (Of(state, period).Remove(each) is { IsEmpty: false } rest)
        {
            state.Of(Tables.Retiring).Put(period, rest);
        }
        else
        {
            state.Of(Tables.Retiring).Remove(period);
        }
    }

    /// <summary>All whose time has come, by period and then by time.</summary>
    public static IEnumerable<(int Period, Retirement Each)> Due(Working state)
    {
        // An outage extends the time to report and to dispute, so the records must stay longer.
        long nowMs = state.Time.UnixMs - Outages.TotalMs(state);
        return state.Of(Tables.Retiring).Rows
            .TakeWhile(queue => queue.Key == 0
                || (state.Periods.Get(queue.Key).Until is { } until
                    && until.UnixMs + LedgerLimits.EndedStaysMs <= nowMs))
            .SelectMany(queue => queue.Value
                .TakeWhile(each => each.At.UnixMs <= nowMs)
                .Select(each => (queue.Key, each)));
    }

    private static ImmutableSortedSet<Retirement> Of(Working state, int period) =>
        state.Of(Tables.Retiring).TryGet(period, out ImmutableSortedSet<Retirement>? queue)
            ? queue
            : [];
}
