using System.Globalization;
using System.Text.RegularExpressions;

namespace Tomada.Import.Osm;

/// <summary>Reads the yearly seasons in OpenStreetMap's conditional restrictions.</summary>
internal static partial class Seasons
{
    private const string Months = "jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec";
    private const string Day = $@"({Months})[a-z]*\s*(\d{{1,2}})?";
    private const int MonthDays = 30;
    private const int YearDays = 12 * MonthDays;

    /// <summary>Returns the values, such as "no", that apply for a month or more a year.</summary>
    /// <param name="conditional">A tag's value, such as "no @ (Nov-May)".</param>
    public static IEnumerable<string> LongValues(string conditional) =>
        from Match each in Restriction().Matches(conditional)
        where each.Groups["when"].Value.Split(';').Sum(WholeDays) >= MonthDays
        select each.Groups["value"].Value;

    /// <summary>Counts nothing if a rule also names hours, weekdays, weather or a year.</summary>
    private static int WholeDays(string rule)
    {
        int[] days = [.. rule.Replace("00:00-24:00", "", StringComparison.Ordinal).Split(',')
            .Select(each => Days(each.Trim().ToLowerInvariant()))];
        return days.Contains(0) ? 0 : days.Sum();
    }

    private static int Days(string period)
    {
        if (period is "winter" or "spring" or "summer" or "autumn" or "wet_season" or "dry_season")
        {
            return YearDays / 4;
        }

        if (Period().Match(period) is not { Success: true, Groups: var parts })
        {
            return 0;
        }

        int first = DayOfYear(parts[1], parts[2], 1);
        int last = parts[3].Success
            ? DayOfYear(parts[3], parts[4], MonthDays)
            : DayOfYear(parts[1], parts[2], MonthDays);
        return ((last - first + YearDays) % YearDays) + 1;
    }

    private static int DayOfYear(Group month, Group day, int usualDay)
    {
        int number = day.Success ? int.Parse(day.Value, CultureInfo.InvariantCulture) : usualDay;
        return (Array.IndexOf(Months.Split('|'), month.Value) * MonthDays)
            + Math.Clamp(number, 1, MonthDays);
    }

    [GeneratedRegex(@"\b(?<value>\w+)\s*@\s*(\((?<when>[^)]*)\)|(?<when>[^;]*))")]
    private static partial Regex Restriction();

    [GeneratedRegex($@"^{Day}(?:\s*-\s*{Day})?$", RegexOptions.ECMAScript)]
    private static partial Regex Period();
}
