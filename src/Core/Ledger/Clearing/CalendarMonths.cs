using System.Globalization;
using NodaTime;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>Calendar months by the time zone data of an edition.</summary>
public static class CalendarMonths
{
    /// <summary>Returns the first instant of the month after the one that contains a time.
    /// </summary>
    public static Timestamp NextStart(Edition edition, string timeZone, Timestamp time)
    {
        DateTimeZone zone = ZoneOf(edition, timeZone);
        return StartOf(zone, FirstDayOf(zone, time).PlusMonths(1));
    }

    /// <summary>Returns the last month that has ended by a time, such as "2026-11".</summary>
    public static string LastEnded(Edition edition, string timeZone, Timestamp time)
    {
        LocalDate first = FirstDayOf(ZoneOf(edition, timeZone), time).PlusMonths(-1);
        return string.Create(CultureInfo.InvariantCulture, $"{first.Year:0000}-{first.Month:00}");
    }

    private static DateTimeZone ZoneOf(Edition edition, string name) =>
        LocalClock.Zone(LocalClock.VersionOf(edition), name);

    private static LocalDate FirstDayOf(DateTimeZone zone, Timestamp time)
    {
        LocalDate day = Instant.FromUnixTimeMilliseconds(time.UnixMs).InZone(zone).Date;
        LocalDate first = new(day.Year, day.Month, 1);

        // A clock that is put back just after midnight shows the old month again.
        return StartOf(zone, first.PlusMonths(1)) <= time ? first.PlusMonths(1) : first;
    }

    // Where daylight saving time skips midnight, the day starts when the clock is put forward.
    private static Timestamp StartOf(DateTimeZone zone, LocalDate day) =>
        new(zone.AtLeniently(day.AtMidnight()).ToInstant().ToUnixTimeMilliseconds());
}
