using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Decides whether a booked location may replace an unknown time zone that an earlier edition
/// accepted. It may if that changes no agreed price.
/// </summary>
internal static class ZoneRepair
{
    /// <summary>
    /// Most EVSEs with bookings, in the whole network, that one repair searches. No index leads
    /// from a location to its EVSEs.
    /// </summary>
    internal const int BookedEvsesMax = 10_000;

    /// <summary>Most bookings of the location that one repair checks.</summary>
    internal const int BookingsMax = 1_000;

    /// <param name="state">The ledger.</param>
    /// <param name="published">A location that has bookings.</param>
    public static bool IsAllowed(Working state, PutLocation published)
    {
        if (!state.Edition.ChecksZonesAndCurrencies
            || LocalClock.IsZone(state.Edition, published.TimeZone))
        {
            return false;
        }

        int booked = state.Of(Tables.Booked).Get(published.Location);
        if (state.Calendar.Rows.Count > BookedEvsesMax || booked > BookingsMax)
        {
            return false;
        }

        state.Work.Add(state.Calendar.Rows.Count + (2 * booked));
        foreach ((EvseId evse, ImmutableArray<Booking> bookings) in state.Calendar.Rows)
        {
            if (evse.Company == published.Location.Company
                && state.Evses.Get(evse).Published.Location == published.Location
                && bookings.Any(each => IsPricedByLocalTime(state, each.Leg)))
            {
                return false;
            }
        }

        return true;
    }

    private static bool IsPricedByLocalTime(Working state, LegId id) =>
        state.OcpiTariffs.TryGet(TripRules.FindLeg(state, id)!.Request.Tariff, out OcpiTariff? full)
        && full.UsesLocalTime();
}
