using Tomada.Demo.Live;

namespace Tomada.Devices.Tests;

public sealed class DemoPaceTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(7)]
    [InlineData(30)]
    public void The_clock_never_runs_far_into_the_visitors_stop(int voteSeconds)
    {
        for (int minutes = 1; minutes < 3 * 24 * 60; minutes += 7)
        {
            (TimeSpan late, _) = Approach(TimeSpan.FromMinutes(minutes), voteSeconds);
            Assert.True(late <= TimeSpan.FromMinutes(15), $"{late} late after {minutes} minutes");
        }
    }

    [Theory]
    [InlineData(3)]
    [InlineData(24)]
    public void The_visitor_reaches_her_stop_within_a_minute(int hours) =>
        Assert.InRange(Approach(TimeSpan.FromHours(hours), voteSeconds: 1).Seconds, 1, 60);

    [Fact]
    public void The_clock_runs_in_real_time_while_nobody_watches() =>
        Assert.Equal(new Pace(PaceMode.Resting, 1), Pace.Choose(new()));

    [Fact]
    public void A_skip_does_not_pass_a_stop_that_has_begun() => Assert.Equal(
        PaceMode.Waiting,
        Pace.Choose(new() { IsSkipping = true, UntilStop = TimeSpan.Zero }).Mode);

    [Fact]
    public void An_action_slows_an_approach_down() => Assert.Equal(
        Pace.WatchingFactor,
        Pace.Choose(new() { IsActing = true, UntilStop = TimeSpan.FromDays(1) }).Factor);

    [Theory]
    [InlineData(12, 120)]
    [InlineData(2, 60)]
    [InlineData(0, 1)]
    [InlineData(-5, 1)]
    public void The_clock_waits_for_a_car_that_is_still_reserving(int minutesLeft, int factor)
    {
        PaceFacts facts = new()
        {
            IsWatched = true,
            Reaction = TimeSpan.FromSeconds(2),
            UntilDeparture = TimeSpan.FromMinutes(minutesLeft),
        };

        Assert.Equal(factor, Pace.Choose(facts).Factor);
        Assert.InRange(Pace.Choose(facts with { IsSkipping = true }).Factor, 1, 2 * factor);
    }

    [Fact]
    public void Play_keeps_its_speed_except_during_a_skip()
    {
        PaceFacts play = new() { FixedFactor = 7 };
        PaceFacts[] others =
        [
            play, play with { IsWatched = true }, play with { IsCharging = true },
            play with { UntilStop = TimeSpan.FromDays(1) },
        ];

        Assert.All(others, each => Assert.Equal(7, Pace.Choose(each).Factor));
        Assert.Equal(1_800, Pace.Choose(play with { IsSkipping = true }).Factor);
    }

    /// <summary>Runs the clock up to a stop, if each speed lasts for at least one vote.</summary>
    private static (TimeSpan Late, int Seconds) Approach(TimeSpan left, int voteSeconds)
    {
        int seconds = 0;
        TimeSpan vote = TimeSpan.FromSeconds(voteSeconds);
        while (Pace.Choose(new() { UntilStop = left, Reaction = vote })
            is { Mode: PaceMode.Approaching } pace)
        {
            left -= vote * pace.Factor;
            seconds += voteSeconds;
        }

        return (-left, seconds);
    }
}
