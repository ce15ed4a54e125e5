using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;

namespace Tomada.Ocpp.Tests;

/// <summary>The times that the gateway reports to the node.</summary>
public class BilledTimeTests
{
    private const string Older = "ocpp1.6";

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task A_session_of_1970_keeps_its_length_and_names_the_doubt(string version)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(isFree: true, factor: 1);
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, version);
        using IDisposable pause = world.Wall.Pause();
        Told told = new("ANYBODY", 0, "1970-01-01T00:05:00Z");
        await charger.StartAsync(told);
        await charger.MeterAsync(told, 6_000, "1970-01-01T00:35:00Z");
        await charger.StopAsync(told, 11_000, "1970-01-01T01:05:00Z");

        CpoSession session = Assert.Single(await world.AdHocAsync(1));
        Assert.Equal((60, 11_000), (MinutesOf(session), session.Last.EnergyWh));
        Assert.Null(session.Report.Doubt);
        Assert.NotNull(session.Report.TimeDoubt);
    }

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task The_energy_of_a_stop_with_the_time_of_its_start_is_in_doubt(string version)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(isFree: true, factor: 1);
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, version);
        string frozen = QuirkCharger.At(TimeSpan.FromHours(2));
        Told told = new("ANYBODY", 100_000, frozen);
        await charger.StartAsync(told);
        await charger.StopAsync(told, 111_000, frozen);

        Assert.NotNull(Assert.Single(await world.AdHocAsync(1)).Report.Doubt);
    }

    [Fact]
    public async Task A_transaction_of_1970_that_is_sent_again_after_a_tap_counts_once()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(isFree: true, factor: 1);
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, Older);
        Told told = new("ANYBODY", 500_000, "1970-01-01T00:05:00Z");
        await charger.StartAsync(told);
        string first = told.Id;
        await charger.StopAsync(told, 511_000, "1970-01-01T01:05:00Z");
        await world.AdHocAsync(1);

        Assert.Equal("Accepted", (await charger.AuthorizeAsync("ANYBODY")).Status);
        await charger.StartAsync(told);

        Assert.Equal(first, told.Id);
    }

    [Theory]
    [InlineData(506_000, true)]
    [InlineData(900_000, false)]
    [InlineData(6_000, false)]
    public async Task A_register_in_the_body_counts_if_it_continues_the_start(long wh, bool counts)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(isFree: true, factor: 1);
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, Older);
        DateTimeOffset start = world.Wall.GetUtcNow().AddMinutes(-50);
        Told told = new("ANYBODY", 500_000, QuirkCharger.Format(start));
        await charger.StartAsync(told);
        await charger.Line.CallAsync("MeterValues", $$"""
            {"connectorId":1,"transactionId":{{told.Id}},"meterValue":[{
              "timestamp":"{{QuirkCharger.Format(start.AddMinutes(20))}}",
              "sampledValue":[{"value":"{{wh}}","location":"Body"}]}]}
            """);
        await charger.StopAsync(told, 511_000, QuirkCharger.Format(start.AddMinutes(40)));

        CpoSession session = Assert.Single(await world.AdHocAsync(1));
        Assert.Equal((11_000, null), (session.Last.EnergyWh, session.Report.Doubt));
        Assert.Equal(counts, session.Report.Readings.Any(each => each.EnergyWh == 6_000));
    }

    [Theory]
    [InlineData("ocpp1.6", "SuspendedEVSE", TimeUse.Unbilled)]
    [InlineData("ocpp1.6", "SuspendedEV", TimeUse.Parking)]
    [InlineData("ocpp2.0.1", "SuspendedEVSE", TimeUse.Unbilled)]
    [InlineData("ocpp2.0.1", "SuspendedEV", TimeUse.Parking)]
    public async Task A_pause_is_reported_by_its_cause(string version, string state, TimeUse time)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(isFree: true, factor: 1);
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, version);
        DateTimeOffset start = world.Wall.GetUtcNow().AddHours(-1);
        Told told = new("ANYBODY", 0, At(0));
        await charger.StartAsync(told);
        await ShowAsync(state, 2);
        await ShowAsync("Charging", 22);
        await charger.StopAsync(told, 2_000, At(24));

        ReportRequest report = Assert.Single(await world.AdHocAsync(1)).Report;
        Assert.Equal(
            [(2, 1_000, null), (22, 1_000, time), (24, 2_000, null)],
            report.Readings.Select(each => (
                Math.Round(each.At.Since(report.StartedAt).TotalMinutes), each.EnergyWh,
                each.Time)));

        string At(int minute) => QuirkCharger.Format(start.AddMinutes(minute));

        Task ShowAsync(string shown, int minute) => charger is NewerCharger newer
            ? newer.EventAsync(
                told, "Updated", 1_000, At(minute), more: new() { ["chargingState"] = shown })
            : charger.ShowAsync(shown, At(minute));
    }

    [Fact]
    public async Task A_power_cut_is_unbilled()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(isFree: true, factor: 1);
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, "ocpp2.0.1");
        Told told = new("ANYBODY", 0, QuirkCharger.At(TimeSpan.FromMinutes(30)));
        await charger.StartAsync(told);
        await charger.MeterAsync(told, 500, QuirkCharger.At(TimeSpan.FromMinutes(29)));
        await charger.BootAsync();
        await charger.StopAsync(told, 500);

        Assert.Equal(
            [null, TimeUse.Unbilled],
            Assert.Single(await world.AdHocAsync(1)).Report.Readings.Select(each => each.Time));
    }

    [Fact]
    public async Task The_ledger_gets_the_unbilled_time_of_a_reserved_session()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, Older);
        BookedLeg leg = await world.BookAsync();
        await world.UntilAsync(leg.Window.From);
        Told told = Told.Now(leg.Code);
        await charger.StartAsync(told);
        await charger.ShowAsync("SuspendedEVSE");
        await world.UntilAsync(world.Ledger.Now().Plus(TimeSpan.FromMinutes(7)));
        await charger.StopAsync(told, 500);

        Cdr cdr = await world.CdrAsync(leg.Leg);
        Assert.True(world.Ledger.State.Sessions[cdr.Session].UnbilledMs > 6 * 60_000);
    }

    [Theory]
    [InlineData(1_000, 500_000, false)]
    [InlineData(1_000, 1_100, true)]
    public async Task Stops_without_an_ID_are_matched_by_meter_or_card(
        int firstWh, int secondWh, bool hasCards)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(evses: 2, factor: 1);
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, Older);
        (int Connector, string Card, int Wh)[] cars =
            [(1, TestCards.Card, firstWh), (2, TestCards.OtherCard, secondWh)];
        foreach ((int connector, string card, int wh) in cars)
        {
            await CallAsync("StartTransaction", hours: 2, new()
            {
                ["connectorId"] = connector,
                ["idTag"] = card,
                ["meterStart"] = wh,
            });
        }

        foreach ((int connector, string card, int wh) in cars)
        {
            await CallAsync("StopTransaction", hours: 1, new()
            {
                ["transactionId"] = -1,
                ["idTag"] = hasCards ? card : null,
                ["meterStop"] = wh + (connector * 4_000),
            });
        }

        Assert.Equal(
            [4_000, 8_000], (await world.AdHocAsync(2)).Select(each => each.Last.EnergyWh).Order());

        Task CallAsync(string action, int hours, JsonObject payload)
        {
            payload["timestamp"] = QuirkCharger.At(TimeSpan.FromHours(hours));
            return charger.Line.CallAsync(action, payload.ToJsonString());
        }
    }

    [Fact]
    public async Task Parking_is_shown_as_it_grows_until_staff_stop_the_session()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, Older);
        Told told = Told.Now(TestCards.Card);
        await charger.StartAsync(told);
        await charger.ShowAsync("Finishing");
        await charger.StopAsync(told, 200);
        await world.UntilAsync(world.Ledger.Now().Plus(TimeSpan.FromMinutes(1)));
        await charger.ShowAsync("Finishing");

        CpoSession parked = await world.SessionAsync(each => each.Last.Time == TimeUse.Parking);
        await world.Cpo.Review.StopAsync(parked.Id, null);
        Assert.Equal(parked.Last, Assert.Single(await world.AdHocAsync(1)).Last);
    }

    private static int MinutesOf(CpoSession session) =>
        (int)Math.Round(session.Last.At.Since(session.Report.StartedAt).TotalMinutes);
}
