using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Node.Roaming;

namespace Tomada.Ocpp.Tests;

/// <summary>A driver's remote start, from the CPO's node to the charging station and back.
/// </summary>
public class RemoteStartTests
{
    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task A_remote_start_is_billed_to_its_driver_after_a_restart(string version)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(factor: 1);
        string tag;
        await using (SpokenCharger before = await SpokenCharger.ReadyAsync(world, version))
        {
            Assert.Equal(ReplyCode.Ok, (await world.Cards.StartAsync()).Code);
            tag = await before.ToldToStartAsync();
        }

        await world.RestartGatewayAsync();
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, version);
        Assert.Equal("Accepted", (await charger.AuthorizeAsync(tag)).Status);
        Told told = Told.Now(tag, 1_000);
        Assert.Equal("Accepted", await charger.StartAsync(told));
        await charger.StopAsync(told, 1_100);

        CpoSession session = Assert.Single(await world.AdHocAsync(1));
        Assert.Equal(
            (CpoState.Recorded, 100, 20),
            (session.State, session.Last.EnergyWh, session.Cost?.Amount));
    }

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task A_remote_start_opens_a_reservation(string version)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, version);
        BookedLeg leg = await world.BookAsync();
        await world.UntilAsync(leg.Window.From);
        OrderResult result =
            await world.Cards.StartAsync(new LegSecret(leg.Leg, GatewayWorld.Evse, leg.Secret));
        Assert.Equal(ReplyCode.Ok, result.Code);

        Told told = Told.Now(await charger.ToldToStartAsync());
        Assert.Equal("Accepted", await charger.StartAsync(told));
        await charger.StopAsync(told, 700);
        Assert.Equal(700, (await world.CdrAsync(leg.Leg)).EnergyWh);
    }

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task A_rejected_repeat_leaves_the_first_start_of_a_reservation(string version)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, version);
        BookedLeg leg = await world.BookAsync();
        await world.UntilAsync(leg.Window.From);
        LegSecret secret = new(leg.Leg, GatewayWorld.Evse, leg.Secret);
        Assert.Equal(ReplyCode.Ok, (await world.Cards.StartAsync(secret)).Code);
        string tag = await charger.ToldToStartAsync();

        charger.Line.Answer = (_, _) => Operating.Status("Rejected");
        Assert.NotEqual(ReplyCode.Ok, (await world.Cards.StartAsync(secret)).Code);
        await charger.ToldToStartAsync();

        Assert.Equal("Accepted", (await charger.AuthorizeAsync(tag)).Status);
        Told told = Told.Now(tag);
        Assert.Equal("Accepted", await charger.StartAsync(told));
        await charger.StopAsync(told, 700);
        Assert.Equal(700, (await world.CdrAsync(leg.Leg)).EnergyWh);
    }

    [Fact]
    public async Task An_EVSE_with_the_name_of_its_charging_station_has_a_page()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        string path = Path.Combine(world.GatewayFolder, GatewayConfig.FileName);
        await world.RestartGatewayAsync(() => File.WriteAllText(path, File.ReadAllText(path)
            .Replace(GatewayWorld.Charger, GatewayWorld.Evse.Name, StringComparison.Ordinal)));
        (_, JsonNode answer) = await world.PostAsync(new JsonObject { ["code"] = "nope" });
        Assert.Equal("REFUSED", (string?)answer["state"]);
    }

    [Fact]
    public async Task A_remote_start_does_not_pay_for_the_rest_of_an_earlier_transaction()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(
            patience: new Patience { QuietMax = TimeSpan.Zero }, isFree: true, factor: 1);
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, "ocpp1.6");
        Told earlier = Told.Now("ANYBODY");
        await charger.StartAsync(earlier);
        await charger.ShowAsync("Available");
        await charger.Line.CallAsync("Heartbeat", "{}");
        await world.AdHocAsync(1);
        await world.ShownAsync(EvseStatus.Available);

        Assert.Equal(ReplyCode.Ok, (await world.Cards.StartAsync()).Code);
        await charger.ToldToStartAsync();
        await charger.StopAsync(earlier, 150);
        CpoSession rest = (await world.AdHocAsync(2)).Single(each => each.Last.EnergyWh == 150);
        Assert.Null(rest.Report.Authorization);
        Assert.NotNull(rest.Review);
    }
}
