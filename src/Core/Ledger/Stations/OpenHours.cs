using System.Collections.Immutable;
using NodaTime;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>A range of opening hours on one weekday, in the location's local time.</summary>
/// <param name="Day">The weekday.</param>
/// <param name="FromMinute">The opening time, in minutes after midnight.</param>
/// <param name="UntilMinute">The closing time, in minutes after midnight. 1440 is the end of the
/// day.</param>
public sealed record OpenSpan(Weekday Day, int FromMinute, int UntilMinute)
{
    public const int DayMinutes = 1_440;

    public static Codec<OpenSpan> Codec { get; } = RecordCodec<OpenSpan>.Part()
        .Field(1, "day", x => x.Day, Codecs.Enum<Weekday>())
        .Field(2, "fromMinute", x => x.FromMinute, Codecs.Int(0, DayMinutes - 1))
        .Field(3, "untilMinute", x => x.UntilMinute, Codecs.Int(1, DayMinutes));
}

/// <summary>
/// The opening hours of a location (OCPI Hours). Charging is possible only within them. A location
/// without opening hours is always open.
/// </summary>
/// <param name="Week">The regular weekly hours, in any order. They may overlap.</param>
/// <param name="Opened">Exceptional openings.</param>
/// <param name="Closed">Exceptional closings, which override all openings.</param>
public sealed record OpenHours(
    ImmutableArray<OpenSpan> Week,
    ImmutableArray<TimeWindow> Opened,
    ImmutableArray<TimeWindow> Closed)
{
    public static Codec<OpenHours> Codec { get; } = RecordCodec<OpenHours>.Part()
        .Field(1, "week", x => x.Week, Codecs.List(OpenSpan.Codec, 0, LedgerLimits.OpenSpansMax))
        .Field(
            2, "opened", x => x.Opened, Codecs.List(TimeWindow.Codec, 0, LedgerLimits.OpenSpansMax))
        .Field(
            3,
            "closed",
            x => x.Closed,
            Codecs.List(TimeWindow.Codec, 0, LedgerLimits.OpenSpansMax));

    /// <summary>
    /// The first instant of a window at which the site is closed; null when none.
    /// </summary>
    /// <param name="window">At most some days long.</param>
    /// <param name="timeZone">The site's zone.</param>
    /// <param name="zones">The version of the time zones.</param>
    public Timestamp? FirstClosed(TimeWindow window, string timeZone, string zones)
    {
        DateTimeZone zone = LocalClock.Zone(zones, timeZone);
        List<TimeOnly> times = [TimeOnly.MinValue];
        foreach (OpenSpan span in Week)
        {
            times.Add(TimeOf(span.FromMinute));
            times.Add(TimeOf(span.UntilMinute));
        }

        List<long> cuts = [window.From.UnixMs];
        foreach (TimeWindow exception in Opened.Concat(Closed))
        {
            cuts.Add(exception.From.UnixMs);
            cuts.Add(exception.Until.UnixMs);
        }

        LocalClock.AddCuts(zone, window, times, cuts);
        cuts.Sort();
        foreach (long ms in cuts)
        {
            Timestamp at = new(ms);
            if (window.Contains(at) && !IsOpen(zone, at))
            {
                return at;
            }
        }

        return null;
    }

    private static TimeOnly TimeOf(int minute) =>
        new(minute % OpenSpan.DayMinutes * TimeSpan.TicksPerMinute);

    // Plain loops, because one leg can ask this several hundred times.
    private bool IsOpen(DateTimeZone zone, Timestamp at)
    {
        if (AnyContains(Closed, at))
        {
            return false;
        }

        DateTime local = LocalClock.At(zone, at);
        int minute = (local.Hour * 60) + local.Minute;
        Weekday day = local.DayOfWeek == DayOfWeek.Sunday
            ? Weekday.Sunday
            : (Weekday)(int)local.DayOfWeek;
        foreach (OpenSpan span in Week)
        {
            if (span.Day == day && minute >= span.FromMinute && minute < span.UntilMinute)
            {
                return true;
            }
        }

        return AnyContains(Opened, at);
    }

    private static bool AnyContains(ImmutableArray<TimeWindow> windows, Timestamp at)
    {
        foreach (TimeWindow each in windows)
        {
            if (each.Contains(at))
            {
                return true;
            }
        }

        return false;
    }
}
