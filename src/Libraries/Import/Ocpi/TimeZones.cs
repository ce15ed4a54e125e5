using System.Text.RegularExpressions;
using NodaTime;
using NodaTime.TimeZones;
using Tomada.Common;
using Tomada.Import.Zones;
using Tomada.Ledger;
using Tomada.Routing;

namespace Tomada.Import.Ocpi;

/// <summary>The time zone of a place, by what is said of it, by its country, by where it is.
/// </summary>
public static partial class TimeZones
{
    private static readonly ILookup<string, TzdbZoneLocation> s_ofCountry =
        ZoneData.Places(LocalClock.Version).ToLookup(each => each.CountryCode);

    private static readonly ILookup<string, string> s_ofCity =
        ZoneData.Of(LocalClock.Version).Ids.Where(IsOfPlace)
            .ToLookup(each => each[(each.LastIndexOf('/') + 1)..], StringComparer.Ordinal);

    private static readonly Instant[] s_seasons =
        [Instant.FromUtc(2100, 1, 15, 0, 0), Instant.FromUtc(2100, 7, 15, 0, 0)];

    /// <summary>
    /// Whether a name is the zone of a place. UTC is none: no clock of a station's town shows it.
    /// </summary>
    public static bool IsOfPlace(string name) =>
        LocalClock.IsZone(name) && name.Contains('/')
        && !name.StartsWith("Etc/", StringComparison.Ordinal);

    /// <summary>Of a text that ends with a city that names a zone, that zone.</summary>
    public static string? OfCity(string text) =>
        s_ofCity[text[(text.LastIndexOf('/') + 1)..].Replace(' ', '_')].FirstOrDefault();

    /// <summary>Returns the country's zone that a text misspells; null if there is none.</summary>
    public static string? Misspelled(string text, string? country) =>
        Spelling.Nearest(text, s_ofCountry[country ?? ""].Select(each => each.ZoneId));

    /// <summary>Explains that a name is unknown, and suggests the likely zone.</summary>
    public static string WhyNot(string name)
    {
        if (OffsetForm().Match(name) is { Success: true, Groups: var parts })
        {
            string minutes = parts[3].Success ? parts[3].Value : "00";
            return $"'{name}' is not an IANA time zone; use a name such as America/Bahia, or "
                + $"UTC{parts[1]}{parts[2].Value.PadLeft(2, '0')}:{minutes} for a fixed offset";
        }

        string typed = name.Trim().Replace(' ', '_');
        string city = typed[(typed.LastIndexOf('/') + 1)..];
        string? likelyCity = Spelling.Nearest(city, s_ofCity.Select(each => each.Key));
        string? likely = s_ofCity[likelyCity ?? ""].FirstOrDefault()
            ?? Spelling.Nearest(typed, ZoneData.Of(LocalClock.Version).Ids);
        return $"'{name}' is not an IANA time zone; "
            + (likely is null ? "use a name such as America/Bahia" : $"did you mean {likely}?");
    }

    /// <summary>Whether all of a country has one time.</summary>
    public static bool HasOne(string? country) => s_ofCountry[country ?? ""].Count() == 1;

    /// <summary>Returns the country's zone that contains a position, or else is nearest to it.
    /// </summary>
    /// <param name="country">Two letters.</param>
    /// <param name="at">The position.</param>
    public static string? Of(string? country, GeoPoint at) => s_ofCountry[country ?? ""].Count() > 1
        ? Array.Find(Near(at), zone => IsIn(country, zone))
            ?? Array.Find(ZoneBorders.Near(at, double.MaxValue), zone => IsIn(country, zone))
        : s_ofCountry[country ?? ""].FirstOrDefault()?.ZoneId;

    /// <summary>Lists the zones that a position may be in, the most likely first. There are none
    /// on the open sea.</summary>
    public static string[] Near(GeoPoint at) =>
        Array.FindAll(ZoneBorders.Near(at, ZoneLimits.BorderMeters), IsOfPlace);

    public static bool IsIn(string? country, string zone) =>
        s_ofCountry[country ?? ""].Any(each => each.ZoneId == zone);

    /// <summary>Whether a zone has the same time as one that a position may be in.</summary>
    public static bool Fits(string zone, GeoPoint at) =>
        Near(at).Any(each => HaveOneClock(each, zone));

    /// <summary>Compares two zones in winter and summer, by their rules for future years.</summary>
    public static bool HaveOneClock(string one, string other) => s_seasons.All(time =>
        LocalClock.Zone(LocalClock.Version, one).GetUtcOffset(time)
        == LocalClock.Zone(LocalClock.Version, other).GetUtcOffset(time));

    [GeneratedRegex(@"^(?i:UTC|GMT)? ?([+-])(0?[0-9]|1[0-4])(?::?([0-5][0-9]))?$")]
    private static partial Regex OffsetForm();
}
