using Tomada.Devices;

namespace Tomada.Ocpp.Tests;

/// <summary>What only OCPP 2.0.1 has; its sessions are tried beside those of version 1.6.</summary>
public class NewerVersionTests
{
    private const string Version = "ocpp2.0.1";

    [Fact]
    public async Task A_charger_that_names_no_version_is_known_by_how_it_introduces_itself()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using NewerCharger charger = new(
            await TestCharger.ConnectAsync(world.AddressOf(GatewayWorld.Charger), null));
        await charger.BootAsync();
        JsonObject told = await charger.Line.CalledAsync("SetVariables");
        Assert.NotNull(told["setVariableData"]);
    }

    [Fact]
    public async Task A_start_that_names_only_the_order_belongs_to_who_showed_his_code()
    {
        await using GatewayWorld world =
            await GatewayWorld.StartAsync(patience: new() { StartMax = Eventually.Timeout });
        await using NewerCharger charger = await ConnectAsync(world);
        BookedLeg leg = await world.BookAsync();
        await world.UntilAsync(leg.Window.From);
        Task<JsonNode> shown = world.ShowAsync(leg);
        JsonObject told = await charger.Line.CalledAsync("RequestStartTransaction");
        Told turn = Told.Now("", 100);
        await charger.EventAsync(turn, "Started", 100, more: new JsonObject
        {
            ["remoteStartId"] = told["remoteStartId"]!.DeepClone(),
        });
        Assert.Equal("STARTED", (await shown)["state"]!.GetValue<string>());
        await charger.StopAsync(turn, 900);
        Assert.Equal(800, (await world.CdrAsync(leg.Leg)).EnergyWh);
    }

    [Fact]
    public async Task Who_charges_without_a_name_is_somebody_without_a_reservation()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(isFree: true);
        await using NewerCharger charger = await ConnectAsync(world);
        Told turn = Told.Now("", 100);
        await charger.EventAsync(
            turn, "Started", 100, more: new JsonObject { ["chargingState"] = "EVConnected" });
        Assert.DoesNotContain(
            world.Heard.All.OfType<ChargerEvent.Station>(),
            each => each.Said is StationEvent.WalkInCame);
        await charger.EventAsync(
            turn, "Updated", 100, more: new JsonObject { ["chargingState"] = "Charging" });
        await world.Heard.StationAsync<StationEvent.WalkInCame>();
        await charger.StopAsync(turn, 600);
        Assert.Equal(
            500, (await world.Heard.StationAsync<StationEvent.WalkInLeft>()).EnergyWh);
    }

    [Fact]
    public async Task A_reservation_that_the_charger_let_go_of_is_told_again()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using NewerCharger charger = await ConnectAsync(world);
        await world.BookAsync();
        int number = (await charger.Line.CalledAsync("ReserveNow"))["id"]!.GetValue<int>();
        await world.Heard.UntilAsync<ChargerEvent.Answered>(each => each.Told == "reserve");
        await charger.Line.CallAsync("ReservationStatusUpdate", $$"""
            {"reservationId":{{number}},"reservationUpdateStatus":"Removed"}
            """);
        await charger.Line.CalledAsync("ReserveNow");
    }

    private static async Task<NewerCharger> ConnectAsync(GatewayWorld world) =>
        (NewerCharger)await SpokenCharger.ConnectAsync(world, Version);
}
