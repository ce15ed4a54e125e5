using System.Text.Json.Nodes;
using Tomada.DeviceApi;
using Tomada.Node.Chain;

namespace Tomada.Billing.Tests.Stations;

/// <summary>What a station costs and shows while nothing happens at it.</summary>
public sealed class IdleStationTests
{
    private static readonly TimeSpan s_slack = TimeSpan.FromSeconds(3);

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

    [Fact]
    public async Task A_stop_is_repeated_at_its_deadline_without_any_message()
    {
        await using ChargerWorld world = new("ocpp1.6");
        await world.OpenAsync();
        Assert.Equal("Invalid", await world.StartAsync("UNKNOWN"));
        await world.Network.Time.RunUntilAsync(() => CountStops() == 1);

        await PassSilentlyAsync(world, (Ocpp.OcppLimits.LastWordMax / 3) - s_slack);
        Assert.Equal(1, CountStops());
        await PassSilentlyAsync(world, 2 * s_slack);
        Assert.Equal(2, CountStops());

        int CountStops() => world.Received.Count(each => each.Action == "RemoteStopTransaction");
    }

    [Fact]
    public async Task The_wait_for_a_signed_end_is_over_at_its_deadline_without_any_message()
    {
        using SigningMeter meter = new();
        await using ChargerWorld world = new("ocpp1.6");
        await world.OpenAsync();
        await ChargeAsync(world);
        Driving.PostCall begin = world.Messages.Reading(world.Transaction, 0);
        begin.Payload["meterValue"]![0]!["sampledValue"] = new JsonArray(
            new JsonObject { ["format"] = "SignedData", ["value"] = meter.Session(500)[0].Data });
        await world.SendAsync(begin);
        await world.SendAsync(world.Messages.Stop(world.Transaction));

        await PassSilentlyAsync(world, Ocpp.OcppLimits.SignedEndMax - s_slack);
        Assert.Null(FindReason());
        await PassSilentlyAsync(world, 2 * s_slack);
        Assert.NotNull(FindReason());

        SessionEndReason? FindReason() => Assert
            .Single(world.Network.Cpo.Store.List(new(), long.MaxValue, 2)).Session.Report.Reason;
    }

    private static async Task PassSilentlyAsync(ChargerWorld world, TimeSpan time)
    {
        for (int second = 0; second < time.TotalSeconds; second++)
        {
            await world.Network.Time.PassAsync(1);
        }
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
