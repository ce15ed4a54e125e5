using Tomada.DeviceApi;
using Tomada.Node.Chain;

namespace Tomada.Billing.Tests.Stations;

/// <summary>What a station costs and shows while nothing happens at it.</summary>
public sealed class IdleStationTests
{
    [Fact]
    public async Task An_unchanged_status_never_expires_while_its_station_is_online()
    {
        await using ChargerWorld world = new("ocpp1.6");
        await world.OpenAsync();
        for (int minutes = 10; minutes <= 130; minutes += 10)
        {
            await world.PassAsync(TimeSpan.FromMinutes(10));
            IReadOnlyList<StationShown> stations = await world.Network.Time.RunAsync(
                world.Network.CpoNode.Services.Devices!.StationsAsync(CancellationToken.None));
            EvseShown shown = Assert.Single(Assert.Single(stations).Evses).Shown;
            Assert.True(shown.Status == EvseStatus.Available, $"{shown} after {minutes} minutes");
        }
    }

    [Theory]
    [InlineData("idle", 12)]
    [InlineData("charging", 40)]
    [InlineData("parked", 40)]
    [InlineData("offline", 10)]
    public async Task A_station_is_checked_only_after_a_message_or_at_a_deadline(
        string state, int checksMax)
    {
        await using ChargerWorld world = new("ocpp1.6");
        await world.OpenAsync();
        await (state == "idle" ? Task.CompletedTask : ChargeAsync(world));
        await (state == "parked" ? ParkAsync(world) : Task.CompletedTask);
        int before = world.Checks;

        for (int second = 0; second < 300; second++)
        {
            await world.Network.Time.PassAsync(1);
            if (state == "offline")
            {
                world.Disconnect();
            }
            else if (second % 30 == 0)
            {
                await world.CallAsync(new("Heartbeat", []));
            }
        }

        Assert.InRange(world.Checks - before, 1, checksMax);
    }

    [Fact]
    public async Task Parking_ends_at_its_deadline_without_any_message()
    {
        await using ChargerWorld world = new("ocpp1.6");
        await world.OpenAsync();
        await ChargeAsync(world);
        await ParkAsync(world);
        DateTimeOffset seenAt = world.Network.Time.Now;
        world.Disconnect();

        await world.Network.Time.PassUntilAsync(seenAt + Ocpp.OcppLimits.ParkingSilenceMax);
        Assert.Null(Assert.Single(ListSessions()).Session.Report.Reason);
        for (int second = 0; second < 10; second++)
        {
            await world.Network.Time.PassAsync(1);
        }

        Assert.NotNull(Assert.Single(ListSessions()).Session.Report.Reason);

        List<(long Sequence, Charging.CpoSession Session)> ListSessions() =>
            world.Network.Cpo.Store.List(new(), long.MaxValue, 2);
    }

    private static async Task ChargeAsync(ChargerWorld world)
    {
        await world.StartAsync();
        await world.CallAsync(world.Messages.Status(1, "Charging"));
        await world.PassAsync(TimeSpan.FromMinutes(1));
        world.Transaction.Car.Wh = 500;
        await world.SendAsync(world.Messages.Reading(world.Transaction, 30_000));
    }

    private static async Task ParkAsync(ChargerWorld world)
    {
        Driving.PostCall stop = world.Messages.Stop(world.Transaction);
        stop.Payload["reason"] = "Local";
        await world.SendAsync(stop);
        await world.CallAsync(world.Messages.Status(1, "Finishing"));
    }
}
