using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Stations;

public class OpenHoursTests
{
    private const string Lisbon = "Europe/Lisbon";
    private static readonly string s_zones = Edition.Newest.TimeZones[^1];

    /// <summary>Weekdays from 08:00 to 20:00, Saturday until midnight.</summary>
    private static readonly OpenHours s_hours = new(
        [
            .. Enumerable.Range(1, 5).Select(day => new OpenSpan((Weekday)day, 480, 1_200)),
            new OpenSpan(Weekday.Saturday, 480, OpenSpan.DayMinutes),
        ],
        [],
        []);

    [Theory]
    [InlineData("2026-11-23T08:00:00Z", "2026-11-23T20:00:00Z", null)]
    [InlineData("2026-11-23T07:55:00Z", "2026-11-23T09:00:00Z", "2026-11-23T07:55:00Z")]
    [InlineData("2026-11-23T19:30:00Z", "2026-11-23T20:05:00Z", "2026-11-23T20:00:00Z")]
    [InlineData("2026-11-28T23:00:00Z", "2026-11-29T00:00:00Z", null)]
    [InlineData("2026-11-28T23:00:00Z", "2026-11-29T00:05:00Z", "2026-11-29T00:00:00Z")]
    [InlineData("2026-11-23T19:00:00Z", "2026-11-24T09:00:00Z", "2026-11-23T20:00:00Z")]
    // In summer the clock in Lisbon is an hour ahead of UTC.
    [InlineData("2026-07-20T07:00:00Z", "2026-07-20T19:00:00Z", null)]
    [InlineData("2026-07-20T18:00:00Z", "2026-07-20T19:05:00Z", "2026-07-20T19:00:00Z")]
    public void A_window_is_open_from_its_start_to_its_end(
        string from, string until, string? closed)
    {
        TimeWindow window = new(Timestamp.Parse(from), Timestamp.Parse(until));
        Assert.Equal(
            closed is null ? null : Timestamp.Parse(closed),
            s_hours.FirstClosed(window, Lisbon, s_zones));
    }

    [Fact]
    public void Exceptions_open_and_close_and_closing_wins()
    {
        TimeWindow sunday = Window("2026-11-29T10:00:00Z", 2);
        Assert.Equal(sunday.From, s_hours.FirstClosed(sunday, Lisbon, s_zones));
        OpenHours open = s_hours with { Opened = [sunday] };
        Assert.Null(open.FirstClosed(sunday, Lisbon, s_zones));
        TimeWindow noon = Window("2026-11-29T11:00:00Z", 1);
        Assert.Equal(
            noon.From, (open with { Closed = [noon] }).FirstClosed(sunday, Lisbon, s_zones));
    }

    [Fact]
    public void Nobody_reserves_a_closed_site()
    {
        LedgerWorld world = LedgerWorld.WithStations();
        PutLocation site = LedgerWorld.Site(LedgerWorld.B) with { Hours = s_hours };
        Assert.Equal(Outcome.Applied, world.Submit(LedgerWorld.B, site).Outcome);

        // The clock in Salvador shows 10:00 at the first slot, and 20:00 twenty slots later.
        Assert.Null(Ask(0));
        Assert.Equal(ReasonCode.SiteClosed, Ask(20));

        ReasonCode? Ask(int slot) => world.Submit(LedgerWorld.A, LedgerWorld.Trip(
            LedgerWorld.Leg(LedgerWorld.Evse(LedgerWorld.B), slot))).Outcome.Reason?.Code;
    }

    [Fact]
    public void Hours_over_midnight_are_refused_with_what_to_do()
    {
        OpenHours night = new([new OpenSpan(Weekday.Friday, 1_320, 360)], [], []);
        Outcome outcome = LedgerWorld.WithStations().Submit(
            LedgerWorld.B, LedgerWorld.Site(LedgerWorld.B) with { Hours = night }).Outcome;
        Assert.Equal(ReasonCode.HoursReversed, outcome.Reason?.Code);
        Assert.EndsWith("it takes two days", outcome.Detail, StringComparison.Ordinal);
    }

    private static TimeWindow Window(string from, int hours) => new(
        Timestamp.Parse(from), Timestamp.Parse(from).Plus(TimeSpan.FromHours(hours)));
}
