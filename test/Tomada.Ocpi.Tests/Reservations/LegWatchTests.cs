using Tomada.Ledger;
using Tomada.Node.Ocpi.Reservations;
using Tomada.Primitives;

namespace Tomada.Ocpi.Tests.Reservations;

/// <summary>Times are minutes after the start of a window of one hour.</summary>
public class LegWatchTests
{
    private const BreakReason Taken = BreakReason.Occupied;
    private const BreakReason Offline = BreakReason.StationUnreachable;

    private static readonly Leg s_leg = new(
        1,
        new LegRequest(
            EvseId.Parse("br-aaa/one"), new TimeWindow(At(0), At(60)), 5_000, Digest.Of([1]),
            new Money(1_000, Currency.Brl), Digest.Of([2])),
        LegState.Confirmed, 0);

    private static readonly Trip s_trip = new(
        new TripId(Digest.Of([3])), CompanyId.Parse("br-bbb"), Digest.Of([4]), TripState.Confirmed,
        At(-120), At(-119), [s_leg]);

    [Theory]
    [InlineData(Taken, -15, -14, false, false, false)]
    [InlineData(Taken, -15, -13, false, true, false)]
    [InlineData(Taken, -15, 4, false, true, false)]
    [InlineData(Taken, -15, 5, false, true, true)]
    [InlineData(Taken, 20, 21, false, false, false)]
    [InlineData(BreakReason.Faulted, -15, -14, false, true, true)]
    [InlineData(BreakReason.Faulted, -15, -14, true, true, false)]
    [InlineData(BreakReason.Faulted, -15, 5, true, true, true)]
    [InlineData(Offline, -15, 30, false, true, false)]
    public void Trouble_must_last_before_a_move_or_a_break(
        BreakReason trouble, int from, int now, bool hasBusyEvse, bool moves, bool breaks)
    {
        LegWatch watch = Watch(now, minute => minute >= from ? trouble : null);

        Assert.Equal(moves, watch.ShouldMove(At(now)));
        Assert.Equal(breaks, watch.ShouldBreak(s_leg, hasBusyEvse, At(now)));
    }

    [Theory]
    [InlineData(-15, 2, null)]
    [InlineData(20, 22, null)]
    [InlineData(20, 26, Offline)]
    [InlineData(59, 90, null)]
    public void Only_a_long_outage_in_the_window_excuses_a_no_show(
        int from, int until, BreakReason? denied) => Assert.Equal(
        denied, Watch(90, minute => minute >= from && minute < until ? Offline : null).Denied);

    [Theory]
    [InlineData(12, null)]
    [InlineData(16, Offline)]
    [InlineData(300, Offline)]
    public void Time_in_which_the_node_was_down_is_an_outage(int back, BreakReason? denied) =>
        Assert.Equal(
            denied, new LegWatch(At(10), null).See(s_trip, s_leg, null, false, At(back)).Denied);

    /// <summary>At this factor, a check comes every 15 minutes, and 2 seconds are 2 hours.
    /// </summary>
    [Theory]
    [InlineData(25, null)]
    [InlineData(70, null)]
    [InlineData(130, Offline)]
    public void The_pause_between_two_checks_on_a_fast_clock_is_no_outage(
        int next, BreakReason? denied) => Assert.Equal(
        denied, new LegWatch(At(10), null).See(s_trip, s_leg, null, false, At(next), 3_600).Denied);

    [Fact]
    public void A_driver_who_came_to_a_taken_evse_is_excused_at_once()
    {
        LegWatch usable = Watch(10, _ => null);
        Leg givenUp = s_leg with { GivenUpAt = At(11) };

        Assert.Null(usable.See(s_trip, s_leg, Taken, false, At(11)).Denied);
        Assert.Equal(Taken, usable.See(s_trip, s_leg, Taken, true, At(11)).Denied);
        Assert.Equal(Taken, usable.See(s_trip, givenUp, Taken, false, At(11)).Denied);

        // A car that comes after the cancellation changes nothing, also after a restart.
        LegWatch freed = usable.See(s_trip, givenUp, null, false, At(11));
        Assert.True(freed.DiffersFrom(usable, givenUp));
        Assert.Null(freed.See(s_trip, givenUp, Taken, false, At(30)).Denied);
    }

    private static Timestamp At(int minute) => new(1_800_000_000_000 + (minute * 60_000L));

    private static LegWatch Watch(int until, Func<int, BreakReason?> trouble) =>
        Enumerable.Range(-15, until + 16).Aggregate(
            new LegWatch(default, null),
            (watch, minute) => watch.See(s_trip, s_leg, trouble(minute), false, At(minute)));
}
