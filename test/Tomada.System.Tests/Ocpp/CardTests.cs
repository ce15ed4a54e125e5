using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Node.Chargers;

namespace Tomada.Ocpp.Tests;

/// <summary>Cards at a charging station, up to the session in the CPO's node.</summary>
public class CardTests
{
    private const string Unknown = "08C0FFEE";

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task A_card_starts_and_stops_a_session_and_leaves_no_trace(string version)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(factor: 1);
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, version);
        await AcceptedAsync(charger, TestCards.Card);
        Told told = Told.Now(TestCards.Card, 1_000);
        Assert.Equal("Accepted", await charger.StartAsync(told));
        await charger.MeterAsync(told, 1_040);
        Assert.Equal(("Accepted", null), await charger.AuthorizeAsync(TestCards.OtherCard));
        Assert.Equal("Accepted", (await charger.AuthorizeAsync(TestCards.Card)).Status);
        await charger.StopAsync(told, 1_100);

        CpoSession session = Assert.Single(await world.AdHocAsync(1));
        Assert.Equal((CpoState.Recorded, 100, 20), Summary(session));
        Assert.NotNull(session.Report.Authorization);
        await Eventually.UntilAsync(() => !StoredRecords.Contain(world.GatewayFolder, told.Tag));
        Assert.DoesNotContain(
            world.Warnings, each => each.Contains(TestCards.OtherCard, StringComparison.Ordinal));

        // A repeated start is still recognized without the card.
        string id = told.Id;
        Assert.Equal("Accepted", await charger.StartAsync(told));
        Assert.Equal(id, told.Id);
    }

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task An_unknown_card_is_rejected_and_what_it_takes_is_listed(string version)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, version);
        Assert.Equal("Invalid", (await charger.AuthorizeAsync(Unknown)).Status);
        RejectedCardAnswer shown = ChargerList.Read(world.Folder)[0].RejectedCard!;
        Assert.Equal(("******EE", "the card is unknown"), (shown.MaskedId, shown.Why));
        Told told = Told.Now(Unknown);
        Assert.Equal("Invalid", await charger.StartAsync(told));
        Assert.Equal(told.Id, await charger.ToldToStopAsync());
        await charger.StopAsync(told, 300);

        CpoSession session = Assert.Single(await world.AdHocAsync(1));
        Assert.Equal(300, session.Report.Readings[^1].EnergyWh);
        Assert.Null(session.Report.Authorization);
        Assert.NotNull(session.Review);
    }

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task A_card_works_at_a_connector_that_is_free_after_a_reboot(string version)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(factor: 1);
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, version);
        Told lost = Told.Now(TestCards.Card);
        await charger.StartAsync(lost);
        await charger.MeterAsync(lost, 200);
        await world.ShownAsync(EvseStatus.Charging);
        await charger.BootAsync();
        await charger.ShowAsync("Available");
        await world.ShownAsync(all => all[GatewayWorld.Evse] != EvseStatus.Charging);

        await AcceptedAsync(charger, TestCards.OtherCard);
        Assert.Equal("Accepted", await charger.StartAsync(Told.Now(TestCards.OtherCard, 200)));
        Assert.Equal((CpoState.Recorded, 200, 40), Summary((await world.AdHocAsync(1))[0]));
    }

    [Fact]
    public async Task The_readers_setting_also_applies_to_a_start_without_Authorize()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(factor: 1);
        world.Save([world.Chargers[0] with { CardReader = "reversed" }]);
        await world.RestartGatewayAsync();
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, "ocpp1.6");
        await AcceptedAsync(charger, "F6E5D4C3B2A104");

        Told unknown = Told.Now(Unknown);
        Assert.Equal("Invalid", await charger.StartAsync(unknown));
        Assert.Equal("******EE", ChargerList.Read(world.Folder)[0].RejectedCard?.MaskedId);
        await charger.StopAsync(unknown, 0);
        await charger.ShowAsync("Available");

        Told told = Told.Now("6677889904");
        Assert.Equal("Accepted", await charger.StartAsync(told));
        await charger.StopAsync(told, 300);
        await world.SessionAsync(each => each.Report.Authorization is not null);
    }

    [Fact]
    public async Task Free_charging_accepts_an_unknown_card_and_records_the_session()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(isFree: true);
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, "ocpp1.6");
        Assert.Equal("Accepted", (await charger.AuthorizeAsync(Unknown)).Status);
        Told told = Told.Now(Unknown);
        Assert.Equal("Accepted", await charger.StartAsync(told));
        await charger.StopAsync(told, 300);
        Assert.True(Assert.Single(await world.AdHocAsync(1)).Report.Free);
    }

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task A_card_opens_its_holders_reservation_by_the_group(string version)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, version);
        BookedLeg leg = await world.BookAsync();
        string group = (await charger.ToldToReserveAsync()).Group;
        await world.UntilAsync(leg.Window.From);
        world.Cards.Reservation = new LegSecret(leg.Leg, GatewayWorld.Evse, leg.Secret);

        Assert.Equal(group, await AcceptedAsync(charger, TestCards.Card));
        Told told = Told.Now(TestCards.Card);
        Assert.Equal("Accepted", await charger.StartAsync(told));
        await world.ShownAsync(EvseStatus.Charging);
        Assert.Equal(group, await AcceptedAsync(charger, leg.Code));
        await charger.StopAsync(told, 700);
        Assert.Equal(700, (await world.CdrAsync(leg.Leg)).EnergyWh);
    }

    [Fact]
    public async Task A_card_session_that_ran_offline_is_billed_with_its_own_times()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(factor: 1);
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, "ocpp1.6");
        Told told = new(TestCards.Card, 0, QuirkCharger.At(TimeSpan.FromMinutes(50)));
        await charger.StartAsync(told);
        await charger.StopAsync(told, 9_000, QuirkCharger.At(TimeSpan.FromMinutes(20)));

        CpoSession session = Assert.Single(await world.AdHocAsync(1));
        Assert.Equal((CpoState.Recorded, 9_000, 1_800), Summary(session));
        Assert.InRange(
            session.Report.Readings[^1].At.Since(session.Report.StartedAt).TotalMinutes, 29, 32);
    }

    [Fact]
    public async Task A_start_at_a_connector_without_an_EVSE_is_rejected_and_listed()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(isFree: true);
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, "ocpp1.6");
        Told running = Told.Now(Unknown);
        await charger.StartAsync(running);
        JsonObject answer = await charger.Line.CallAsync("StartTransaction", $$"""
            {"connectorId":2,"idTag":"OTHER","meterStart":0,"timestamp":"{{QuirkCharger.Now}}"}
            """);
        Assert.Equal("Invalid", (string?)answer["idTagInfo"]!["status"]);
        await world.WarnedAsync("connector 2, which has no EVSE");
        Told other = new("OTHER", 0, "") { Id = answer["transactionId"]!.ToJsonString() };
        await charger.StopAsync(other, 900);
        await charger.StopAsync(running, 200);

        CpoSession[] sessions = await world.AdHocAsync(2);
        Assert.Equal(200, Assert.Single(sessions, each => each.Review is null).Last.EnergyWh);
        CpoSession listed = Assert.Single(sessions, each => each.Review is not null);
        Assert.Equal((0, 900), (listed.Last.EnergyWh, listed.Report.Doubt?.ClaimedWh));
        Assert.Contains("connector 2", listed.Review, StringComparison.Ordinal);
    }

    private static (CpoState, long, long?) Summary(CpoSession session) =>
        (session.State, session.Report.Readings[^1].EnergyWh, session.Cost?.Amount);

    /// <summary>Presents a tag that must be accepted, and returns its group.</summary>
    private static async Task<string?> AcceptedAsync(SpokenCharger charger, string tag)
    {
        (string status, string? group) = await charger.AuthorizeAsync(tag);
        Assert.Equal("Accepted", status);
        return group;
    }
}
