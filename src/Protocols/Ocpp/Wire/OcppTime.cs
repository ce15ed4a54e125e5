using System.Globalization;

namespace Tomada.Ocpp;

/// <summary>Times on the wire.</summary>
internal static class OcppTime
{
    /// <summary>Far enough from the limits of the calendar to add any clock correction.</summary>
    private const int YearMax = 2999;
    private const int YearMin = 1000;

    private static readonly string[] s_forms =
    [
        "yyyy-MM-dd'T'HH:mm:ss.FFFFFFFK", "yyyy-MM-dd'T'HH:mm:ss.FFFFFFFzz",
        "yyyy-MM-dd HH:mm:ss.FFFFFFFK", "yyyy-MM-dd'T'HH:mmK",
    ];

    /// <summary>
    /// Three decimals and a Z: there are chargers that understand nothing else.
    /// </summary>
    public static string Write(DateTimeOffset time) => time.UtcDateTime.ToString(
        "yyyy-MM-dd'T'HH:mm:ss.fff'Z'", CultureInfo.InvariantCulture);

    /// <summary>With a zone or without; without, it is UTC.</summary>
    public static bool TryRead(string? text, out DateTimeOffset time) =>
        DateTimeOffset.TryParseExact(
            text?.Trim(), s_forms, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal,
            out time)
        && time.Year is >= YearMin and <= YearMax;
}
