using System.Collections.Immutable;
using System.Globalization;
using NodaTime;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Demo.Trips;

/// <summary>
/// Times as the clocks on the way show them. One zone is named once, at the beginning; where there
/// are several, each time names its own.
/// </summary>
/// <param name="zones">Those of all stops.</param>
/// <param name="day">How a day is written.</param>
internal sealed class StoryClock(IEnumerable<string> zones, string day)
{
    private readonly ImmutableArray<string> _zones =
        [.. zones.Distinct(StringComparer.Ordinal)];

    /// <summary>The zone of all times; null when there are several.</summary>
    public string? Only => _zones is [var only] ? only : null;

    /// <summary>A moment with its day.</summary>
    public string At(Timestamp time, string zone) => Text(time, zone, $"{day} HH:mm") + Name(zone);

    /// <summary>A stretch with its day, or with both days.</summary>
    public string Span(TimeWindow window, string zone)
    {
        bool isOneDay = Local(window.From, zone).Date == Local(window.Until, zone).Date;
        string until = Text(window.Until, zone, isOneDay ? "HH:mm" : $"{day} HH:mm");
        return $"{Text(window.From, zone, $"{day} HH:mm")}–{until}{Name(zone)}";
    }

    /// <summary>The time of day alone, where the day was said before.</summary>
    public static string Hour(Timestamp time, string zone) => Text(time, zone, "HH:mm");

    private string Name(string zone) => Only is null ? $" ({zone})" : "";

    private static string Text(Timestamp time, string zone, string form) =>
        Local(time, zone).ToString(form, CultureInfo.InvariantCulture);

    private static LocalDateTime Local(Timestamp time, string zone) =>
        Instant.FromUnixTimeMilliseconds(time.UnixMs)
            .InZone(LocalClock.Zone(LocalClock.Version, zone))
            .LocalDateTime;
}
