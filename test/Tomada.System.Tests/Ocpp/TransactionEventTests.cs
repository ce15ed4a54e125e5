using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Ocpp.Tests;

/// <summary>The rules of TransactionEvent in OCPP 2.0.1, and its other requests.</summary>
public class TransactionEventTests
{
    private const string Version = "ocpp2.0.1";

    private static readonly EvseId s_second = EvseId.Parse("br-aaa/dc-1-2");

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_EVSE_and_the_token_come_in_any_order_and_survive_a_restart(
        bool isCableFirst)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(evses: 2);
        BookedLeg leg;
        await using (TestCharger before = await ConnectAsync(world))
        {
            leg = await world.BookAsync(s_second);
            await world.UntilAsync(leg.Window.From);
            await SendAsync(before, Step(isCableFirst, 0, "Started"));
        }

        await world.RestartGatewayAsync();
        await using TestCharger line = await ConnectAsync(world);
        await SendAsync(line, Step(!isCableFirst, 1, "Updated"));
        JsonObject answer = await SendAsync(line, new(2, "Ended") { Wh = 7_350, Token = leg.Code });

        Assert.Equal("Accepted", (string?)answer["idTokenInfo"]!["status"]);
        Assert.Equal(350, (await world.CdrAsync(leg.Leg)).EnergyWh);

