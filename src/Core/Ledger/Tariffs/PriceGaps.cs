using NodaTime;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Finds the times for which a tariff has no price. The rules would bill nothing for them, so nodes
/// do not sell, plan or reserve them. The rules themselves do not use this class.
/// </summary>
/// <remarks>
/// A tariff with energy prices needs one at every moment, and an explicit 0 is a price. Any other
/// tariff needs a price for time or for the session, if it has such prices at all. Only the
/// restrictions on the date, the weekday and the time of day count.
/// </remarks>
public static class PriceGaps
{
    /// <summary>Weekdays and times of day repeat within this time, in any time zone.</summary>
    private static readonly TimeSpan s_cycle = TimeSpan.FromDays(9);

    private static readonly TimeOnly s_lastMinute = new(23, 59);

    /// <summary>Lists the parts of a window that have no price, the earliest first.</summary>
    /// <param name="tariff">Null for a simple tariff, whose prices always apply.</param>
    /// <param name="timeZone">The time zone of the location.</param>
    /// <param name="window">The time to check.</param>
    public static List<TimeWindow> List(OcpiTariff? tariff, string timeZone, TimeWindow window)
    {
        PriceRestrictions[] priced = tariff is null ? [] : ListPricedTimes(tariff);
        if (priced.Length == 0 || window.Until <= window.From)
        {
            return [];
        }

        // Nothing changes after the last dated price, and a planner asks for a whole month.
        Timestamp last = priced.Max(x => x.EndDate is { } end ? Midnight(end, 1) : window.Until);
        DateTimeZone zone = LocalClock.Zone(tariff!.TimeZones, timeZone);
        SortedSet<long> cuts = [window.From.UnixMs, window.Until.UnixMs];
        if (last > window.From)
        {
            HashSet<TimeOnly> times =
            [
                TimeOnly.MinValue,
                .. priced.SelectMany(x => new[] { x.StartTime, x.EndTime }).OfType<TimeOnly>(),
            ];
            LocalClock.AddCuts(
                zone, last < window.Until ? window with { Until = last } : window, times, cuts);
        }

        List<TimeWindow> gaps = [];
        foreach ((long from, long until) in cuts.Zip(cuts.Skip(1)))
        {
            DateTime local = LocalClock.At(zone, new Timestamp(from));
            if (Array.Exists(priced, each => each.HoldLocally(local)))
            {
                continue;
            }

            if (gaps is [.., var open] && open.Until.UnixMs == from)
            {
                gaps[^1] = open with { Until = new Timestamp(until) };
            }
            else
            {
                gaps.Add(new TimeWindow(new Timestamp(from), new Timestamp(until)));
            }
        }

        return gaps;
    }

    /// <summary>Finds the first moment from now on that has no price, or returns null.</summary>
    public static Timestamp? FindNext(OcpiTariff tariff, string timeZone, Timestamp now) => (
        from start in ListPricedTimes(tariff).Select(each => each.EndDate).OfType<DateOnly>()
            .Select(end => Midnight(end, -1)).Where(each => each > now).Append(now)
            .Distinct().Order()
        from gap in List(tariff, timeZone, new TimeWindow(start, start.Plus(s_cycle)))
        select (Timestamp?)gap.From).FirstOrDefault();

    /// <summary>Lists the restrictions of the main prices; none if such a price always applies.
    /// </summary>
    private static PriceRestrictions[] ListPricedTimes(OcpiTariff tariff)
    {
        PriceRestrictions?[] energy = Of(PriceDimension.Energy);
        PriceRestrictions?[] main =
            energy.Length > 0 ? energy : [.. Of(PriceDimension.Time), .. Of(PriceDimension.Flat)];

        // Many backends end a day at 23:59. That minute is free, and no reason to refuse a night.
        return main.All(each => each?.IsLocal == true)
            ? [.. main.Select(x => x!.EndTime == s_lastMinute ? x with { EndTime = new() } : x)]
            : [];

        PriceRestrictions?[] Of(PriceDimension type) =>
        [
            .. from element in tariff.Elements
               where element.Restrictions?.Reservation is null
               where element.Components.Any(price => price.Type == type)
               select element.Restrictions,
        ];
    }

    /// <summary>Returns midnight in UTC. An end date such as 9999-12-31 means never, and a week
    /// after it would be no valid date.</summary>
    private static Timestamp Midnight(DateOnly day, int daysLater) => new(
        (Math.Min(day.DayNumber, DateOnly.MaxValue.DayNumber - 30) + daysLater
            - DateOnly.FromDateTime(DateTime.UnixEpoch).DayNumber) * TimeSpan.MillisecondsPerDay);
}
