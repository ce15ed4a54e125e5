namespace Tomada.Ocpp.Tests;

/// <summary>The times of one transaction, in seconds after its first message.</summary>
public class TransactionClockTests
{
    private const int Hour = 3_600;
    private const int Unset = -56 * 365 * 24 * Hour;

    private static readonly DateTimeOffset s_zero = new(2026, 5, 4, 12, 0, 0, TimeSpan.Zero);

    private TransactionClock _clock = TransactionClock.Start(At(0), At(0), At(0));

    [Theory]
    [InlineData(-600)]
    [InlineData(2 * Hour)]
    [InlineData(Unset)]
    public void A_queued_stop_has_the_offset_of_the_start(int ahead)
    {
        _clock = TransactionClock.Start(At(0), At(ahead), At(0));
        Assert.Equal(At(900), Next(ahead + 900, now: Hour, connected: Hour).At);
    }

    [Theory]
    [InlineData(-Hour)]
    [InlineData(Hour)]
    [InlineData(Unset)]
    public void A_jump_while_online_changes_no_time(int by)
    {
        Assert.Equal(At(60), Next(60 + by, now: 60).At);
        Assert.Equal(At(120), Next(120 + by, now: Hour, connected: Hour).At);
    }

    [Fact]
    public void A_repeated_reading_is_no_jump()
    {
        Next(60, now: 60);
        Next(120, now: 120);
        Assert.Equal(At(60), Next(60, now: 130, energy: -30).At);
        Assert.False(_clock.HasJumped);
    }

    [Theory]
    [InlineData(-Hour)]
    [InlineData(5 * Hour)]
    public void After_a_jump_during_an_outage_the_earliest_time_counts(int by)
    {
        Assert.Equal(At(30), Next(60 + by, now: Hour, connected: Hour).At);
        Assert.Equal(At(90), Next(120 + by, now: Hour, connected: Hour).At);

        // The time up to the readings that arrive live is unknown.
        Next(Hour + 10 + by, now: Hour + 10, connected: Hour);
        ClockStep live = Next(Hour + 70 + by, now: Hour + 70, connected: Hour);
        Assert.Equal((At(Hour + 70), true), (live.At, live.IsUncertain));
    }

    [Fact]
    public void A_start_that_only_seemed_late_moves_when_the_readings_keep_its_pace()
    {
        _clock = TransactionClock.Start(At(-600), At(-600), At(0));
        ClockStep step = Next(-540, now: 60, mayShift: true);
        Assert.Equal((At(60), TimeSpan.FromSeconds(600)), (step.At, step.Shift));
    }

    [Fact]
    public void A_clock_that_was_never_set_gives_the_length_but_not_the_start()
    {
        _clock = TransactionClock.Start(At(0), At(Unset), At(0), isGuess: true);
        ClockStep step = Next(Unset + Hour, now: 0, mayShift: true);
        Assert.Equal((At(0), TimeSpan.FromHours(-1), true), (step.At, step.Shift, _clock.IsGuess));

        Next(Unset + Hour + 60, now: 60, mayShift: true);
        Assert.False(_clock.IsGuess);
    }

    private static DateTimeOffset At(int seconds) => s_zero.AddSeconds(seconds);

    private ClockStep Next(
        int said, int now, int connected = 0, int energy = 30, bool mayShift = false)
    {
        ClockStep step = _clock.Next(
            new(At(said), At(now), At(connected), TimeSpan.FromSeconds(energy)), mayShift);
        _clock = step.Clock;
        return step;
    }
}
