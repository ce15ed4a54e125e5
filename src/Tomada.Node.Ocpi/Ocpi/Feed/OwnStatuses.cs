using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Feed;

/// <summary>
/// The statuses of the company's EVSEs as other members' drivers should see them, with numbered
/// changes. Not thread-safe.
/// </summary>
internal sealed class OwnStatuses
{
    private readonly Dictionary<EvseId, LinkedListNode<Entry>> _entries = [];
    private readonly LinkedList<Entry> _byNumber = [];
    private long _round;

    /// <summary>The number of the last change.</summary>
    public long Last { get; private set; }

    /// <summary>Records what has changed.</summary>
    /// <param name="stations">What the stations and backends report.</param>
    /// <param name="state">The ledger.</param>
    /// <param name="now">The ledger clock.</param>
    /// <param name="isFull">Whether to check EVSEs whose reported status is unchanged.</param>
    public void Update(
        IEnumerable<StationShown> stations, LedgerState state, Timestamp now, bool isFull)
    {
        _round++;
        foreach (StationEvseShown evse in stations.SelectMany(station => station.Evses))
        {
            bool isNew = !_entries.TryGetValue(evse.Evse, out LinkedListNode<Entry>? node);
            if (node is null)
            {
                _entries[evse.Evse] = node = _byNumber.AddFirst(new Entry(evse.Evse.Name));
            }

            node.Value.Round = _round;
            if (isNew || isFull || node.Value.Reported != evse.Shown.Status)
            {
                node.Value.Reported = evse.Shown.Status;
                Set(node, Combine(evse.Shown.Status, state, evse.Evse, now));
            }
        }

        if (!isFull)
        {
            return;
        }

        foreach (LinkedListNode<Entry> gone in
            _entries.Values.Where(each => each.Value.Round != _round))
        {
            gone.Value.Reported = EvseStatus.Unknown;
            Set(gone, EvseStatus.Unknown);
        }
    }

    /// <summary>Lists the changes after a number, oldest first.</summary>
    public List<(long Number, StatusChange Change)> ChangesAfter(long number)
    {
        LinkedListNode<Entry>? first = null;
        for (LinkedListNode<Entry>? node = _byNumber.Last;
            node?.Value.Number > number;
            node = node.Previous)
        {
            first = node;
        }

        List<(long, StatusChange)> changes = [];
        while (first is not null && changes.Count < FeedLimits.ChangesPerCallMax)
        {
            changes.Add((first.Value.Number, new(first.Value.Name, first.Value.Status)));
            first = first.Next;
        }

        return changes;
    }

    // A free EVSE is not available if the node would turn a driver away.
    private static EvseStatus Combine(
        EvseStatus reported, LedgerState state, EvseId id, Timestamp now)
    {
        if (reported is not (EvseStatus.Available or EvseStatus.Unknown)
            || !state.Evses.TryGetValue(id, out Evse? evse))
        {
            return reported;
        }

        if (evse.Availability == Availability.OutOfOrder)
        {
            return EvseStatus.OUTOFORDER;
        }

        if (!evse.IsInService(now))
        {
            return EvseStatus.Inoperative;
        }

        bool isReserved = reported == EvseStatus.Available
            && state.Calendar.GetValueOrDefault(id, []).Any(each =>
                now.UnixMs >= each.Window.From.UnixMs - state.Rules.LeadMs
                && now < each.Window.Until);
        return isReserved ? EvseStatus.Reserved : reported;
    }

    private void Set(LinkedListNode<Entry> node, EvseStatus status)
    {
        if (node.Value.Status != status)
        {
            (node.Value.Status, node.Value.Number) = (status, ++Last);
            _byNumber.Remove(node);
            _byNumber.AddLast(node);
        }
    }

    private sealed class Entry(string name)
    {
        public string Name => name;

        public EvseStatus Reported { get; set; }

        public EvseStatus Status { get; set; }

        public long Number { get; set; }

        public long Round { get; set; }
    }
}
