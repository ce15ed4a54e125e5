using System.Globalization;
using System.Text.Json.Nodes;
using Tomada.Primitives;

namespace Tomada.Import.Ocpi;

/// <summary>Times as OCPI wants them: RFC 3339 in UTC. None lies before 1970.</summary>
internal static class OcpiTimes
{
    private static readonly string[] s_timesOfDay = ["H:mm", "H:mm:ss"];
    private static readonly string[] s_dates = ["yyyy-MM-dd", "yyyy-MM-dd'T'00:00:00'Z'"];

    /// <summary>The time with a Z; null when there is none.</summary>
    public static string? Mend(string? text, Mending mending)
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
            mending.Did("a time that is none was left out", plain);
            return null;
        }

        if (plain[^1] != 'Z')
        {
            mending.Did("a time without Z was taken as UTC, or brought to it", plain);
        }

        return time.ToString("yyyy-MM-dd'T'HH:mm:ss.FFF'Z'", CultureInfo.InvariantCulture);
    }

    /// <summary>The time of a field that came clean out of the import; null when it is not there.
    /// </summary>
    public static Timestamp? Read(JsonObject record, string name) =>
        record.Text(name) is { } text
            ? new Timestamp(DateTimeOffset.Parse(text, CultureInfo.InvariantCulture)
                .ToUnixTimeMilliseconds())
            : null;

    /// <summary>Hours and minutes as 08:00; the end of a day is 00:00. Null when it is none.
    /// </summary>
    public static string? TimeOfDay(string? text) => text?.Trim() is "24:00" or "24:00:00"
        ? "00:00"
        : TimeOnly.TryParseExact(
            text?.Trim(), s_timesOfDay, CultureInfo.InvariantCulture, DateTimeStyles.None,
            out TimeOnly time)
            ? time.ToString("HH:mm", CultureInfo.InvariantCulture)
            : null;

    /// <summary>A date as 2026-11-23; null when it is none.</summary>
    public static string? Date(string? text) => DateTime.TryParseExact(
        text?.Trim(), s_dates, CultureInfo.InvariantCulture, DateTimeStyles.None,
        out DateTime date)
        ? date.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture)
        : null;
}
