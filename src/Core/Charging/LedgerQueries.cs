using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>What the policies read about legs, EVSEs and deadlines.</summary>
public static class LedgerQueries
{
    public static Leg? FindLeg(this LedgerState state, LegId? id) => id is { } leg
        ? state.Trips.GetValueOrDefault(leg.Trip)?.Legs.ElementAtOrDefault(leg.Number - 1)
        : null;

    /// <summary>Finds the next reservation of an EVSE whose car has not come yet.</summary>
    public static Booking? FindAwaited(
        this LedgerState state, EvseId evse, Timestamp now, LegId? except = null) =>
        state.Calendar.GetValueOrDefault(evse, []).FirstOrDefault(each =>
            each.Window.Until > now && each.Leg != except
            && state.FindLeg(each.Leg) is { GivenUpAt: null, State: not LegState.Charging });

    /// <summary>
    /// Returns the time with which to judge a deadline that outages extend. Only the next block can
    /// record a present outage, so with a heartbeat the time of the newest block counts.
    /// </summary>
    public static Timestamp DecidedTime(this LedgerState state, Timestamp now) =>
        state.NextHeartbeat is null ? now : state.Time;

    /// <summary>Returns the same less all outages, for a deadline that was not extended.</summary>
    public static Timestamp TimeLessOutages(this LedgerState state, Timestamp now) => new(
        state.DecidedTime(now).UnixMs - state.Of(Tables.Outages).Values
            .Sum(all => all.Sum(each => each.Until.UnixMs - each.From.UnixMs)));

    public static bool IsInService(this LedgerState state, EvseId evse, Timestamp now) =>
        state.Evses.GetValueOrDefault(evse)?.IsInService(now) == true;

    /// <summary>Lists the times in a window for which a tariff has no price at an EVSE.</summary>
    public static List<TimeWindow> ListPriceGaps(
        this LedgerState state, EvseId evse, Digest tariff, TimeWindow window) =>
        state.OcpiTariffs.TryGetValue(tariff, out OcpiTariff? ocpi)
            ? PriceGaps.List(ocpi, EvseTerms.Find(state, evse)?.TimeZone ?? "UTC", window)
            : [];

    /// <summary>Returns whether a leg's tariff has a price throughout its window.</summary>
    public static bool IsPriced(this LedgerState state, LegRequest leg) =>
        state.ListPriceGaps(leg.Evse, leg.Tariff, leg.Window).Count == 0;
}
