using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>An EVSE's outlook as it is believed now.</summary>
/// <param name="Condition">How it is; UNKNOWN when its owner is silent.</param>
/// <param name="Taken">Windows that its owner says are taken, beside those of the
/// calendar.</param>
public readonly record struct Believed(EvseCondition Condition, ImmutableArray<TimeWindow> Taken);

/// <summary>What is believed at one moment.</summary>
/// <param name="Book">Who said what.</param>
/// <param name="AtMs">The moment, in monotonic milliseconds.</param>
public readonly record struct OutlookView(OutlookBook Book, long AtMs)
{
    /// <summary>What is believed of an EVSE.</summary>
    public Believed Of(EvseId evse) => Book.Of(evse, AtMs);
}

/// <summary>
/// The newest forecast of every EVSE. Immutable. It holds no more EVSEs than the ledger has.
/// </summary>
public sealed class OutlookBook
{
    private static readonly Believed s_silent = new(EvseCondition.Unknown, []);
    private readonly ImmutableSortedDictionary<EvseId, Kept> _kept;

    // How many forecasts expire at each time, so that a message needs no pass over all EVSEs.
    private readonly ImmutableSortedDictionary<long, int> _expiries;

    private OutlookBook(
        ImmutableSortedDictionary<EvseId, Kept> kept, ImmutableSortedDictionary<long, int> expiries)
    {
        (_kept, _expiries) = (kept, expiries);
        EndsMs = expiries.Keys.FirstOrDefault(long.MaxValue);
    }

    /// <summary>When the first forecast expires, in monotonic milliseconds.</summary>
    public long EndsMs { get; }

    /// <summary>A book without forecasts.</summary>
    public static OutlookBook Empty { get; } = new(
        ImmutableSortedDictionary<EvseId, Kept>.Empty, ImmutableSortedDictionary<long, int>.Empty);

    /// <summary>Adds a message. It ignores EVSEs that are not on the ledger, or that have a newer
    /// forecast.</summary>
    /// <param name="content">A message whose signature was checked.</param>
    /// <param name="evses">The EVSEs of the newest state.</param>
    /// <param name="nowMs">The time of its arrival, in monotonic milliseconds.</param>
    public OutlookBook With(
        OutlookContent content, ImmutableSortedDictionary<EvseId, Evse> evses, long nowMs)
    {
        Draft draft = new(_kept.ToBuilder(), _expiries.ToBuilder());
        if (nowMs >= EndsMs)
        {
            draft.Prune(evses, nowMs);
        }

        Kept? last = null;
        SortedList<long, int> expiries = [];
        foreach (EvseOutlook each in content.Evses)
        {
            // After a CPO's clock jumps back, it is believed again once its old forecast expires.
            Kept? held = draft.Forecasts.GetValueOrDefault(each.Evse);
            if (!evses.TryGetKey(each.Evse, out EvseId id) || content.At < held?.At)
            {
                continue;
            }

            // Most EVSEs are free. Neighbors share one record, and all share the ledger's ids.
            bool isAlike = last?.Outlook.Condition == each.Condition
                && last.Outlook.Taken.AsSpan().SequenceEqual(each.Taken);
            last = isAlike ? last! : new(each, content.Slots, content.At, nowMs + content.ValidMs);
            expiries[last.UntilMs] = expiries.GetValueOrDefault(last.UntilMs) + 1;
            if (held is not null)
            {
                expiries[held.UntilMs] = expiries.GetValueOrDefault(held.UntilMs) - 1;
            }

            draft.Forecasts[id] = last;
        }

        foreach ((long untilMs, int change) in expiries)
        {
            draft.Count(untilMs, change);
        }

        if (draft.Forecasts.Count > evses.Count)
        {
            draft.Prune(evses, nowMs);
        }

        return new OutlookBook(draft.Forecasts.ToImmutable(), draft.Expiries.ToImmutable());
    }

    /// <summary>Returns the forecast of an EVSE.</summary>
    /// <param name="evse">Any id.</param>
    /// <param name="nowMs">As in <see cref="With"/>.</param>
    public Believed Of(EvseId evse, long nowMs) =>
        _kept.TryGetValue(evse, out Kept? held) && nowMs < held.UntilMs
            ? new Believed(held.Outlook.Condition, held.Outlook.Windows(held.Slots))
            : s_silent;

    /// <summary>Lists the EVSEs that are not known to work, in one pass without lookups.</summary>
    /// <param name="evses">The EVSEs to check, in ascending order.</param>
    /// <param name="nowMs">As in <see cref="With"/>.</param>
    public IEnumerable<EvseId> ListDown(IEnumerable<EvseId> evses, long nowMs)
    {
        using IEnumerator<KeyValuePair<EvseId, Kept>> kept = _kept.AsEnumerable().GetEnumerator();
        bool hasMore = kept.MoveNext();
        foreach (EvseId evse in evses)
        {
            while (hasMore && kept.Current.Key != evse && kept.Current.Key < evse)
            {
                hasMore = kept.MoveNext();
            }

            if (!hasMore || kept.Current.Key != evse || nowMs >= kept.Current.Value.UntilMs
                || kept.Current.Value.Outlook.Condition != EvseCondition.Working)
            {
                yield return evse;
            }
        }
    }

    private sealed record Draft(
        ImmutableSortedDictionary<EvseId, Kept>.Builder Forecasts,
        ImmutableSortedDictionary<long, int>.Builder Expiries)
    {
        /// <summary>Removes expired and withdrawn EVSEs.</summary>
        public void Prune(ImmutableSortedDictionary<EvseId, Evse> evses, long nowMs)
        {
            KeyValuePair<EvseId, Kept>[] gone =
            [
                .. Forecasts.Where(
                    each => nowMs >= each.Value.UntilMs || !evses.ContainsKey(each.Key)),
            ];
            foreach ((EvseId evse, Kept forecast) in gone)
            {
                Forecasts.Remove(evse);
                Count(forecast.UntilMs, -1);
            }
        }

        public void Count(long untilMs, int change)
        {
            int count = Expiries.GetValueOrDefault(untilMs) + change;
            if (count == 0)
            {
                Expiries.Remove(untilMs);
            }
            else
            {
                Expiries[untilMs] = count;
            }
        }
    }

    private sealed record Kept(EvseOutlook Outlook, SlotGrid Slots, Timestamp At, long UntilMs);
}
