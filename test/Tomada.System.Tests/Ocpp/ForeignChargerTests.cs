using System.Text;
using Tomada.Ledger;

namespace Tomada.Ocpp.Tests;

/// <summary>
/// em-ocpp-chargepoint-simulator of npm, unmodified, and the official schemas as ocpp-rpc has them.
/// </summary>
public class ForeignChargerTests
{
    private const string Simulator =
        "node_modules/em-ocpp-chargepoint-simulator/build/src/main.js";

    [Fact]
    public async Task An_unmodified_charger_of_others_charges_to_the_price_on_the_ledger()
    {
        NodeScript.Require();
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        Task<string> running = NodeScript.RunAsync(
            [Simulator, "charger.js"], [],
            ("CHARGER_URL", world.AddressOf(GatewayWorld.Charger).ToString()),
            ("CHARGER_WH", "490"));
        await world.ShownAsync(DeviceApi.EvseStatus.Available);
        BookedLeg leg = await world.BookAsync();
        await world.UntilAsync(leg.Window.From);
        JsonNode shown = await world.ShowAsync(leg);
        Assert.Equal("STARTED", shown["state"]!.GetValue<string>());
        Cdr cdr = await world.CdrAsync(leg.Leg);
        Assert.Equal((490, 98), (cdr.EnergyWh, cdr.Total.Amount));
        await running;
    }

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task Everything_that_is_sent_fits_the_official_schemas(string version)
    {
        NodeScript.Require();
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using (SpokenCharger charger = await SpokenCharger.ConnectAsync(world, version))
        {
            await SayAllAsync(world, charger);
        }

        string all = await FitsAsync(world.Heard.All, version);
        string[] told = version == "ocpp1.6"
            ?
            [
                "ChangeConfiguration.req", "GetConfiguration.req", "RemoteStartTransaction.req",
                "RemoteStopTransaction.req", "StartTransaction.conf", "StopTransaction.conf",
                "MeterValues.conf",
            ]
            :
            [
                "SetVariables.req", "GetVariables.req", "RequestStartTransaction.req",
                "RequestStopTransaction.req", "TransactionEvent.conf",
            ];
        Assert.All(
            [
                "TriggerMessage.req", "ReserveNow.req", "CancelReservation.req",
                "ChangeAvailability.req", "Reset.req", "UnlockConnector.req", "Authorize.conf",
                "BootNotification.conf", "Heartbeat.conf", "StatusNotification.conf",
                "DataTransfer.conf", "FirmwareStatusNotification.conf", .. told,
            ],
            name => Assert.Contains($"urn:{name}", all, StringComparison.Ordinal));
    }

    /// <summary>Everything that a gateway has sent, when it is by the schemas.</summary>
    internal static async Task<string> FitsAsync(IEnumerable<ChargerEvent> heard, string version)
    {
        Dictionary<(string Charger, string Id), string> asked = [];
        List<string> sent = [];
        foreach (ChargerEvent.Wire each in heard.OfType<ChargerEvent.Wire>())
        {
            if (each.IsFromCharger)
            {
                if (OcppFrame.TryRead(Encoding.UTF8.GetBytes(each.Message), out OcppFrame? frame)
                    && frame is OcppFrame.Call call)
                {
                    asked[(each.Charger, call.Id)] = call.Action;
                }

                continue;
            }

            JsonNode message = JsonNode.Parse(each.Message)!;
            int kind = message[0]!.GetValue<int>();
            Assert.InRange(kind, 2, 3);
            string id = message[1]!.GetValue<string>();
            sent.Add(new JsonObject
            {
                ["version"] = version,
                ["schema"] =
                    kind == 2 ? $"urn:{message[2]}.req" : $"urn:{asked[(each.Charger, id)]}.conf",
                ["payload"] = message[kind == 2 ? 3 : 2]!.DeepClone(),
            }.ToJsonString());
        }

        Assert.Equal($"{sent.Count} fit\n", await NodeScript.RunAsync(["fits.mjs"], sent));
        return string.Join('\n', sent);
    }

    /// <summary>A life in which everything happens that the gateway has a word for.</summary>
    private static async Task SayAllAsync(GatewayWorld world, SpokenCharger charger)
    {
        await charger.BootAsync();
        await charger.Line.CallAsync("Heartbeat", "{}");
        await charger.Line.CallAsync("DataTransfer", """{"vendorId":"V"}""");
        await charger.Line.CallAsync("FirmwareStatusNotification", """{"status":"Installed"}""");
        await charger.ShowAsync("Available");
        await charger.AuthorizeAsync("ANYBODY");
        BookedLeg leg = await world.BookAsync();
        await charger.ToldToReserveAsync();
        await charger.AuthorizeAsync(leg.Code);
        await world.UntilAsync(leg.Window.From);
        Task<JsonNode> shown = world.ShowAsync(leg);
        Told told = Told.Now(await charger.ToldToStartAsync());
        await charger.StartAsync(told);
        await shown;
        await charger.Line.CalledAsync("CancelReservation");
        await charger.MeterAsync(told, 21_000);
        await charger.ToldToStopAsync();
        await charger.StopAsync(told, 21_010);
        Assert.Equal(21_010, (await world.CdrAsync(leg.Leg)).EnergyWh);
        await world.OrderAsync(new(OperatorOrderKind.Reset));
        await world.OrderAsync(new(OperatorOrderKind.Unlock, 1));
        world.SwitchOff();
        await charger.Line.CalledAsync("ChangeAvailability");
        await world.Heard.UntilAsync<ChargerEvent.Answered>(
            each => each.Told is "WebSocketPingInterval" or "StopTxOnInvalidId");
    }
}
