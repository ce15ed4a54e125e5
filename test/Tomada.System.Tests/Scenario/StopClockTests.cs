using Tomada.Demo.Cars;
using Tomada.Primitives;

namespace Tomada.Scenario.Tests;

/// <summary>Times at a stop are in that stop's time zone.</summary>
public sealed class StopClockTests
{
    private static readonly Timestamp s_night = Timestamp.Parse("2027-01-11T03:30:00.000Z");

    [Theory]
    [InlineData("America/Cuiaba", "2027-01-10 23:30 UTC-4")]
    [InlineData("Asia/Kolkata", "2027-01-11 09:00 UTC+5:30")]
    [InlineData("Europe/Lisbon", "2027-01-11 03:30 UTC")]
    public void A_time_is_that_of_the_stop(string zone, string text) =>
        Assert.Equal(text, new StopClock(zone).Named(s_night));

    [Fact]
    public void A_table_names_its_zones_only_if_one_differs()
    {
        Assert.Empty(Legend(null, "Mars/Olympus"));
        Assert.Equal(
            ["Times are local to each stop: UTC-3 at stops 1, 2; UTC-4 at stop 3."],
            Legend("America/Bahia", "America/Sao_Paulo", "America/Cuiaba"));

        static IEnumerable<string> Legend(params string?[] zones) =>
            StopClock.Legend(zones.Select((zone, i) => (i + 1, new StopClock(zone), s_night)));
    }
}
