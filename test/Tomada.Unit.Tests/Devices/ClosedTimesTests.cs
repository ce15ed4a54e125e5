using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Devices.Tests;

/// <summary>The planner finds a location closed exactly when the rules do.</summary>
public sealed class ClosedTimesTests
{
    /// <summary>Spans that begin and end in the hours that a clock repeats or skips.</summary>
    private static readonly OpenHours s_hours = new(
        [
            .. Enum.GetValues<Weekday>().SelectMany(day => new OpenSpan[]
            {
                new(day, 0, 90), new(day, 135, 150), new(day, 165, 1_200),
            }),
        ],
        [],
        []);

    [Theory]
    [InlineData("Europe/Berlin", "2026-10-24T00:00:00Z", 3)]
    [InlineData("Europe/Berlin", "2027-03-27T00:00:00Z", 3)]
    [InlineData("America/Winnipeg", "2026-10-31T00:00:00Z", 1)]
    [InlineData("America/Winnipeg", "2026-10-31T00:00:00Z", 2)]
    [InlineData("America/Winnipeg", "2026-10-31T00:00:00Z", 3)]
    [InlineData("America/Sao Paulo", "2026-11-23T00:00:00Z", 2)]
    public void Every_quarter_of_an_hour_is_judged_alike(string zone, string start, int number)
    {
        Edition edition = new(number);
        Timestamp from = Timestamp.Parse(start);
        TimeWindow days = new(from, from.Plus(TimeSpan.FromDays(3)));
        TimeSpan quarter = TimeSpan.FromMinutes(15);

        TimeWindow[] closed = [.. ClosedTimes.Of(s_hours, zone, edition, days)];

        for (Timestamp at = days.From; at < days.Until; at = at.Plus(quarter))
        {
            TimeWindow asked = new(at, at.Plus(quarter));
            bool isRejected =
                s_hours.FirstClosed(asked, zone, LocalClock.VersionOf(edition)) is not null;
            Assert.Equal((at, isRejected), (at, closed.Any(each => each.Overlaps(asked))));
        }
    }
}
