using System.Collections.Concurrent;
using Tomada.Api.Control;
using Tomada.DeviceApi;
using static Tomada.Ocpp.Tests.Operating;

namespace Tomada.Ocpp.Tests;

/// <summary>A station's status and settings converge after it boots.</summary>
public class SetupTests
{
    private const string Energy = "Energy.Active.Import.Register";

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task The_status_is_requested_after_the_boot_until_it_is_usable(string version)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(patience: Quick);
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, version);
        await charger.BootAsync();
        await charger.Line.CalledAsync("TriggerMessage");
        await charger.ShowAsync("Unavailable");
        await world.ShownAsync(EvseStatus.Inoperative);
        await charger.Line.CalledAsync("TriggerMessage");
        await charger.Line.CalledAsync("TriggerMessage");
        await charger.ShowAsync("Available");
        await world.ShownAsync(EvseStatus.Available);
        Assert.StartsWith(
            "[3,",
            world.Heard.All.OfType<ChargerEvent.Wire>().First(each => !each.IsFromCharger).Message,
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ocpp1.6", "MeterValuesSampledData", "StopTxnSampledData")]
    [InlineData("ocpp2.0.1", "TxUpdatedMeasurands", "TxStartedMeasurands", "TxEndedMeasurands")]
    public async Task A_station_of_an_earlier_version_gets_the_measurands_that_it_has(
        string version, params string[] keys)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(patience: Quick);
        await File.WriteAllTextAsync(
            Path.Combine(world.ChargerFolder, ChargerSeen.FileName),
            $$"""
            {"model":"V M","firmware":"","version":"{{version}}","cannot":[],
             "heardAt":"2026-01-01T00:00:00Z","setUpFor":"{{version}} V M "}
            """,
            TestContext.Current.CancellationToken);
        await world.RestartGatewayAsync();
        ConcurrentQueue<string> accepted = [];
        await using SpokenCharger charger =
            await SpokenCharger.ConnectAsync(world, version, (_, payload) =>
            {
                string text = payload.ToJsonString();
                if (text.Contains("Power.Active", StringComparison.Ordinal))
                {
                    return Status("Rejected");
                }

                accepted.Enqueue(text);
                return Status("Accepted");
            });
        await charger.BootAsync();
        await charger.ShowAsync("Available");
        ChargerSeen? seen = await Eventually.UntilAsync(
            () => ChargerSeen.Read(world.ChargerFolder),
            each => each?.SetUpFor != $"{version} V M ");
        Assert.Empty(seen!.Cannot);
        Assert.All(keys, key => Assert.Single(
            accepted.ToArray(),
            each => each.Contains(key, StringComparison.Ordinal)
                && each.Contains($"\"{Energy}\"", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("ocpp1.6", "AllowOfflineTxForUnknownId", "Accepted", false)]
    [InlineData("ocpp1.6", "AllowOfflineTxForUnknownId", "NotSupported", false)]
    [InlineData("ocpp1.6", "AllowOfflineTxForUnknownId", "Rejected", true)]
    [InlineData("ocpp2.0.1", "OfflineTxForUnknownIdEnabled", "Accepted", false)]
    public async Task Offline_starts_for_unknown_cards_are_switched_off(
        string version, string key, string status, bool isNoted)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(patience: Quick);
        ConcurrentQueue<string> sent = [];
        await using SpokenCharger charger =
            await SpokenCharger.ConnectAsync(world, version, (_, payload) =>
            {
                string text = payload.ToJsonString();
                if (!text.Contains($"\"{key}\"", StringComparison.Ordinal))
                {
                    return Status("Accepted");
                }

                sent.Enqueue(text);
                return Status(status);
            });
        await charger.BootAsync();
        await charger.ShowAsync("Available");

        ChargerSeen? seen = await Eventually.UntilAsync(
            () => ChargerSeen.Read(world.ChargerFolder), each => each?.SetUpFor?.Length > 0);
        Assert.Contains("\"false\"", sent.First(), StringComparison.Ordinal);
        Assert.Equal(isNoted, seen!.Cannot.Contains(key));
    }

    [Fact]
    public async Task A_setting_is_retried_and_an_idle_station_is_reset_to_apply_it()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(patience: Quick);
        int tries = 0;
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(
            world, "ocpp1.6", (_, payload) => Status($"{payload["key"]}" switch
            {
                "MeterValueSampleInterval" => ++tries == 1 ? "Rejected" : "RebootRequired",
                "WebSocketPingInterval" => "NotSupported",
                _ => "Accepted",
            }));
        await charger.ShowAsync("Preparing");
        await charger.BootAsync();
        ChargerAnswer waiting = await world.ListedAsync(each => each.Notes.Any(
            note => note.Contains("when it is idle", StringComparison.Ordinal)));
        Assert.Equal(["WebSocketPingInterval"], waiting.Cannot);
        Assert.DoesNotContain(
            world.Heard.All, each => each is ChargerEvent.Answered { Told: "reset" });

        await charger.ShowAsync("Available");
        await charger.Line.CalledAsync("Reset");
        await charger.BootAsync();

        // The boot repeats the settings, but does not cause another reset.
        await Eventually.UntilAsync(() => world.Heard.All.Count(
            each => each is ChargerEvent.Answered { Told: "WebSocketPingInterval" }) == 2);
        Assert.Equal(3, tries);
        Assert.False(ChargerSeen.Read(world.ChargerFolder)!.IsResetDue);
        Assert.Null(ChargerSeen.Read(world.ChargerFolder)!.RebootFor);
    }

    [Fact]
    public async Task Each_connector_has_its_own_status_and_one_without_an_EVSE_is_listed()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using TestCharger line =
            await TestCharger.ConnectAsync(world.AddressOf(GatewayWorld.Charger), "ocpp2.0.1");
        await ReportAsync(1, 1, "Available");
        await ReportAsync(1, 2, "Faulted");
        await ReportAsync(2, 1, "Occupied");
        ChargerAnswer listed = await world.ListedAsync(each => each.Connectors.Length == 3);
        Assert.Equal(
            ["1/1 br-aaa/dc-1 Available", "1/2 br-aaa/dc-1 Faulted", "2/1  Occupied"],
            listed.Connectors.Select(
                each => $"{each.Connector}/{each.ConnectorId} {each.Evse} {each.Status}"));
        Assert.StartsWith("Connector 2 has no EVSE", listed.Notes[0], StringComparison.Ordinal);
        await world.ShownAsync(EvseStatus.Available);
        await ReportAsync(1, 1, "Faulted");
        await world.ShownAsync(EvseStatus.OUTOFORDER);

        Task ReportAsync(int evse, int connector, string status) => line.CallAsync(
            "StatusNotification",
            $$"""{"evseId":{{evse}},"connectorId":{{connector}},"connectorStatus":"{{status}}"}""");
    }

    [Theory]
    [InlineData(true, true, "Faulted")]
    [InlineData(true, false, null)]
    [InlineData(false, true, null)]
    public void One_faulted_connector_counts_only_while_it_is_in_use(
        bool hadCar, bool hasTransaction, string? fault)
    {
        ConnectorStatusAt free = new(1, 1, ConnectorState.Available, null, default, default);
        ConnectorStatusAt broken =
            free with { ConnectorId = 2, State = ConnectorState.Faulted, FaultedWithCar = hadCar };
        Assert.Equal(
            fault, ConnectorStatusAt.Combine(null, [free, broken], _ => hasTransaction).Fault);
    }
}
