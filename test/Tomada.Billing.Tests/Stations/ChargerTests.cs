using System.Text.Json.Nodes;
using Tomada.Billing.Tests.Driving;
using Tomada.Billing.Tests.Truth;
using Tomada.Billing.Tests.World;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Roaming;
using Tomada.Ocpp;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Stations;

/// <summary>Rules of the OCPP gateway that depend on when a message arrives.</summary>
public sealed class ChargerTests
{
    public static MatrixTheoryData<string, string> VersionsAndResponses =>
        new(["ocpp1.6", "ocpp2.0.1"], ["Accepted", "Rejected"]);

    [Theory]
    [InlineData("ocpp1.6")]
    [InlineData("ocpp2.0.1")]
    public async Task A_live_start_of_a_slow_clock_gets_the_gateways_time(string version)
    {
        await using ChargerWorld world = new(version);
        await world.OpenAsync();
        world.Messages.ClockError = TimeSpan.FromMinutes(-10);
        await world.CallAsync(world.Messages.Status(1, "Available"));
        await world.StartAsync();

        // The clock is set right before the stop.
        (world.Messages.ClockError, world.Transaction.Car.Wh) = (TimeSpan.Zero, 50);
        await world.SendAsync(world.Messages.Stop(world.Transaction));

        CpoSession session = await world.WaitForEndAsync();
        Assert.InRange(session.Last.At.Since(session.Report.StartedAt).TotalMinutes, 0, 1);
    }

    [Fact]
    public async Task Time_under_a_power_limit_of_zero_is_unbilled_without_a_status()
    {
        await using ChargerWorld world = new("ocpp1.6");
        Directory.CreateDirectory(world.Folder);
        await File.WriteAllTextAsync(
            Path.Combine(world.Folder, PowerState.FileName), """{"heldW":0}""",
            TestContext.Current.CancellationToken);
        await world.OpenAsync();
        await world.StartAsync();
        world.Transaction.Car.Wh = 5;
        await world.SendAsync(world.Messages.Stop(world.Transaction));

        Assert.Equal(TimeUse.Unbilled, (await world.WaitForEndAsync()).Last.Time);
    }

    [Theory]
    [InlineData("Available", true)]
    [InlineData("Preparing", true)]
    [InlineData("Faulted", false)]
    [InlineData("Unavailable", false)]
    public async Task At_a_faulted_station_the_connector_decides_about_a_card(
        string connector, bool charges)
    {
        await using ChargerWorld world = await OpenFaultedAsync(connector);

        JsonNode? tapped =
            await world.CallAsync(world.Messages.Authorize(world.Transaction.Car.Card));
        Assert.Equal(
            charges ? ("Accepted", "Accepted") : ("Blocked", "Invalid"),
            ((string?)PostMessages.InfoOf(tapped)!["status"], await world.StartAsync()));
        await world.PassAsync(TimeSpan.FromSeconds(30));
        Assert.Equal(
            !charges, world.Received.Exists(each => each.Action == "RemoteStopTransaction"));
    }

    [Fact]
    public async Task A_session_at_a_faulted_station_is_billed()
    {
        await using ChargerWorld world = await OpenFaultedAsync("Preparing");
        Assert.Equal("Accepted", await world.StartAsync());
        await world.PassAsync(TimeSpan.FromMinutes(1));
        world.Transaction.Car.Wh = 300;
        await world.SendAsync(world.Messages.Stop(world.Transaction));
        await world.PassAsync(TimeSpan.FromSeconds(30));

        Bill bill = Assert.Single(world.Network.ReadBills(_ => null));
        Assert.Equal((300, null), (bill.Wh, bill.Review));
        Assert.True(bill.Cents > 0);
    }

