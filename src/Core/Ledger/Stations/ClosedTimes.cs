using NodaTime;
using NodaTime.TimeZones;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>When a site cannot be used, as windows that a plan keeps clear of.</summary>
public static class ClosedTimes
{
    /// <summary>Every stretch of a window in which the site is closed, in any order.</summary>
    /// <param name="hours">Its hours.</param>
    /// <param name="timeZone">Its IANA time zone.</param>
    /// <param name="edition">Selects the time zone data, as it does in the rules.</param>
    /// <param name="within">The window; some weeks at most.</param>
    public static IEnumerable<TimeWindow> Of(
        OpenHours hours, string timeZone, Edition edition, TimeWindow within)
    {
        DateTimeZone zone = LocalClock.Zone(LocalClock.VersionOf(edition), timeZone);
        Timestamp closedFrom = within.From;
        foreach (TimeWindow open in hours.Opened.Concat(Week(hours, zone, within))
            .OrderBy(each => each.From))
        {
            if (open.From > closedFrom && closedFrom < within.Until)
            {
                yield return new TimeWindow(closedFrom, Earlier(open.From, within.Until));
            }

            closedFrom = open.Until > closedFrom ? open.Until : closedFrom;
        }

        if (closedFrom < within.Until)
        {
            yield return new TimeWindow(closedFrom, within.Until);
        }

        foreach (TimeWindow each in hours.Closed.Where(each => each.Overlaps(within)))
        {
            yield return each;
        }
    }

    /// <summary>
    /// The rules read the local clock at each instant, so an hour that the clock repeats counts
    /// twice and one that it skips does not count. Each stretch with one offset is taken by itself.
    /// </summary>
    private static IEnumerable<TimeWindow> Week(
        OpenHours hours, DateTimeZone zone, TimeWindow within)
    {
        Interval all = new(InstantOf(within.From), InstantOf(within.Until));
        foreach (ZoneInterval piece in zone.GetZoneIntervals(all))
        {
            Instant start = piece.HasStart ? Instant.Max(piece.Start, all.Start) : all.Start;
            Instant end = piece.HasEnd ? Instant.Min(piece.End, all.End) : all.End;
            Offset offset = piece.WallOffset;
            LocalDate last = end.WithOffset(offset).Date;
            for (LocalDate day = start.WithOffset(offset).Date; day <= last; day = day.PlusDays(1))
            {
                Instant midnight = day.AtMidnight().WithOffset(offset).ToInstant();
                foreach (OpenSpan span in hours.Week.Where(
                    each => (int)each.Day == (int)day.DayOfWeek))
                {
                    Instant from =
                        Instant.Max(start, midnight + Duration.FromMinutes(span.FromMinute));
                    Instant until =
                        Instant.Min(end, midnight + Duration.FromMinutes(span.UntilMinute));
                    if (from < until)
                    {
                        yield return new TimeWindow(TimestampOf(from), TimestampOf(until));
                    }
                }
            }
        }
    }

    private static Instant InstantOf(Timestamp time) =>
        Instant.FromUnixTimeMilliseconds(time.UnixMs);

    private static Timestamp TimestampOf(Instant time) => new(time.ToUnixTimeMilliseconds());

    private static Timestamp Earlier(Timestamp one, Timestamp other) => one < other ? one : other;
}
