using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Devices.Tests;

/// <summary>
/// A car and a socket on a real cable, under a clock that jumps as it does for a process that
/// waits for its turn: what flows depends on ledger time alone.
/// </summary>
public class ChargingTurnTests
{
    private static readonly TimeWindow s_window = SocketWorld.Window;

    [Fact]
    public async Task A_stall_over_the_whole_window_meters_the_full_energy()
    {
        await using SocketWorld world = new(20_000);
        Task<Timestamp> charging = world.Charge();
        world.Advance(TimeSpan.FromMinutes(30));
        await world.StartedAsync();
        world.Advance(TimeSpan.FromHours(2));
        Timestamp end = await charging;

        SessionBody last = await world.LastAsync();
        Assert.Equal(SessionEndReason.Complete, last.Reason);
        Assert.Equal(20_000, last.MeterWh);
        Assert.Equal(end, last.At);
        TimeSpan expected = SocketWorld.Battery(300).TimeFor(20_000, PowerType.Dc, 60_000);
        Assert.InRange((last.At.Since(s_window.From) - expected).TotalMilliseconds, -1, 1);
    }

    [Fact]
    public async Task A_stall_from_before_the_window_to_after_it_meters_the_full_energy()
    {
        await using SocketWorld world = new(20_000);
        Task<Timestamp> charging = world.Charge();
        world.Advance(TimeSpan.FromHours(3));
        await charging;

        SessionBody last = await world.LastAsync();
        Assert.Equal(SessionEndReason.Complete, last.Reason);
        Assert.Equal(20_000, last.MeterWh);
        EvseStatus[] shown =
            [EvseStatus.Available, EvseStatus.Reserved, EvseStatus.Charging, EvseStatus.Available];
        Assert.Equal(shown, await world.ShownAsync(shown.Length));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(7)]
    [InlineData(90)]
    public async Task However_often_the_loop_runs_the_window_gives_what_the_curve_gives(int steps)
    {
        await using SocketWorld world = new(40_000);
        Task<Timestamp> charging = world.Charge();
        world.Advance(TimeSpan.FromMinutes(30));
        await world.StartedAsync();
        for (int i = 0; i < steps; i++)
        {
            world.Advance(TimeSpan.FromMinutes(90) / steps);
        }

        await charging;
        SessionBody last = await world.LastAsync();
        double expectedWh = SocketWorld.Battery(300).AddedAfter(
            TimeSpan.FromMinutes(30), 40_000, PowerType.Dc, 60_000);
        Assert.InRange(expectedWh, 20_000, 39_000);
        Assert.Equal(SessionEndReason.WindowEnded, last.Reason);
        Assert.Equal((long)expectedWh, last.MeterWh);
        Assert.Equal(s_window.Until, last.At);
    }

    [Fact]
    public async Task A_car_that_says_it_plugged_in_long_ago_is_told_that_its_window_is_over()
    {
        await using SocketWorld world = new(20_000);
        TimeSpan late = ClientLimits.PlugLateMax * SocketWorld.UsualFactor;
        Task<Timestamp> charging = world.Charge();
        world.Advance(TimeSpan.FromMinutes(61) + late);
        DriveFailedException refused =
            await Assert.ThrowsAsync<DriveFailedException>(() => charging);
        Assert.Contains("the reservation ended at", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Power_that_is_held_back_is_shown_and_what_flows_waits_for_it()
    {
        await using SocketWorld world = new(20_000);
        Task<Timestamp> charging = world.Charge();
        world.Advance(TimeSpan.FromMinutes(30));
        await world.StartedAsync();
        world.Socket.HoldBack(true);
        await world.PhaseAsync(TransactionPhase.SuspendedEvse);
        await world.LimitedAsync(0);
        world.Advance(TimeSpan.FromMinutes(3));
        world.Socket.HoldBack(false);
        await world.PhaseAsync(TransactionPhase.Charging);
        await world.LimitedAsync(60_000);
        world.Advance(TimeSpan.FromHours(2));
        await charging;

        SessionBody[] signed = await world.AllAsync();
        Assert.Contains(signed, each => each.Time == TimeUse.Unbilled);
        SessionBody last = signed[^1];
        Assert.Equal(SessionEndReason.Complete, last.Reason);
        Assert.Equal(20_000, last.MeterWh);
        TimeSpan flowed = SocketWorld.Battery(300).TimeFor(20_000, PowerType.Dc, 60_000);
        Assert.InRange(
            (last.At.Since(s_window.From) - flowed - TimeSpan.FromMinutes(3)).TotalMilliseconds,
            -2, 2);
    }

    [Fact]
    public async Task A_driver_who_reserves_more_while_he_charges_gets_more()
    {
        await using SocketWorld world = new(5_000);
        Task<Timestamp> charging = world.Charge();
        world.Advance(TimeSpan.FromMinutes(30));
        await world.StartedAsync();
        world.Extend(TimeSpan.FromMinutes(30), 50_000);
        await world.LimitedAsync(60_000);
        world.Reserve();
        world.Extend(TimeSpan.FromMinutes(30), 40_000);
        await world.LimitedAsync(60_000);
        await world.LimitedAsync(60_000);
        world.Advance(TimeSpan.FromHours(2));
        await charging;

        // More than the first window gives, and all that was asked for last.
        SessionBody last = await world.LastAsync();
        Assert.Equal((40_000, SessionEndReason.Complete), (last.MeterWh, last.Reason));
        TimeSpan flowed = SocketWorld.Battery(300).TimeFor(40_000, PowerType.Dc, 60_000);
        Assert.True(flowed > s_window.Length);
        Assert.InRange((last.At.Since(s_window.From) - flowed).TotalMilliseconds, -2, 2);
    }

    [Fact]
    public async Task A_fault_ends_the_session_with_what_had_flowed_until_then()
    {
        await using SocketWorld world = new(20_000);
        Task<Timestamp> charging = world.Charge();
        world.Advance(TimeSpan.FromMinutes(30));
        await world.StartedAsync();
        world.Advance(TimeSpan.FromMinutes(6));
        world.Socket.SetFault("ground fault");
        await charging;

        SessionBody last = await world.LastAsync();
        Assert.Equal(SessionEndReason.Fault, last.Reason);
        Assert.Equal(s_window.From.Plus(TimeSpan.FromMinutes(6)), last.At);
        Assert.Equal(
            (long)SocketWorld.Battery(300).AddedAfter(
                TimeSpan.FromMinutes(6), 20_000, PowerType.Dc, 60_000),
            last.MeterWh);
    }
}
