using Tomada.Charging;

namespace Tomada.Ocpp.Tests;

/// <summary>Doubts, signed values and unbilled energy reach the CPO's node.</summary>
public class EvidenceTests
{
    private const long WildWh = 5_000_000;

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task A_session_in_doubt_without_a_certain_part_is_held(string version)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(factor: 1);
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, version);
        Told told = Told.Now(TestCards.Card);
        await charger.StartAsync(told);
        await charger.MeterAsync(told, 40);
        await charger.StopAsync(told, WildWh);

        CpoSession session = Assert.Single(await world.AdHocAsync(1));
        Assert.Equal(
            (CpoState.Held, 40, WildWh),
            (session.State, session.Last.EnergyWh, session.Report.Doubt?.ClaimedWh));
    }

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task Boots_and_statuses_are_kept(string version)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, version);

        string folder = Path.Combine(world.ChargerFolder, "messages");
        string kept = string.Concat(Directory.GetFiles(folder).Select(File.ReadAllText));
        Assert.Matches("< .*BootNotification", kept);
        Assert.Matches("< .*StatusNotification", kept);
    }

    [Fact]
    public async Task A_reserved_session_in_doubt_is_billed_with_the_certain_energy_and_listed()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, "ocpp1.6");
        BookedLeg leg = await world.BookAsync();
        await world.UntilAsync(leg.Window.From);
        Told told = Told.Now(leg.Code);
        await charger.StartAsync(told);
        await charger.MeterAsync(told, 400);
        await charger.StopAsync(told, WildWh);

        Assert.Equal(400, (await world.CdrAsync(leg.Leg)).EnergyWh);
        Assert.Equal(WildWh, Assert.Single(await world.AdHocAsync(1)).Report.Doubt?.ClaimedWh);
    }

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task A_stop_without_a_start_is_listed_once(string version)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(
            patience: new Patience { QuietMax = TimeSpan.MinValue }, isFree: true);
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, version);
        Told lost = new("", 0, QuirkCharger.Now) { Id = "-1" };
        await charger.StopAsync(lost, 4_321, lost.At);
        await world.AdHocAsync(1);
        await charger.StopAsync(lost, 4_321, lost.At);
        await charger.StopAsync(new Told("", 0, lost.At) { Id = "-1" }, 5_000, lost.At);

        CpoSession[] listed = await world.AdHocAsync(2);
        Assert.All(listed, each => Assert.Equal(
            (CpoState.Held, 0), (each.State, each.Last.EnergyWh)));
        Assert.Single(listed, each => each.Review!.Contains("4321 Wh", StringComparison.Ordinal));
        Assert.Single(listed, each => each.Review!.Contains("5000 Wh", StringComparison.Ordinal));
    }
}
