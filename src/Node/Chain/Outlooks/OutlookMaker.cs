using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain.Outlooks;

/// <summary>Builds an EVSE's forecast from the calendar and its station's status.</summary>
/// <param name="calendar">The ledger's reservations.</param>
/// <param name="now">The ledger clock.</param>
/// <param name="slotMs">The length of a time slot.</param>
internal sealed class OutlookMaker(
    ImmutableSortedDictionary<EvseId, ImmutableArray<Booking>> calendar, Timestamp now, long slotMs)
{
    public SlotGrid Slots { get; } = SlotGrid.At(now, slotMs);

    /// <summary>The slots from the last one that a car without a reservation takes.</summary>
    public SlotGrid WalkInSlots { get; } =
        SlotGrid.At(new(now.Plus(OutlookExchange.WalkInMax).UnixMs - 1), slotMs);

    public ImmutableSortedDictionary<EvseId, ImmutableArray<Booking>> Calendar => calendar;

    /// <summary>Builds the forecast of one of this company's EVSEs.</summary>
    /// <param name="evse">The EVSE.</param>
    /// <param name="shown">Its status. Without one, its condition is unknown.</param>
    /// <param name="earlier">An earlier forecast, which is reused if the EVSE stayed free.</param>
    public EvseOutlook Of(EvseId evse, EvseShown? shown, EvseOutlook? earlier = null)
    {
        EvseCondition condition = ConditionOf(shown?.Status ?? EvseStatus.Unknown);
        ImmutableArray<TimeWindow> taken = Booked(evse);
        taken = IsWalkIn(shown) ? taken.Add(WalkIn(taken)) : taken;
        return taken.IsEmpty && earlier is { Taken: [] } && earlier.Condition == condition
            ? earlier
            : EvseOutlook.Of(evse, condition, Slots, taken);
    }

    private static EvseCondition ConditionOf(EvseStatus status) => status switch
    {
        EvseStatus.Available or EvseStatus.Reserved or EvseStatus.Charging or EvseStatus.Blocked =>
            EvseCondition.Working,
        EvseStatus.Inoperative or EvseStatus.OUTOFORDER => EvseCondition.Unusable,
        _ => EvseCondition.Unknown,
    };

    /// <summary>Returns whether a car without a reservation occupies the EVSE.</summary>
    public static bool IsWalkIn(EvseShown? shown) =>
        shown is { Status: EvseStatus.Charging or EvseStatus.Blocked, Reservation: null };

    /// <summary>Such a car is assumed to stay, at most until the next reservation.</summary>
    private TimeWindow WalkIn(ImmutableArray<TimeWindow> booked)
    {
        Timestamp until = now.Plus(OutlookExchange.WalkInMax);
        foreach (TimeWindow window in booked)
        {
            until = window.From > now && window.From < until ? window.From : until;
        }

        return new TimeWindow(now, until);
    }

    private ImmutableArray<TimeWindow> Booked(EvseId evse) =>
        calendar.TryGetValue(evse, out ImmutableArray<Booking> booked)
            ? [.. booked.Select(booking => booking.Window)]
            : [];
}