        Event Step(bool isCable, int seqNo, string type) => isCable
            ? new(seqNo, type) { Evse = 2, Wh = 7_000, State = "EVConnected" }
            : new(seqNo, type) { Token = leg.Code };
    }

    [Fact]
    public async Task Parking_begins_at_a_stop_that_has_no_reading()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(isFree: true);
        await using TestCharger line = await ConnectAsync(world);
        await SendAsync(line, new(0, "Started") { Evse = 1, Wh = 0, Token = "ANY" });
        await SendAsync(line, new(1, "Updated") { Trigger = "StopAuthorized" });
        Primitives.Timestamp parked = world.Ledger.Now().Plus(TimeSpan.FromMinutes(5));
        await world.UntilAsync(parked.Plus(TimeSpan.FromMinutes(5)));
        await SendAsync(line, new(2, "Ended") { Wh = 370, State = "Idle" });

        DeviceApi.ReportRequest report = Assert.Single(await world.AdHocAsync(1)).Report;
        Assert.Equal([370, 370], report.Readings[^2..].Select(each => each.EnergyWh));
        Assert.True(report.Readings[^2].At < parked && parked < report.Readings[^1].At);
    }

    [Fact]
    public async Task Repeated_missing_and_overtaken_events_count_once()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(isFree: true);
        await using TestCharger line = await ConnectAsync(world);
        Event started = new(0, "Started") { Evse = 1, Wh = 100, Token = "ANY" };
        Event first = new(1, "Updated") { Wh = 200 };
        Event third = new(3, "Updated") { Wh = 400 };
        Event ended = new(4, "Ended") { Wh = 500 };
        foreach (Event each in (Event[])[started, started, third, first, ended, started, ended])
        {
            await SendAsync(line, each);
        }

        await world.WarnedAsync("lacks the events between seqNo 0 and 3");

        // After a reset, the charging station uses the same ID for another transaction.
        await SendAsync(line, new(0, "Started") { Evse = 1, Wh = 500, Token = "ANY" });
        await SendAsync(line, new(1, "Ended") { Wh = 570 });
        Assert.Equal([70, 400], (await world.AdHocAsync(2)).Select(EnergyOf).Order());
    }

    [Fact]
    public async Task An_ID_that_is_a_number_does_not_mean_the_gateways_number()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(isFree: true);
        await using TestCharger line = await ConnectAsync(world);
        await SendAsync(line, new(0, "Started") { Evse = 1, Wh = 100, Token = "ANY" });
        await SendAsync(line, new(7, "Ended") { Name = "1", Wh = 900 });
        await SendAsync(line, new(1, "Ended") { Wh = 250 });
        Assert.Equal(150, EnergyOf(Assert.Single(await world.AdHocAsync(1))));
    }

    [Fact]
    public async Task Energy_without_a_token_is_listed_for_staff()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using TestCharger line = await ConnectAsync(world);
        await SendAsync(line, new(0, "Started") { Evse = 1, Wh = 100, State = "EVConnected" });
        await SendAsync(line, new(1, "Ended") { Wh = 600 });
        CpoSession session = Assert.Single(await world.AdHocAsync(1));
        Assert.Equal(500, EnergyOf(session));
        Assert.NotNull(session.Review);
    }

    [Fact]
    public async Task A_second_authorization_in_one_transaction_is_another_session()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(isFree: true);
        await using TestCharger line = await ConnectAsync(world);
        await SendAsync(line, new(0, "Started") { Evse = 1, Wh = 100, Token = "ONE" });
        await SendAsync(
            line,
            new(1, "Updated") { Wh = 300, Trigger = "StopAuthorized", State = "EVConnected" });
        await SendAsync(
            line, new(2, "Updated") { Token = "TWO", Trigger = "Authorized", State = "Charging" });
        await SendAsync(line, new(3, "Ended") { Wh = 800 });
        Assert.Equal([200, 500], (await world.AdHocAsync(2)).Select(EnergyOf).Order());
    }

    [Fact]
    public async Task A_stopped_car_parks_until_the_transaction_ends()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using TestCharger line = await ConnectAsync(world);
        BookedLeg leg = await world.BookAsync(energyWh: 1_000);
        await world.UntilAsync(leg.Window.From);
        await SendAsync(line, new(0, "Started") { Evse = 1, Wh = 0, Token = leg.Code });
        await SendAsync(line, new(1, "Updated") { Wh = 1_100 });
        await line.CalledAsync("RequestStopTransaction");
        await SendAsync(
            line, new(2, "Updated") { Wh = 1_200, Trigger = "RemoteStop", State = "EVConnected" });
        Timestamp later = world.Ledger.Now().Plus(TimeSpan.FromMinutes(5));
        await world.UntilAsync(later.Plus(TimeSpan.FromMinutes(1)));
        await SendAsync(line, new(3, "Ended") { Wh = 1_200 });

        Cdr cdr = await world.CdrAsync(leg.Leg);
        Assert.Equal(1_200, cdr.EnergyWh);
        Assert.True(cdr.Period.Until >= later);
    }

    [Fact]
    public async Task Every_request_gets_a_valid_response_and_a_malformed_one_is_logged()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using TestCharger line = await ConnectAsync(world);
        foreach (string action in (string[])[
            "Authorize", "BootNotification", "ClearedChargingLimit", "DataTransfer",
            "FirmwareStatusNotification", "Get15118EVCertificate", "GetCertificateStatus",
            "Heartbeat", "LogStatusNotification", "MeterValues", "NotifyChargingLimit",
            "NotifyCustomerInformation", "NotifyDisplayMessages", "NotifyEVChargingNeeds",
            "NotifyEVChargingSchedule", "NotifyEvent", "NotifyMonitoringReport", "NotifyReport",
            "PublishFirmwareStatusNotification", "ReportChargingProfiles",
            "ReservationStatusUpdate", "SecurityEventNotification", "SignCertificate",
            "StatusNotification", "TransactionEvent"])
        {
            await line.CallAsync(action, "{}");
        }

        await world.WarnedAsync("TransactionEvent has no valid eventType, timestamp, seqNo");
        await ForeignChargerTests.FitsAsync(world.Heard.All, Version);
    }

    private static long EnergyOf(CpoSession session) => session.Report.Readings[^1].EnergyWh;

    private static async Task<TestCharger> ConnectAsync(GatewayWorld world)
    {
        TestCharger line =
            await TestCharger.ConnectAsync(world.AddressOf(GatewayWorld.Charger), Version);
        await line.CallAsync("Heartbeat", "{}");
        await world.ShownAsync(all => all.GetValueOrDefault(GatewayWorld.Evse)
            is DeviceApi.EvseStatus.Available or DeviceApi.EvseStatus.Reserved);
        return line;
    }

    private static Task<JsonObject> SendAsync(TestCharger line, Event next)
    {
        string[] optional =
        [
            next.Evse is null ? "" : $$""","evse":{"id":{{next.Evse}},"connectorId":1}""",
            next.Token is null ? "" : $$"""
                ,"idToken":{"idToken":"{{next.Token}}","type":"Local"}
                """,
            next.Wh is null ? "" : $$"""
                ,"meterValue":[{"timestamp":"{{next.At}}","sampledValue":[{"value":{{next.Wh}}}]}]
                """,
        ];
        string state = next.State is null ? "" : $",\"chargingState\":\"{next.State}\"";
        return line.CallAsync("TransactionEvent", $$"""
            {"eventType":"{{next.Type}}","seqNo":{{next.SeqNo}},"timestamp":"{{next.At}}",
             "triggerReason":"{{next.Trigger}}",
             "transactionInfo":{"transactionId":"{{next.Name}}"{{state}} }
             {{string.Concat(optional)}} }
            """);
    }

    private sealed record Event(int SeqNo, string Type)
    {
        public string Name { get; init; } = "tx";

        public string At { get; } = QuirkCharger.Now;

        public string Trigger { get; init; } = "Trigger";

        public string? State { get; init; }

        public int? Evse { get; init; }

        public string? Token { get; init; }

        public long? Wh { get; init; }
    }
}