    [Theory]
    [InlineData("Available", true)]
    [InlineData("Faulted", false)]
    public async Task At_a_faulted_station_the_connector_decides_about_a_remote_start(
        string connector, bool starts)
    {
        await using ChargerWorld world = await OpenFaultedAsync(connector);

        (OrderResult result, _) = await world.Network.Time.RunAsync(
            world.Network.HomeOf(1).Emsp.StartAsync(
                new("1", "1", SimulatedNetwork.EvseOf(1), null, null, false), null,
                TestContext.Current.CancellationToken));

        Assert.Equal(starts ? ReplyCode.Ok : ReplyCode.Unavailable, result.Code);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Signed_values_arrive_unchanged_after_a_restart(bool isAfterStop)
    {
        using SigningMeter meter = new();
        string[] signed = [.. meter.Session(100).Select(each => each.Data)];
        await using ChargerWorld world = new("ocpp1.6");
        await world.OpenAsync();
        await world.StartAsync();
        await world.SendAsync(Reading(signed[0]));

        await world.RestartGatewayAsync();
        world.Transaction.Car.Wh = 100;
        PostCall stop = world.Messages.Stop(world.Transaction);
        PostCall last = Reading(signed[1]);
        stop.Payload["transactionData"] =
            isAfterStop ? new JsonArray() : last.Payload["meterValue"]!.DeepClone();
        await world.SendAsync(stop);
        if (isAfterStop)
        {
            await world.SendAsync(last);
        }

        ReportRequest report = (await world.WaitForEndAsync()).Report;
        Assert.Equal(signed, report.SignedValues?.Select(each => each.Data));

        PostCall Reading(string data)
        {
            PostCall call = world.Messages.Reading(world.Transaction, 0);
            call.Payload["meterValue"]![0]!["sampledValue"] =
                new JsonArray(new JsonObject { ["format"] = "SignedData", ["value"] = data });
            return call;
        }
    }

    [Theory]
    [MemberData(nameof(VersionsAndResponses))]
    public async Task From_the_lead_time_on_another_card_is_rejected_and_gets_no_power(
        string version, string response)
    {
        await using ChargerWorld world = new(version) { ReserveStatus = response };
        await world.OpenAsync();
        (LocalLedger ledger, EvseId evse) = (world.Network.Ledger, SimulatedNetwork.EvseOf(1));
        (_, Timestamp from) = ledger.Reserve(SimulatedNetwork.EmspId, evse, new byte[32]);
        Timestamp lead = new(from.UnixMs - ledger.State.Rules.LeadMs);
        await world.PassAsync(lead.Since(ledger.Now()) - TimeSpan.FromMinutes(1));
        Assert.DoesNotContain(world.Received, each => each.Action == "ReserveNow");

        await world.PassAsync(TimeSpan.FromSeconds(70));
        JsonNode reserve = world.Received.First(each => each.Action == "ReserveNow").Payload;
        Assert.Equal(1, (int?)(reserve["evseId"] ?? reserve["connectorId"]));
        var stations = await world.Network.CpoNode.Services.Devices!
            .StationsAsync(TestContext.Current.CancellationToken);
        Assert.Equal(EvseStatus.Reserved, stations.Single().Evses.Single().Shown.Status);
        for (int i = 0; i < 10; i++)
        {
            JsonNode? result = await world.CallAsync(world.Messages.Authorize($"CARD-{i}"));
            Assert.Equal("Invalid", (string?)PostMessages.InfoOf(result)!["status"]);
        }

        Assert.Equal("Invalid", await world.StartAsync("CARD"));
        await world.Network.Time.RunUntilAsync(() => world.Received.Exists(each =>
            each.Action is "RemoteStopTransaction" or "RequestStopTransaction"
            && JsonNode.DeepEquals(each.Payload["transactionId"], world.Transaction.Id)));
    }

    /// <summary>Also asserts that the fault is published, so that nobody can reserve.</summary>
    private static async Task<ChargerWorld> OpenFaultedAsync(string connector)
    {
        ChargerWorld world = new("ocpp1.6");
        await world.OpenAsync();
        await world.CallAsync(world.Messages.Status(0, "Faulted"));
        await world.CallAsync(world.Messages.Status(1, connector));
        await world.PassAsync(TimeSpan.FromMinutes(1));
        Assert.Equal(
            Availability.OutOfOrder,
            world.Network.Ledger.State.Evses[SimulatedNetwork.EvseOf(1)].Availability);
        return world;
    }
}
