using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>
/// Prices a session whose backend has summed charging, parking and unbilled time in one period.
/// They may have alternated in any way, so only the price of the cheapest order is certain.
/// </summary>
public static class CheapestOrder
{
    private const long HourMs = 60 * 60 * 1_000;

    /// <summary>Returns the price with taxes.</summary>
    /// <param name="tariff">The tariff.</param>
    /// <param name="session">Periods without gaps, in one possible order.</param>
    /// <param name="unordered">The times within which the order is unknown.</param>
    public static Money Price(
        OcpiTariff tariff, PricedSession session, IReadOnlyList<TimeWindow> unordered)
    {
        // Only the kind of time that comes last is rounded up to its step, so each is tried.
        // Rates do not show that parking may be free before any energy has flowed.
        PricedSession[] orders =
        [
            session,
            Reorder(tariff, null),
            Reorder(tariff, Activity.Charging),
            Reorder(tariff, Activity.Parking),
            Reorder(null, null),
        ];
        return orders.Select(each => OcpiPricing.Price(tariff, each).AfterTaxes)
            .MinBy(each => each.Amount);

        PricedSession Reorder(OcpiTariff? rates, Activity? last) =>
            unordered.Aggregate(session, (now, window) => Arrange(now, window, rates, last));
    }

    /// <summary>Returns the session with the times of one window in another order.</summary>
    /// <param name="session">The session.</param>
    /// <param name="window">The window.</param>
    /// <param name="tariff">Its rates choose the order. Without it, parking comes first.</param>
    /// <param name="last">If present, the window ends with 1 ms of this kind of time.</param>
    private static PricedSession Arrange(
        PricedSession session, TimeWindow window, OcpiTariff? tariff, Activity? last)
    {
        ChargingPeriod[] inside = [.. Clip(session.Periods, window.From, window.Until)];
        if (inside.Sum(LengthOf) < 2)
        {
            return session;
        }

        (Timestamp start, Timestamp end) = (inside[0].Window.From, inside[^1].Window.Until);
        PricedSession before = session with
        {
            Periods = [.. Clip(session.Periods, session.Periods[0].Window.From, start)],
        };
        ChargingPeriod[] charged = Array.FindAll(
            inside, each => each is { EnergyWh: > 0 } or { Activity: Activity.Charging });
        long chargingMs = charged.Sum(LengthOf);

        // The time before the billed start may have been parking.
        long parkingMs = Math.Max(
            0,
            inside.Where(each => each.Activity == Activity.Parking).Sum(LengthOf)
                - (start.UnixMs - window.From.UnixMs));

        // Energy stays where it is if the backend has stated it for several periods.
        long movedWh = charged is [var only] ? only.EnergyWh : 0;
        bool billsTime = Array.Exists(charged, each => each.Activity == Activity.Charging);
        long lastCharging = last == Activity.Charging ? Math.Min(1, chargingMs) : 0;
        long lastParking = last == Activity.Parking ? Math.Min(1, parkingMs) : 0;
        TimeWindow open = new(start, new(end.UnixMs - lastCharging - lastParking));
        List<RatedSlot> rated = tariff is null
            ? [new(open, 0, 0)]
            : OcpiRates.List(
                tariff, before, open, movedWh * HourMs / Math.Max(1, chargingMs), billsTime);
        List<(TimeWindow, Activity)> plan =
            [.. TimePlan.Make(rated, chargingMs - lastCharging, parkingMs - lastParking)];
        if (open.Until < end)
        {
            plan.Add((new(open.Until, end), last!.Value));
        }

        List<ChargingPeriod> periods = [.. before.Periods];
        long chargedMs = 0;
        foreach ((TimeWindow time, Activity use) in plan)
        {
            long energyWh = Clip(inside, time.From, time.Until).Sum(each => each.EnergyWh);
            long earlierWh = Share(movedWh, chargedMs, chargingMs);
            chargedMs += use == Activity.Charging ? time.Until.UnixMs - time.From.UnixMs : 0;
            periods.Add(new(
                time,
                use == Activity.Charging && !billsTime ? Activity.Unbilled : use,
                movedWh == 0 ? energyWh : Share(movedWh, chargedMs, chargingMs) - earlierWh));
        }

        periods.AddRange(Clip(session.Periods, end, session.Periods[^1].Window.Until));
        return session with { Periods = [.. periods] };
    }

    /// <summary>Lists the parts of periods between two times, with their share of the energy.
    /// </summary>
    private static IEnumerable<ChargingPeriod> Clip(
        IEnumerable<ChargingPeriod> periods, Timestamp first, Timestamp last) =>
        from each in periods
        let start = Math.Max(each.Window.From.UnixMs, first.UnixMs)
        let end = Math.Min(each.Window.Until.UnixMs, last.UnixMs)
        where start < end
        select each with
        {
            Window = new(new(start), new(end)),
            EnergyWh = EnergyUntil(each, end) - EnergyUntil(each, start),
        };

    private static long EnergyUntil(ChargingPeriod period, long atMs) =>
        Share(period.EnergyWh, atMs - period.Window.From.UnixMs, LengthOf(period));

    /// <summary>Returns a part's energy, rounded up so that a last ms gets none.</summary>
    private static long Share(long energyWh, long partMs, long wholeMs) =>
        wholeMs == 0 ? 0 : (long)((((Int128)energyWh * partMs) + wholeMs - 1) / wholeMs);

    private static long LengthOf(ChargingPeriod period) =>
        period.Window.Until.UnixMs - period.Window.From.UnixMs;
}
