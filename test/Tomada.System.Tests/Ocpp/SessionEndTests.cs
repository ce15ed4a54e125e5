using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Ocpp.Tests;

/// <summary>A session ends when the car leaves, not at a fault or during an outage.</summary>
public class SessionEndTests
{
    private const string Older = "ocpp1.6";

    [Theory]
    [InlineData("ocpp1.6", "Charging", "Finishing")]
    [InlineData("ocpp2.0.1", "Occupied", "Occupied")]
    public async Task A_car_parks_until_its_connector_is_free(
        string version, string charging, string parked)
    {
        // A status that the gateway has asked for would not show when the car left.
        TimeSpan never = TimeSpan.FromHours(1);
        await using GatewayWorld world = await GatewayWorld.StartAsync(
            patience: new Patience { ParkingStatusMax = never, BootSettles = never });
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, version);
        (BookedLeg leg, Told told) = await StartAsync(world, charger);
        await charger.ShowAsync(charging);
        await charger.StopAsync(told, 2_000);
        await charger.ShowAsync(parked);
        Timestamp later = world.Ledger.Now().Plus(TimeSpan.FromMinutes(5));
        await world.UntilAsync(later.Plus(TimeSpan.FromMinutes(1)));
        await charger.ShowAsync("Available");

        Cdr cdr = await world.CdrAsync(leg.Leg);
        Assert.Equal(2_000, cdr.EnergyWh);
        Assert.True(cdr.Period.Until >= later);
    }

    [Fact]
    public async Task The_secret_that_an_attempt_has_published_starts_no_later_one()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(
            patience: new Patience { SecretRetry = TimeSpan.Zero });
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, Older);
        (BookedLeg leg, Told told) = await StartAsync(world, charger);
        await charger.StopAsync(told, 0);
        await charger.ShowAsync("Available");

        await Eventually.UntilAsync(async () => $"{(await world.PostAsync(
            new JsonObject { ["secret"] = leg.SecretText })).Answer}".Contains("secret public"));

        Assert.DoesNotContain("secret public", $"{await world.ShowAsync(leg)}");
    }

    [Fact]
    public async Task Parking_needs_a_status_which_the_gateway_requests()
    {
        await using GatewayWorld world =
            await GatewayWorld.StartAsync(patience: new Patience { ParkingAsked = TimeSpan.Zero });
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, Older);
        (BookedLeg leg, Told told) = await StartAsync(world, charger);
        await charger.ShowAsync("Finishing");
        await charger.StopAsync(told, 2_000);
        Timestamp later = world.Ledger.Now().Plus(TimeSpan.FromMinutes(5));
        await world.UntilAsync(later);
        await charger.Line.CallAsync("Heartbeat", "{}");
        await world.Heard.UntilAsync<ChargerEvent.Answered>(_ =>
            world.Heard.All.OfType<ChargerEvent.Answered>().Count(x => x.Told == "status") > 2);

        // The car has left unreported, and the next driver plugs in.
        await charger.ShowAsync("Preparing");

        Assert.True((await world.CdrAsync(leg.Leg)).Period.Until < later);
    }

    [Fact]
    public async Task Parking_is_not_billed_for_an_outage_in_which_the_car_left()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        BookedLeg leg;
        await using (SpokenCharger before = await SpokenCharger.ConnectAsync(world, Older))
        {
            (leg, Told told) = await StartAsync(world, before);
            await before.ShowAsync("Finishing");
            await before.StopAsync(told, 2_000);
        }

        await world.Heard.UntilAsync<ChargerEvent.Gone>();
        Timestamp later = world.Ledger.Now().Plus(TimeSpan.FromMinutes(5));
        await world.UntilAsync(later);
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, Older);
        await charger.ShowAsync("Available");
        Assert.True((await world.CdrAsync(leg.Leg)).Period.Until < later);
    }

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task A_short_fault_does_not_end_a_session(string version)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, version);
        (BookedLeg leg, Told told) = await StartAsync(world, charger);
        await charger.MeterAsync(told, 100);
        await charger.ShowAsync("Faulted");
        await world.ShownAsync(EvseStatus.OUTOFORDER);
        await charger.ShowAsync("Available");
        await charger.StopAsync(told, 300);
        Assert.Equal(300, (await world.CdrAsync(leg.Leg)).EnergyWh);
        Assert.DoesNotContain(
            world.Heard.All.OfType<ChargerEvent.Answered>(), each => each.Told == "stop");
    }

    [Fact]
    public async Task Energy_that_is_reported_after_an_assumed_end_is_listed_for_staff()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(isFree: true);
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, Older);
        await world.ShownAsync(EvseStatus.Available);
        Told first = Told.Now("ONE");
        await charger.StartAsync(first);
        await charger.MeterAsync(first, 100);
        Told second = Told.Now("TWO", 500);
        await charger.StartAsync(second);
        await charger.StopAsync(first, 500);
        await charger.StopAsync(first, 500);
        await charger.StopAsync(second, 530);
        Assert.Equal(
            [30, 100, 400],
            (await world.AdHocAsync(3)).Select(each => each.Report.Readings[^1].EnergyWh).Order());
    }

    [Fact]
    public async Task A_reading_is_requested_when_the_planned_energy_can_be_reached()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(
            patience: new Patience { ReadingAsked = TimeSpan.FromDays(1) });
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, Older);
        await StartAsync(world, charger, energyWh: 150);
        await world.Heard.UntilAsync<ChargerEvent.Answered>(each => each.Told == "reading");
    }

    [Fact]
    public async Task A_start_in_local_time_is_checked_as_happening_now()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, Older);
        BookedLeg leg = await world.BookAsync();
        await world.UntilAsync(leg.Window.From);
        TimeSpan zone = TimeSpan.FromHours(3);
        Assert.Equal("Invalid", await charger.StartAsync(new("CARD", 0, QuirkCharger.At(zone))));
        Told told = new(leg.Code, 10, QuirkCharger.At(zone));
        Assert.Equal("Accepted", await charger.StartAsync(told));
        JsonObject answer = await charger.Line.CallAsync("StopTransaction", $$"""
            {"transactionId":{{told.Id}},"meterStop":210,"idTag":"{{leg.Code}}",
             "timestamp":"{{QuirkCharger.At(zone)}}"}
            """);
        Assert.Null(answer["idTagInfo"]);
        Assert.Equal(200, (await world.CdrAsync(leg.Leg)).EnergyWh);
    }

    private static async Task<(BookedLeg Leg, Told Told)> StartAsync(
        GatewayWorld world, SpokenCharger charger, long energyWh = 20_000)
    {
        BookedLeg leg = await world.BookAsync(energyWh: energyWh);
        await world.UntilAsync(leg.Window.From);
        Told told = Told.Now(leg.Code);
        Assert.Equal("Accepted", await charger.StartAsync(told));
        return (leg, told);
    }
}
