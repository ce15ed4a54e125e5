using System.Globalization;
using NodaTime;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Demo.Cars;

/// <summary>Formats times as the clocks at a stop show them.</summary>
/// <param name="Zone">The stop's time zone. Null, as from an older node, is this machine's.</param>
public readonly record struct StopClock(string? Zone)
{
    private const string DayAndTime = "yyyy-MM-dd HH:mm";

    /// <summary>Names the zones of a table's stops, unless all are this machine's.</summary>
    public static IEnumerable<string> Legend(
        IEnumerable<(int Number, StopClock Clock, Timestamp At)> stops)
    {
        var zones = stops.ToLookup(stop => stop.Clock.NameAt(stop.At));
        if (!zones.Any(zone => zone.Any(stop => stop.Clock.DiffersAt(stop.At))))
        {
            return [];
        }

        IEnumerable<string> parts = zones.Select(zone => zones.Count == 1
            ? zone.Key
            : $"{zone.Key} at {(zone.Count() == 1 ? "stop" : "stops")} "
                + string.Join(", ", zone.Select(stop => stop.Number)));
        return [$"Times are local to each stop: {string.Join("; ", parts)}."];
    }

    /// <summary>Whether this machine's clock shows another time.</summary>
    public bool DiffersAt(Timestamp time) => OffsetAt(time) != default(StopClock).OffsetAt(time);

    /// <summary>Returns a name such as "UTC-3" or "UTC+5:30".</summary>
    public string NameAt(Timestamp time) => "UTC" + OffsetAt(time) switch
    {
        { Seconds: 0 } => "",
        var offset => offset.ToString(
            offset.ToTimeSpan().Minutes == 0 ? "+H" : "+H:mm", CultureInfo.InvariantCulture),
    };

    public string Clock(Timestamp time) => Format(time, "HH:mm");

    /// <summary>Formats a date and time, with the zone if it is not this machine's.</summary>
    public string Time(Timestamp time) => DiffersAt(time) ? Named(time) : Format(time, DayAndTime);

    /// <summary>Formats a date and time, always with the zone.</summary>
    public string Named(Timestamp time) => $"{Format(time, DayAndTime)} {NameAt(time)}";

    public string Window(TimeWindow window) => $"{Format(window.From, DayAndTime)} to "
        + (Local(window.From).Date == Local(window.Until).Date
            ? Clock(window.Until)
            : Format(window.Until, DayAndTime));

    private string Format(Timestamp time, string format) =>
        Local(time).ToString(format, CultureInfo.InvariantCulture);

    private LocalDateTime Local(Timestamp time) =>
        Instant.FromUnixTimeMilliseconds(time.UnixMs).WithOffset(OffsetAt(time)).LocalDateTime;

    private Offset OffsetAt(Timestamp time) => Zone is not null && LocalClock.IsZone(Zone)
        ? LocalClock.Zone(LocalClock.Version, Zone)
            .GetUtcOffset(Instant.FromUnixTimeMilliseconds(time.UnixMs))
        : Offset.FromTimeSpan(time.ToDateTimeOffset().ToLocalTime().Offset);
}
