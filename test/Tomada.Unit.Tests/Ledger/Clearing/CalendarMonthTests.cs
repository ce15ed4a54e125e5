using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>Periods are months in São Paulo. The network starts on 23 November 2026.</summary>
public class CalendarMonthTests
{
    private const string Zone = "America/Sao_Paulo";

    private static readonly Rules s_monthly = Rules.Default with { PeriodTimeZone = Zone };
    private static readonly Timestamp s_december = Timestamp.Parse("2026-12-01T03:00:00Z");

    private readonly LedgerWorld _world = WithStations(s_monthly);

    [Theory]
    [InlineData(Zone, "2026-12-01T02:59:59Z", "2026-12-01T03:00:00Z", "2026-10")]
    [InlineData(Zone, "2026-12-01T03:00:00Z", "2027-01-01T03:00:00Z", "2026-11")]
    [InlineData("Europe/Berlin", "2026-12-31T23:00:00Z", "2027-01-31T23:00:00Z", "2026-12")]
    [InlineData("Europe/Berlin", "2027-03-10T00:00:00Z", "2027-03-31T22:00:00Z", "2027-02")]
    [InlineData("UTC+05:30", "2028-02-10T00:00:00Z", "2028-02-29T18:30:00Z", "2028-01")]
    // Midnight was skipped in Asunción, and it comes twice in Havana.
    [InlineData("America/Asuncion", "2023-09-15T00:00:00Z", "2023-10-01T04:00:00Z", "2023-08")]
    [InlineData("America/Havana", "2026-10-15T00:00:00Z", "2026-11-01T04:00:00Z", "2026-09")]
    // St. John's went back from 00:01 to 23:01, so its clocks showed October again.
    [InlineData("America/St_Johns", "2009-11-01T03:00:00Z", "2009-12-01T03:30:00Z", "2009-10")]
    public void A_month_starts_at_local_midnight(string zone, string now, string next, string last)
    {
        Timestamp time = Timestamp.Parse(now);
        Assert.Equal(Timestamp.Parse(next), CalendarMonths.NextStart(Edition.Newest, zone, time));
        Assert.Equal(last, CalendarMonths.LastEnded(Edition.Newest, zone, time));
    }

    [Fact]
    public void A_period_closes_when_its_month_ends_and_names_it()
    {
        _world.Accepted(A, B, 0);
        _world.AppendAt(new Timestamp(s_december.UnixMs - 1));
        Assert.Equal(1, _world.State.OpenPeriodNumber);

        _world.AppendAt(s_december);

        Period closed = _world.State.Periods[1];
        Assert.Equal((s_december, "2026-11", Zone), (closed.Until, closed.Month, closed.TimeZone));
        Assert.Equal(4_000, Assert.Single(closed.Payments).Amount.Amount);
        Assert.Null(_world.State.Periods[2].Month);
        Snapshots.AssertComesBack(_world);
    }

    [Fact]
    public void A_network_that_was_down_closes_the_month_with_its_first_block()
    {
        _world.Accepted(A, B, 0);
        _world.AppendAt(s_december.Plus(TimeSpan.FromDays(4)));
        Assert.Equal("2026-11", _world.State.Periods[1].Month);
    }

    [Fact]
    public void No_member_closes_a_month_by_hand_and_an_empty_one_stays_open()
    {
        _world.AppendAt(s_december.Plus(TimeSpan.FromDays(40)));

        Assert.Equal(ReasonCode.PeriodEndsWithMonth, _world.ReasonOf(C, new ClosePeriod(1)));
        Assert.Null(_world.State.NextDeadline);
    }

    [Fact]
    public void A_vote_moves_the_end_of_the_open_period()
    {
        _world.Accepted(A, B, 0);
        Vote(s_monthly with { Version = 2, PeriodTimeZone = "Europe/Berlin" });
        Assert.Equal(Timestamp.Parse("2026-11-30T23:00:00Z"), _world.State.NextDeadline);
        Vote(Rules.Default with { Version = 3 });
        Assert.Null(_world.State.NextDeadline);
        Vote(s_monthly with { Version = 4 });
        Assert.Equal(s_december, _world.State.NextDeadline);
    }

    [Fact]
    public void A_vote_on_other_rules_does_not_skip_a_month_end_that_is_due()
    {
        _world.Accepted(A, B, 0);
        SetRules vote = new(s_monthly with { Version = 2, CreditLimit = 7 });
        _world.Apply(A, vote);
        Working late = new(_world.State, s_december);

        RulesVoting.Apply(late, new(default, B, Verify), vote);
        PeriodSchedule.Run(late);

        Assert.Equal(7, late.Rules.CreditLimit);
        Assert.Equal(s_december, Deadlines.Find(late, DeadlineKind.PeriodEnd, "open"));
    }

    [Theory]
    [InlineData("America/Atlantis", null, ReasonCode.TimeZoneUnknown)]
    [InlineData(Zone, 86_400_000L, ReasonCode.TwoPeriodRules)]
    public void Rules_that_cannot_work_are_rejected(string zone, long? periodMs, ReasonCode why) =>
        Assert.Equal(why, _world.ReasonOf(A, new SetRules(
            s_monthly with { Version = 2, PeriodTimeZone = zone, PeriodMs = periodMs })));

    [Fact]
    public void Edition_2_admits_no_vote_for_months() =>
        Assert.False(new Edition(2).Reads(new SetRules(s_monthly)));

    private void Vote(Rules rules)
    {
        _world.Apply(A, new SetRules(rules));
        _world.Apply(B, new SetRules(rules));
    }
}
