using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Node.Chargers;
using static Tomada.Ocpp.Tests.Operating;

namespace Tomada.Ocpp.Tests;

/// <summary>Operators' requests, in both versions of OCPP.</summary>
public class ManagementTests
{
    private const string Cp = GatewayWorld.Charger;
    private const string Url = "https://files.example/a";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("ocpp1.6", "HeartbeatInterval")]
    [InlineData("ocpp2.0.1", "Connector@1/2.Size:Max")]
    public async Task Settings_are_read_and_changed(string version, string key)
    {
        const string Variable = """
            "component":{"name":"Connector","evse":{"id":1,"connectorId":2}},
            "variable":{"name":"Size","instance":"Max"}
            """;
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using SpokenCharger charger =
            await SpokenCharger.ConnectAsync(world, version, (action, _) => action switch
            {
                "GetConfiguration" =>
                    Json($$"""{"configurationKey":[{"key":"{{key}}","value":"7"}]}"""),
                "GetVariables" => Json($$"""
                    {"getVariableResult":[{ {{Variable}},
                     "attributeStatus":"Accepted","attributeValue":"7"}]}
                    """),
                _ => Status(action == "GetBaseReport" ? "Accepted" : "RebootRequired"),
            });
        await charger.ShowAsync("Available");
        ChargerControl control = new(world.Folder);
        ChargerSettingAnswer read =
            Assert.Single((await control.ReadAsync(new(Cp, [key]), Ct)).Settings);
        Assert.Equal((key, "7", null), (read.Key, read.Value, read.Error));

        Task<ChargerConfigurationAnswer> all = control.ReadAsync(new(Cp), Ct);
        if (version == "ocpp2.0.1")
        {
            JsonNode id = (await charger.Line.CalledAsync("GetBaseReport"))["requestId"]!;
            await charger.Line.CallAsync("NotifyReport", $$"""{"requestId":{{id}},"tbc":true}""");
            await charger.Line.CallAsync("NotifyReport", $$"""
                {"requestId":{{id}},"reportData":[{ {{Variable}},
                 "variableAttribute":[{"value":"7"},{"type":"MaxSet","value":"9"}]}]}
                """);
        }

        read = Assert.Single((await all).Settings);
        Assert.Equal((key, "7"), (read.Key, read.Value));
        Assert.Equal("RebootRequired", (await control.ChangeAsync(new(Cp, key, "8"), Ct)).Result);
        Assert.Contains(key, ChargerSeen.Read(world.ChargerFolder)!.RebootFor!);
        Assert.False((await control.ChangeAsync(new(Cp, new string('k', 51), "8"), Ct)).Accepted);
        await ForeignChargerTests.FitsAsync(world.Heard.All, version);
    }

    [Theory]
    [InlineData("ocpp1.6", "DiagnosticsStatusNotification", """{"fileName":"a.log"}""")]
    [InlineData(
        "ocpp2.0.1", "LogStatusNotification", """{"status":"Accepted","filename":"a.log"}""")]
    public async Task Firmware_and_diagnostics_show_their_result(
        string version, string notification, string response)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using SpokenCharger charger =
            await SpokenCharger.ConnectAsync(world, version, (_, _) => Json(response));
        await charger.BootAsync();
        ChargerControl control = new(world.Folder);
        Assert.True((await control.UpdateFirmwareAsync(new(Cp, Url), Ct)).Accepted);
        await charger.Line.CallAsync(
            "FirmwareStatusNotification", """{"status":"DownloadFailed"}""");
        await charger.Line.CallAsync(
            "FirmwareStatusNotification", """{"status":"Installed","requestId":-1}""");
        DateTimeOffset now = world.Wall.GetUtcNow();
        Assert.True(
            (await control.GetDiagnosticsAsync(new(Cp, Url, now.AddDays(-1), now), Ct)).Accepted);
        await charger.Line.CallAsync(notification, """{"status":"Uploaded"}""");

        ChargerAnswer listed = ChargerList.Read(world.Folder)[0];
        Assert.Equal(
            ("DownloadFailed", false),
            (listed.FirmwareUpdate!.Status, listed.FirmwareUpdate.HasSucceeded));
        Assert.Equal(
            ("a.log", true), (listed.Diagnostics!.FileName, listed.Diagnostics.HasSucceeded));
        await Assert.ThrowsAsync<UserException>(
            () => control.UpdateFirmwareAsync(new(Cp, "/firmware.bin"), Ct));
        await ForeignChargerTests.FitsAsync(world.Heard.All, version);
    }

    [Fact]
    public async Task The_list_shows_that_the_gateway_is_down()
    {
        const string Down = "The gateway is not running";
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        string[] list = ["ocpp", "list", "--data", world.Folder];
        Assert.DoesNotContain(
            Down, (await InProcessCommand.RunAsync(list, Ct)).Output, StringComparison.Ordinal);

        await world.HandOverAsync();

        Assert.Contains(
            Down, (await InProcessCommand.RunAsync(list, Ct)).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Any_request_reaches_many_stations_and_each_has_its_own_result()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(2);
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(
            world, "ocpp1.6", (_, _) => Json("""{"listVersion":7}"""));
        await charger.BootAsync();

        ChargerResponseAnswer[] answers = await new ChargerControl(world.Folder)
            .SendAsync(new("GetLocalListVersion", All: true), Ct);

        Assert.Equal(
            ["""CP-1 True {"listVersion":7}""", "CP-2 False "],
            answers.Select(each => $"{each.Charger} {each.Accepted} {each.Response}"));
    }

    [Fact]
    public async Task The_node_and_an_operator_do_not_undo_each_others_availability()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, "ocpp1.6");
        await charger.ShowAsync("Available");
        await world.ShownAsync(DeviceApi.EvseStatus.Available);
        ChargerControl control = new(world.Folder);
        Assert.True((await control.SetAvailabilityAsync(new(Cp, false), Ct)).Accepted);
        Assert.Equal("Inoperative", await NextAsync());

        world.SwitchOff();
        Assert.Equal("Inoperative", await NextAsync());
        await Eventually.UntilAsync(() => KeptAvailability.Read(world.ChargerFolder).Unsent is []);
        ChargerResultAnswer refused = await control.SetAvailabilityAsync(new(Cp, true), Ct);
        Assert.Contains("inoperative on the ledger", refused.Result, StringComparison.Ordinal);

        world.Ledger.Submit(new SetEvseAvailability(
            GatewayWorld.Evse, Availability.Available,
            world.Ledger.Now().Plus(TimeSpan.FromDays(9))));
        await world.Heard.StationAsync<StationEvent.Switched>(each => each.IsOperative);
        Assert.Equal("Inoperative", await NextAsync());
        Assert.True((await control.SetAvailabilityAsync(new(Cp, true, 1), Ct)).Accepted);
        Assert.Equal("Operative", await NextAsync());

        async Task<string> NextAsync() =>
            $"{(await charger.Line.CalledAsync("ChangeAvailability"))["type"]}";
    }

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task An_operator_starts_and_stops_a_free_session(string version)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, version);
        await charger.ShowAsync("Available");
        await world.ShownAsync(DeviceApi.EvseStatus.Available);
        ChargerControl control = new(world.Folder);
        await Assert.ThrowsAsync<UserException>(() => control.StartAsync(new(Cp), Ct));
        Assert.False((await control.StartAsync(new(Cp, 2, Free: true), Ct)).Accepted);
        Assert.False((await control.StopAsync(new(Cp), Ct)).Accepted);

        Task<ChargerResultAnswer> started = control.StartAsync(new(Cp, Free: true), Ct);
        Told told = Told.Now(await charger.ToldToStartAsync());
        Assert.Equal("Accepted", await charger.StartAsync(told));
        Assert.True((await started).Accepted);
        Assert.False((await control.UpdateFirmwareAsync(new(Cp, Url), Ct)).Accepted);
        Assert.True((await control.StopAsync(new(Cp), Ct)).Accepted);
        Assert.Equal(told.Id, await charger.ToldToStopAsync());
    }

    [Fact]
    public async Task A_request_whose_sender_was_killed_long_ago_is_not_executed()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, "ocpp1.6");
        await charger.BootAsync();
        string draft = Path.Combine(world.Folder, "draft");
        await File.WriteAllTextAsync(draft, """{"kind":1}""", Ct);
        File.SetLastWriteTimeUtc(draft, world.Wall.GetUtcNow().AddHours(-1).UtcDateTime);
        string orders =
            Directory.CreateDirectory(Path.Combine(world.GatewayFolder, "orders")).FullName;
        File.Move(draft, Path.Combine(orders, "1.cp-1.order"));
        Assert.True((await world.OrderAsync(new(OperatorOrderKind.Unlock, 1))).IsDone);
        Assert.Empty(Directory.GetFiles(orders));
        Assert.DoesNotContain(
            world.Heard.All.OfType<ChargerEvent.Wire>(),
            each => each.Message.Contains("Reset", StringComparison.Ordinal));
    }
}
