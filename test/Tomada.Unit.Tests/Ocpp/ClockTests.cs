using Microsoft.Extensions.Time.Testing;

namespace Tomada.Ocpp.Tests;

/// <summary>How the gateway corrects the clocks of charging stations.</summary>
public sealed class ClockTests : IDisposable
{
    private static readonly DateTimeOffset s_start = new(2026, 5, 4, 12, 0, 0, TimeSpan.Zero);

    private readonly string _folder = Directory.CreateTempSubdirectory("tomada-").FullName;
    private readonly FakeTimeProvider _wall = new(s_start);

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void A_clock_that_is_off_by_its_zone_is_corrected_from_then_on()
    {
        TimeSpan zone = TimeSpan.FromHours(3);
        ChargerClock clock = NewClock();
        Assert.True(clock.IsLate(clock.When(_wall.GetUtcNow() - zone)));
        clock.Compare(_wall.GetUtcNow() - zone);
        Assert.Equal(_wall.GetUtcNow(), clock.When(_wall.GetUtcNow() - zone));

        // Also after the gateway was started again, and for what was kept.
        DateTimeOffset kept = _wall.GetUtcNow() - TimeSpan.FromHours(5);
        Assert.Equal(kept, NewClock().When(kept - zone));
    }

    [Fact]
    public void Readings_that_come_as_fast_as_they_happen_happen_now()
    {
        TimeSpan zone = TimeSpan.FromHours(3);
        ChargerClock clock = NewClock();

        // One alone says nothing.
        clock.Follow(_wall.GetUtcNow() - TimeSpan.FromSeconds(4));
        Assert.Equal(
            _wall.GetUtcNow() - zone, clock.When(_wall.GetUtcNow() - zone));

        // What was kept comes at once.
        for (int minute = 60; minute > 0; minute--)
        {
            clock.Follow(_wall.GetUtcNow() - TimeSpan.FromMinutes(minute));
            _wall.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.True(clock.IsLate(clock.When(_wall.GetUtcNow() - zone)));
        for (int i = 0; i < 2; i++)
        {
            _wall.Advance(TimeSpan.FromMinutes(1));
            clock.Follow(_wall.GetUtcNow() - zone);
        }

        Assert.False(clock.IsLate(clock.When(_wall.GetUtcNow() - zone)));
    }

    [Fact]
    public void An_offset_does_not_survive_a_boot()
    {
        ChargerClock clock = NewClock();
        clock.Compare(s_start.AddHours(2));
        clock.Rebooted();
        Assert.Equal(s_start, clock.When(s_start));
        Assert.Equal(s_start, NewClock().When(s_start));
    }

    [Fact]
    public void Timeouts_do_not_run_while_a_station_is_offline()
    {
        ChargerContact contact = new(_wall);
        contact.Heard();
        _wall.Advance(TimeSpan.FromHours(1));
        Assert.Equal(TimeSpan.Zero, contact.OnlineSince(s_start));
        contact.Connected();
        _wall.Advance(TimeSpan.FromSeconds(2));
        contact.Heard();
        Assert.Equal(TimeSpan.FromSeconds(2), contact.OnlineSince(s_start));
    }

    private ChargerClock NewClock() => new(_folder, _wall, OcppLimits.LiveFor);
}
