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

    private readonly OwnEvses _own = new(self);
    private readonly Dictionary<OwnEvse, EvseOutlook> _sent = [];
    private readonly SortedSet<EvseId> _changed = [];
    private (SlotGrid, SlotGrid) _slots;
    private long _roundMs = long.MinValue / 2;
    private int _next = int.MaxValue;

    /// <summary>Returns the forecasts to send now, ascending, and notes them as sent.</summary>
    public List<EvseOutlook> TakeDue(
        ImmutableSortedDictionary<EvseId, Evse> evses, IReadOnlyList<StationShown> stations,
        OutlookMaker maker, long nowMs)
    {
        NoteChanges(_own.Update(evses, maker.Calendar, stations), maker);
        (int from, int until) = NextRepeated(nowMs);
        List<EvseOutlook> due = [];
        for (int i = from; i < until; i++)
        {
            Take(_own.Published[i], isRepeated: true);
        }

        while (_changed.Count > 0 && due.Count < EvsesPerCheckMax)
        {
            Take(_own.Find(_changed.Min)!, isRepeated: false);
        }

        due.Sort((one, other) => one.Evse.CompareTo(other.Evse));
        return due;

        void Take(OwnEvse evse, bool isRepeated)
        {
            _changed.Remove(evse.Id);
            EvseOutlook? sent = _sent.GetValueOrDefault(evse);
            EvseOutlook current = maker.Of(evse.Id, evse.Shown, sent);
            if (isRepeated || !IsSame(current, sent))
            {
                due.Add(_sent[evse] = current);
            }
        }
    }

    private static bool IsSame(EvseOutlook one, EvseOutlook? other) =>
        one.Condition == other?.Condition && one.Taken.AsSpan().SequenceEqual(other.Taken);

    /// <summary>Returns the range of entries to repeat now, in full messages.</summary>
    private (int From, int Until) NextRepeated(long nowMs)
    {
        if (_next >= _own.Published.Count
            && nowMs - _roundMs >= OutlookExchange.TellPeriod.TotalMilliseconds)
        {
            (_roundMs, _next) = (nowMs, 0);
        }

        int count = _own.Published.Count;
        int messages = 1 + (count / OutlookLimits.EvsesPerWordMax / s_checksPerRound);
        int share = Math.Min(messages * OutlookLimits.EvsesPerWordMax, EvsesPerCheckMax);
        int from = Math.Min(_next, count);
        _next = Math.Min(from + share, count);
        return (from, _next);
    }

    private void NoteChanges(HashSet<OwnEvse> changed, OutlookMaker maker)
    {
        // The taken slots count from now, and a car is assumed to stay for a fixed time.
        if (_slots != (maker.Slots, maker.WalkInSlots))
        {
            _slots = (maker.Slots, maker.WalkInSlots);
            changed.UnionWith(_own.Published.Where(
                each => each.Bookings is not null || OutlookMaker.IsWalkIn(each.Shown)));
        }

        foreach (OwnEvse each in changed)
        {
            if (each.Record is null)
            {
                _changed.Remove(each.Id);
                _sent.Remove(each);
            }
            else
            {
                _changed.Add(each.Id);
            }
        }
    }
}
