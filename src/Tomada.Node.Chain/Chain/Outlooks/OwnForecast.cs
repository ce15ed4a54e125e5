using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain.Outlooks;

/// <summary>
/// Chooses which forecasts of this company's EVSEs to send at each check: the changes, and the next
/// part of the repetition. Receivers drop a burst, so the repetition is spread over its period.
/// </summary>
internal sealed class OwnForecast(CompanyId self)
{
    /// <summary>EVSEs in one check. The rest of a receiver's limit is for requests and replies.
    /// </summary>
    private const int EvsesPerCheckMax =
        OutlookLimits.MessagesPerSecondMax / 2 * OutlookLimits.EvsesPerWordMax;

    private static readonly int s_checksPerRound =
        (int)(OutlookExchange.TellPeriod / OutlookExchange.LookPeriod);

    private readonly Dictionary<EvseId, EvseShown> _shown = [];
    private ImmutableSortedDictionary<EvseId, Evse>? _ledgerEvses;
    private List<Entry> _entries = [];
    private long _roundMs = long.MinValue / 2;
    private int _next = int.MaxValue;

    /// <summary>Returns the forecasts to send now, ascending, and notes them as sent.</summary>
    public List<EvseOutlook> TakeDue(
        ImmutableSortedDictionary<EvseId, Evse> evses, IEnumerable<StationShown> stations,
        OutlookMaker maker, long nowMs)
    {
        Follow(evses);
        _shown.Clear();
        foreach (StationEvseShown each in stations.SelectMany(station => station.Evses))
        {
            _shown[each.Evse] = each.Shown;
        }

        (int from, int until) = NextRepeated(nowMs);
        int room = EvsesPerCheckMax - (until - from);
        List<EvseOutlook> due = [];
        for (int i = 0; i < _entries.Count; i++)
        {
            Entry entry = _entries[i];
            EvseOutlook current =
                maker.Of(entry.Evse, _shown.GetValueOrDefault(entry.Evse), entry.Sent);
            if ((i >= from && i < until) || (!IsSame(current, entry.Sent) && room-- > 0))
            {
                entry.Sent = current;
                due.Add(current);
            }
        }

        return due;
    }

    private static bool IsSame(EvseOutlook one, EvseOutlook? other) =>
        one.Condition == other?.Condition && one.Taken.AsSpan().SequenceEqual(other.Taken);

    /// <summary>Returns the range of entries to repeat now, in full messages.</summary>
    private (int From, int Until) NextRepeated(long nowMs)
    {
        if (_next >= _entries.Count
            && nowMs - _roundMs >= OutlookExchange.TellPeriod.TotalMilliseconds)
        {
            (_roundMs, _next) = (nowMs, 0);
        }

        int messages = 1 + (_entries.Count / OutlookLimits.EvsesPerWordMax / s_checksPerRound);
        int share = Math.Min(messages * OutlookLimits.EvsesPerWordMax, EvsesPerCheckMax);
        int from = Math.Min(_next, _entries.Count);
        _next = Math.Min(from + share, _entries.Count);
        return (from, _next);
    }

    private void Follow(ImmutableSortedDictionary<EvseId, Evse> evses)
    {
        if (ReferenceEquals(evses, _ledgerEvses))
        {
            return;
        }

        _ledgerEvses = evses;
        List<EvseId> own = [.. evses.Keys.Where(each => each.Company == self)];
        if (!own.SequenceEqual(_entries.Select(each => each.Evse)))
        {
            Dictionary<EvseId, Entry> known = _entries.ToDictionary(each => each.Evse);
            _entries = own.ConvertAll(each => known.GetValueOrDefault(each) ?? new Entry(each));
        }
    }

    private sealed record Entry(EvseId Evse)
    {
        public EvseOutlook? Sent { get; set; }
    }
}
