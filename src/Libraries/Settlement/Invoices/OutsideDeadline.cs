using NodaTime;
using Tomada.Primitives;

namespace Tomada.Settlement.Invoices;

/// <summary>By when an eMSP outside the network must pay for a month.</summary>
/// <param name="Day">The due date on its invoice.</param>
/// <param name="Until">The last millisecond of that day.</param>
public sealed record OutsideDeadline(DateOnly Day, Timestamp Until)
{
    /// <summary>Counts calendar days from the month's last day.</summary>
    public static OutsideDeadline Of(Timestamp monthEnd, TimeSpan within, string timeZone)
    {
        DateTimeZone zone = InvoiceSums.ZoneOf(timeZone);
        DateOnly day = InvoiceSums.DayOf(new(monthEnd.UnixMs - 1), zone).AddDays(within.Days);
        Instant next = zone.AtStartOfDay(LocalDate.FromDateOnly(day.AddDays(1))).ToInstant();
        return new(day, new Timestamp(next.ToUnixTimeMilliseconds() - 1));
    }
}
