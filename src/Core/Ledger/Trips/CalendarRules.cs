using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// Who has the right to an EVSE's time. <see cref="TryInsert"/> is the only way in, and it cannot
/// make an overlap: windows of one EVSE never overlap by construction.
/// </summary>
internal static class CalendarRules
{
    /// <summary>A calendar's row: its bookings in the order of time.</summary>
    public static Codec<ImmutableArray<Booking>> RowCodec { get; } = RecordCodec<Row>.Versioned(1)
        .Field(
            1, "bookings", x => x.Bookings, Codecs.List(Booking.Codec, 1, LedgerLimits.BookingsMax))
        .Convert(row => row.Bookings, bookings => new Row(bookings));

    /// <summary>Books the window for the leg if nothing that still stands overlaps it.</summary>
    public static bool TryInsert(Working state, EvseId evse, Booking booking)
    {
        ImmutableArray<Booking> row = RowOf(state, evse);
        int at = FirstEndingAfter(row, booking.Window.From);
        while (at < row.Length && row[at].Window.Overlaps(booking.Window))
        {
            if (!ExpireIfDue(state, row[at]))
            {
                return false;
            }

            row = RowOf(state, evse);
            at = FirstEndingAfter(row, booking.Window.From);
        }

        if (row.Length >= BookingsMax(state, booking.Window))
        {
            return false;
        }

        state.Calendar.Put(evse, row.Insert(at, booking));
        Count(state, evse, 1);
        return true;
    }

    /// <summary>Gives a booked leg a later end, if nobody has that time.</summary>
    public static bool TryExtend(Working state, EvseId evse, Booking longer)
    {
        ImmutableArray<Booking> row = RowOf(state, evse);
        int at = IndexOf(row, longer.Leg);
        while (at + 1 < row.Length && row[at + 1].Window.Overlaps(longer.Window))
        {
            if (!ExpireIfDue(state, row[at + 1]))
            {
                return false;
            }

            row = RowOf(state, evse);
            at = IndexOf(row, longer.Leg);
        }

        state.Calendar.Put(evse, row.SetItem(at, longer));
        return true;
    }

    /// <summary>Frees what the leg has booked.</summary>
    public static void Remove(Working state, EvseId evse, LegId leg)
    {
        ImmutableArray<Booking> row = state.Calendar.Get(evse);
        ImmutableArray<Booking> left = row.RemoveAll(each => each.Leg == leg);
        Invariant.Require(left.Length == row.Length - 1, $"I10 leg {leg} has one booking");
        WaitingList.Offer(state, evse, row.First(each => each.Leg == leg).Window);
        if (left.IsEmpty)
        {
            state.Calendar.Remove(evse);
        }
        else
        {
            state.Calendar.Put(evse, left);
        }

        Count(state, evse, -1);
    }

    /// <summary>Whether a booking overlaps the window.</summary>
    public static bool IsTaken(Working state, EvseId evse, TimeWindow window)
    {
        ImmutableArray<Booking> row = RowOf(state, evse);
        int at = FirstEndingAfter(row, window.From);
        return at < row.Length && row[at].Window.Overlaps(window);
    }

    /// <summary>Returns the leg whose booking precedes a leg's window, or null.</summary>
    public static LegId? BookingBefore(Working state, LegRequest leg)
    {
        ImmutableArray<Booking> row = RowOf(state, leg.Evse);
        int at = FirstEndingAfter(row, leg.Window.From);
        return at == 0 ? null : row[at - 1].Leg;
    }

    /// <summary>Whether some of that time is nobody's.</summary>
    public static bool HasGap(Working state, EvseId evse, TimeWindow window)
    {
        ImmutableArray<Booking> row = RowOf(state, evse);
        Timestamp from = window.From;
        for (int at = FirstEndingAfter(row, from); at < row.Length && from < window.Until; at++)
        {
            if (row[at].Window.From > from)
            {
                return true;
            }

            from = row[at].Window.Until;
        }

        return from < window.Until;
    }

    /// <summary>
    /// Before edition 3, a hold whose deadline has passed is free even when no sweep has come to it
    /// yet. That work has no useful bound, so from edition 3 on only the sweep releases it.
    /// </summary>
    private static bool ExpireIfDue(Working state, Booking booking) =>
        !state.Edition.BoundsWork
        && state.EffectCount < LedgerLimits.ExpiriesPerProposalMax
        && TripRules.ExpireIfDue(state, booking.Leg.Trip);

    private static int BookingsMax(Working state, TimeWindow window)
    {
        if (!state.Edition.BoundsWork)
        {
            return LedgerLimits.BookingsMax;
        }

        bool isNear = window.From.UnixMs < state.Time.UnixMs + LedgerLimits.WindowMaxMs;
        return LedgerLimits.BoundedBookingsMax - (isNear ? 0 : LedgerLimits.NearBookingsReserved);
    }

    private static int IndexOf(ImmutableArray<Booking> row, LegId leg)
    {
        int at = 0;
        while (row[at].Leg != leg)
        {
            at++;
        }

        return at;
    }

    private static void Count(Working state, EvseId evse, int more)
    {
        WorkingTable<LocationId, int> booked = state.Of(Tables.Booked);
        LocationId location = state.Evses.Get(evse).Published.Location;
        int count = more + (booked.TryGet(location, out int before) ? before : 0);
        if (count == 0)
        {
            booked.Remove(location);
        }
        else
        {
            booked.Put(location, count);
        }
    }

    private static ImmutableArray<Booking> RowOf(Working state, EvseId evse) =>
        state.Calendar.TryGet(evse, out ImmutableArray<Booking> row) ? row : [];

    /// <summary>
    /// Ends ascend like starts, so the first that can overlap is found by halving.
    /// </summary>
    public static int FirstEndingAfter(ImmutableArray<Booking> row, Timestamp from)
    {
        int low = 0;
        int high = row.Length;
        while (low < high)
        {
            int middle = (low + high) / 2;
            if (row[middle].Window.Until > from)
            {
                high = middle;
            }
            else
            {
                low = middle + 1;
            }
        }

        return low;
    }

    private sealed record Row(ImmutableArray<Booking> Bookings);
}
