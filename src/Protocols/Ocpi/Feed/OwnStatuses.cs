using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Feed;

/// <summary>
/// The statuses of the company's EVSEs as other members' drivers should see them, with numbered
/// changes. Not thread-safe.
/// </summary>
internal sealed class OwnStatuses(CompanyId self)
{
    private readonly OwnEvses _own = new(self);
    private readonly Dictionary<EvseId, LinkedListNode<Entry>> _entries = [];
    private readonly LinkedList<Entry> _byNumber = [];
    private Timestamp _checkedAt;

    /// <summary>The number of the last change.</summary>
    public long Last { get; private set; }

    /// <summary>Records what has changed.</summary>
    /// <param name="stations">What the stations and backends report.</param>
    /// <param name="state">The ledger.</param>
    /// <param name="now">The ledger clock.</param>
    /// <param name="isFull">Whether to check for the changes that time alone causes.</param>
    public void Update(
        IReadOnlyList<StationShown> stations, LedgerState state, Timestamp now, bool isFull)
    {
        HashSet<OwnEvse> changed = _own.Update(state.Evses, state.Calendar, stations);
        if (isFull)
        {
            changed.UnionWith(_own.Published.Where(each => each.Bookings is not null
                || (each.Record!.AvailableUntil is var end && end > _checkedAt && end <= now)));
            _checkedAt = now;
        }

        foreach (OwnEvse evse in changed.OrderBy(each => each.Id))
        {
            if (!_entries.TryGetValue(evse.Id, out LinkedListNode<Entry>? node))
            {
                if (evse.Shown is null)
                {
                    continue;
                }

                _entries[evse.Id] = node = _byNumber.AddFirst(new Entry(evse.Id.Name));
            }

            Set(node, evse.Shown is null ? EvseStatus.Unknown : Combine(evse, state.Rules, now));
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
    private static EvseStatus Combine(OwnEvse own, Rules rules, Timestamp now)
    {
        EvseStatus reported = own.Status;
        if (reported is not (EvseStatus.Available or EvseStatus.Unknown))
        {
            return reported;
        }

        // A backend reports a new EVSE before it is on the ledger, and it starts out of service.
        if (own.Record is not { } evse)
        {
            return reported == EvseStatus.Available ? EvseStatus.Inoperative : reported;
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
            && (own.Bookings ?? []).Any(each =>
                now.UnixMs >= each.Window.From.UnixMs - rules.LeadMs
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

        public EvseStatus Status { get; set; }

        public long Number { get; set; }
    }
}
