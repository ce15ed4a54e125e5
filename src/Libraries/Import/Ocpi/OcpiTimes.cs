using System.Globalization;
using System.Text.Json.Nodes;
using Tomada.Primitives;

namespace Tomada.Import.Ocpi;

/// <summary>
/// Converts times to OCPI's form, RFC 3339 in UTC. Times before 1970 are invalid.
/// </summary>
internal static class OcpiTimes
{
    private static readonly string[] s_timesOfDay = ["H:mm", "H:mm:ss"];
    private static readonly string[] s_dates = ["yyyy-MM-dd", "yyyy-MM-dd'T'00:00:00'Z'"];

    /// <summary>Returns the timestamp in UTC; null if it is missing or invalid.</summary>
    public static string? Normalize(string? text, RecordLog log)
    {
        string? plain = text?.Trim();
        if (string.IsNullOrEmpty(plain))
        {
            return null;
        }

        if (!DateTimeOffset.TryParse(
            plain, CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal | DateTimeStyles.AdjustToUniversal,
            out DateTimeOffset time)
            || time < DateTimeOffset.UnixEpoch)
        {
            log.Correct("invalid timestamp ignored", plain);
            return null;
        }

        if (plain[^1] != 'Z')
        {
            log.Correct("timestamp without Z read as UTC or converted to UTC", plain);
        }

        return time.ToString("yyyy-MM-dd'T'HH:mm:ss.FFF'Z'", CultureInfo.InvariantCulture);
    }

    /// <summary>Reads a normalized timestamp; null if the field is missing.</summary>
    public static Timestamp? Read(JsonObject record, string name) =>
        record.Text(name) is { } text
            ? new Timestamp(DateTimeOffset.Parse(text, CultureInfo.InvariantCulture)
                .ToUnixTimeMilliseconds())
            : null;

    /// <summary>
    /// Returns a time such as 08:00, with 00:00 for midnight; null if it is invalid.
    /// </summary>
    public static string? TimeOfDay(string? text) => text?.Trim() is "24:00" or "24:00:00"
        ? "00:00"
        : TimeOnly.TryParseExact(
            text?.Trim(), s_timesOfDay, CultureInfo.InvariantCulture, DateTimeStyles.None,
            out TimeOnly time)
            ? time.ToString("HH:mm", CultureInfo.InvariantCulture)
            : null;

    /// <summary>Returns a date such as 2026-11-23; null if it is invalid.</summary>
    public static string? Date(string? text) => DateTime.TryParseExact(
        text?.Trim(), s_dates, CultureInfo.InvariantCulture, DateTimeStyles.None,
        out DateTime date)
        ? date.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture)
        : null;
}
