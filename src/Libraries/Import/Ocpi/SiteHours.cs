using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Nodes;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Import.Ocpi;

/// <summary>When a location can be reached, by its own clock.</summary>
/// <param name="Zone">Its IANA time zone.</param>
/// <param name="Hours">In the ledger's words; null: day and night.</param>
public sealed record SiteHours(string Zone, OpenHours? Hours)
{
    /// <summary>Of a location that came clean out of the import.</summary>
    public static SiteHours Of(JsonObject location)
    {
        string zone = location.Text("time_zone")!;
        if (location["opening_times"] is not JsonObject hours)
        {
            return new SiteHours(zone, null);
        }

        bool isAlways = hours.Flag("twentyfourseven") == true;
        ImmutableArray<TimeWindow> closings = Exceptions(hours, "exceptional_closings");
        return new SiteHours(zone, isAlways && closings.IsEmpty ? null : new OpenHours(
            isAlways
                ? [.. Enum.GetValues<Weekday>().Select(day =>
                    new OpenSpan(day, 0, OpenSpan.DayMinutes))]
                : [.. Items(hours, "regular_hours").SelectMany(Spans)],
            Exceptions(hours, "exceptional_openings"),
            closings));
    }

    /// <summary>Every stretch of a window in which nobody comes in or out.</summary>
    public IEnumerable<TimeWindow> Closed(TimeWindow within) =>
        Hours is null ? [] : ClosedTimes.Of(Hours, Zone, Edition.Newest, within);

    /// <summary>Without exceptions that are over: they say nothing more.</summary>
    public OpenHours? From(Timestamp now) => Hours is null ? null : Hours with
    {
        Opened = [.. Hours.Opened.Where(each => each.Until > now)],
        Closed = [.. Hours.Closed.Where(each => each.Until > now)],
    };

    /// <summary>
    /// An end that is not after its begin is of the next day, which gets its own part.
    /// </summary>
    private static IEnumerable<OpenSpan> Spans(JsonObject period)
    {
        Weekday day = (Weekday)(int)period.Number("weekday")!.Value;
        int begin = MinuteOf(period, "period_begin");
        int end = MinuteOf(period, "period_end");

        // People write 23:59 for the end of the day; nobody closes for a minute.
        end = end == OpenSpan.DayMinutes - 1 ? 0 : end;
        if (end > begin)
        {
            yield return new OpenSpan(day, begin, end);
            yield break;
        }

        yield return new OpenSpan(day, begin, OpenSpan.DayMinutes);
        if (end > 0)
        {
            yield return new OpenSpan(day == Weekday.Sunday ? Weekday.Monday : day + 1, 0, end);
        }
    }

    private static IEnumerable<JsonObject> Items(JsonObject hours, string name) =>
        (hours[name] as JsonArray ?? []).OfType<JsonObject>();

    private static int MinuteOf(JsonObject period, string name)
    {
        TimeOnly time = TimeOnly.ParseExact(
            period.Text(name)!, "HH:mm", CultureInfo.InvariantCulture);
        return (time.Hour * 60) + time.Minute;
    }

    private static ImmutableArray<TimeWindow> Exceptions(JsonObject hours, string name) =>
    [
        .. Items(hours, name)
            .Select(each => new TimeWindow(
                OcpiTimes.Read(each, "period_begin")!.Value,
                OcpiTimes.Read(each, "period_end")!.Value))
            .Where(each => each.From < each.Until),
    ];
}
