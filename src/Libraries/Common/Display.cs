using System.Globalization;
using Tomada.Primitives;

namespace Tomada.Common;

/// <summary>
/// Formats values for people. Times are in this machine's time zone, which <c>TZ</c> overrides.
/// Files and JSON for programs use none of these forms but <see cref="Units"/>.
/// </summary>
public static class Display
{
    private static readonly NumberFormatInfo s_portuguese =
        new() { NumberDecimalSeparator = ",", NumberGroupSeparator = "." };

    /// <summary>Converts minor units to units, keeping the currency's decimals.</summary>
    public static decimal Units(Money money) =>
        money.Amount * new decimal(1, 0, 0, false, (byte)money.Currency.Exponent);

    /// <summary>Formats a date and time, such as "2026-12-26 12:25".</summary>
    public static string Time(Timestamp time) => Time(time.ToDateTimeOffset());

    /// <inheritdoc cref="Time(Timestamp)"/>
    public static string Time(DateTimeOffset time) => Local(time, "yyyy-MM-dd HH:mm");

    /// <summary>For readers on other machines: "2026-12-26 12:25 (UTC-03:00)".</summary>
    public static string Zoned(Timestamp time) =>
        Local(time.ToDateTimeOffset(), "yyyy-MM-dd HH:mm '(UTC'zzz')'");

    /// <summary>Formats a date and time with seconds, such as "2026-12-26 12:25:07".</summary>
    public static string Second(Timestamp time) =>
        Local(time.ToDateTimeOffset(), "yyyy-MM-dd HH:mm:ss");

    /// <summary>Formats a time of day, such as "12:25".</summary>
    public static string Clock(Timestamp time) => Local(time.ToDateTimeOffset(), "HH:mm");

    /// <summary>Formats a window, such as "2026-12-26 12:25 to 13:10".</summary>
    public static string Window(TimeWindow window)
    {
        bool isSameDay = Day(window.From) == Day(window.Until);
        return $"{Time(window.From)} to {(isSameDay ? Clock(window.Until) : Time(window.Until))}";
    }

    /// <summary>Formats a date, such as "2026-12-26".</summary>
    public static string Day(Timestamp time) => Local(time.ToDateTimeOffset(), "yyyy-MM-dd");

    /// <summary>Formats a count with its noun, such as "1 payment" or "2 payments".</summary>
    public static string Count(long count, string singular, string? plural = null) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{count:N0} {(count == 1 ? singular : plural ?? singular + "s")}");

    /// <summary>Formats a number with the separators of a language.</summary>
    public static string Number(this Language language, decimal value, string format) =>
        value.ToString(
            format, language == Language.English ? NumberFormatInfo.InvariantInfo : s_portuguese);

    private static string Local(DateTimeOffset time, string format) =>
        time.ToLocalTime().ToString(format, CultureInfo.InvariantCulture);
}
