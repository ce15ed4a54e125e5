using System.Globalization;
using System.Text;
using Tomada.Devices;

namespace Tomada.Ocpp.Tests;

/// <summary>The rest of the table: how chargers connect, call and answer.</summary>
internal static class QuirksOfTheWire
{
    /// <summary>Every call that a charger has had.</summary>
    private static IEnumerable<ChargerEvent.Wire> CallsTo(QuirkCharger charger) =>
        charger.World.Heard.All.OfType<ChargerEvent.Wire>().Where(
            each => each.Charger == charger.Id && !each.IsFromCharger
                && each.Message.StartsWith("[2,", StringComparison.Ordinal));

    private static string IdOf(ChargerEvent.Wire call) =>
        JsonNode.Parse(call.Message)![1]!.GetValue<string>();

    public static IEnumerable<KeyValuePair<int, Quirk>> All { get; } =
    [
        Quirks.Row(12, "waits for a plug no longer, and refuses to start", async charger =>
        {
            await charger.ConnectAsync(
                answer: (_, _) => new JsonObject { ["status"] = "Rejected" });
            await Quirks.StatusAsync(charger, "Finishing");
            BookedLeg leg = await charger.World.BookAsync(charger.Evse);
            await charger.World.UntilAsync(leg.Window.From);
            JsonNode answer = await charger.World.ShowAsync(leg, charger.Evse);
            Assert.Equal("REFUSED", answer["state"]!.GetValue<string>());
            Assert.Contains(
                "Unplug the cable", answer["why"]!.GetValue<string>(), StringComparison.Ordinal);
        }),
        Quirks.Row(13, "calls twice at once, and hangs on a second call", async charger =>
        {
            TestCharger line = await charger.ConnectAsync(answer: (_, _) => null);
            await line.CallAsync("BootNotification", "{}");
            await line.CalledAsync("TriggerMessage");

            // A driver's order waits until the charger has answered what it was asked before.
            BookedLeg leg = await charger.World.BookAsync(charger.Evse);
            await charger.World.UntilAsync(leg.Window.From);
            Task<JsonNode> shown = charger.World.ShowAsync(leg, charger.Evse);
            await line.SendAsync("""[2,"a","Heartbeat",{}]""");
            await line.SendAsync("""[2,"b","Heartbeat",{}]""");
            Assert.Equal(3, (await line.AnswerAsync("a"))[0]!.GetValue<int>());
            Assert.Equal(3, (await line.AnswerAsync("b"))[0]!.GetValue<int>());
            ChargerEvent.Wire asked = Assert.Single(CallsTo(charger));
            line.Answer = (_, _) => new JsonObject { ["status"] = "Accepted" };
            await line.SendAsync($$"""[3,"{{IdOf(asked)}}",{"status":"Accepted"}]""");
            await line.CalledAsync("RemoteStartTransaction");
            Assert.Equal("PLUG_IN", (await shown)["state"]!.GetValue<string>());
        }),
        Quirks.Row(14, "says of every start that it had a reservation", async charger =>
        {
            await charger.ConnectAsync();
            foreach (int reservation in (int[])[-1, 0])
            {
                int number = await charger.StartAsync(
                    $",\"reservationId\":{reservation}", QuirkCharger.Now);
                Assert.Equal(500, await charger.StopAsync($"{number}"));
            }
        }),
        Quirks.Row(15, "does not know what a reservation is", async charger =>
        {
            TestCharger line = await charger.ConnectAsync(answer: (action, _) =>
                action == "ReserveNow" ? null : new JsonObject { ["status"] = "Accepted" });
            await charger.World.BookAsync(charger.Evse);
            await line.CalledAsync("ReserveNow");
            JsonObject stranger = await line.CallAsync("Authorize", """{"idTag":"CARD"}""");
            Assert.Equal("Blocked", stranger["idTagInfo"]!["status"]!.GetValue<string>());
        }),
        Quirks.Row(16, "names no subprotocol", async charger =>
        {
            TestCharger line = await charger.ConnectAsync(subprotocol: null);
            Assert.Null(line.Subprotocol);

            // Nor does its proxy ask for a WebSocket: nobody can serve that, but it is told.
            using HttpClient http = new();
            using HttpResponseMessage refused = await http.GetAsync(
                new Uri($"http://{charger.World.AddressOf(charger.Id).Authority}/x/{charger.Id}"),
                TestContext.Current.CancellationToken);
            Assert.Equal(System.Net.HttpStatusCode.BadRequest, refused.StatusCode);
            await charger.World.Heard.UntilAsync<ChargerEvent.TurnedAway>(
                each => each.Charger == charger.Id
                    && each.Why.Contains("Upgrade", StringComparison.Ordinal));
        }),
        Quirks.Row(17, "writes an address into its address", async charger =>
        {
            string[] paths = ["//cp-17", "/CP-17/", "/ws://10.0.0.2:9000/x/Cp%2D17"];
            foreach (string path in paths)
            {
                await using TestCharger line = await charger.ConnectAsync(path);
                await line.CallAsync("Heartbeat", "{}");
            }

            await charger.ConnectAsync("/cp-17");
        }),
        Quirks.Row(18, "comes again while its old connection is half dead", async charger =>
        {
            await using TestCharger before = await charger.ConnectAsync();
            await before.CallAsync("Heartbeat", "{}");
            await charger.ConnectAsync();
            await charger.Line.CallAsync("Heartbeat", "{}");
            await before.Gone;
        }),
        Quirks.Row(19, "answers no ping", async charger =>
        {
            await using MuteSocket mute =
                await MuteSocket.ConnectAsync(charger.World.AddressOf(charger.Id));
            await mute.PingedAsync(times: 5);
            Assert.StartsWith("[3,\"a\",", await mute.CallAsync("""[2,"a","Heartbeat",{}]"""),
                StringComparison.Ordinal);
            await charger.ConnectAsync();
        }),
        Quirks.Row(20, "has long texts, and fields and words that nobody knows", async charger =>
        {
            TestCharger line = await charger.ConnectAsync();
            string longText = new('x', 5_000);
            JsonObject boot = await line.CallAsync("BootNotification", $$"""
                {"chargePointVendor":"{{longText}}","chargePointModel":"m","colour":{"red":1} }
                """);
            Assert.Equal("Accepted", boot["status"]!.GetValue<string>());
            await Quirks.StatusAsync(charger, "Dreaming");
            int number = await charger.StartAsync();
            await Quirks.MeterAsync(
                charger, number, """{"value":"much","measurand":"Happiness","unit":"smiles"}""");
            Assert.Equal(500, await charger.StopAsync($"{number}"));
        }),
        Quirks.Row(21, "answers with what is no JSON", async charger =>
        {
            TestCharger line = await charger.ConnectAsync(answer: (_, _) => null);
            await line.CallAsync("BootNotification", "{}");
            ChargerEvent.Wire asked = await charger.World.Heard.UntilAsync<ChargerEvent.Wire>(
                each => each.Charger == charger.Id && !each.IsFromCharger
                    && each.Message.StartsWith("[2,", StringComparison.Ordinal));
            await line.SendAsync($$"""[3,"{{IdOf(asked)}}",{"configurationKey":]}]""");
            await charger.World.Heard.UntilAsync<ChargerEvent.Answered>(
                each => each.Charger == charger.Id
                    && each.Answer.StartsWith("Unreadable", StringComparison.Ordinal));
        }),
        Quirks.Row(22, "tells a whole session at its end, in megabytes", async charger =>
        {
            TestCharger line = await charger.ConnectAsync();
            await charger.StartAsync();
            string value = string.Create(
                CultureInfo.InvariantCulture,
                $$"""{"timestamp":"{{QuirkCharger.Now}}","sampledValue":[{"value":"1100"}]},""");
            StringBuilder all = new("""[2,"big","StopTransaction",{"transactionData":[""");
            while (all.Length < OcppLimits.MessageBytesMax + 5_000)
            {
                all.Append(value);
            }

            await line.SendAsync(all.Append(value.TrimEnd(',')).Append("]}]").ToString());
            Assert.Equal(3, (await line.AnswerAsync("big"))[0]!.GetValue<int>());
            await charger.World.Heard.StationAsync<StationEvent.WalkInLeft>(
                each => each.Evse == charger.Evse);
        }),
        Quirks.Row(QuirkWorld.PasswordRow, "sends its password as bytes, under another name",
            async charger =>
            {
                string bytes = Encoding.Latin1.GetString(
                    Convert.FromHexString(QuirkWorld.Password));
                await using (await charger.ConnectAsync(password: bytes))
                {
                }

                await charger.ConnectAsync(password: QuirkWorld.Password);
            }),
        Quirks.Row(24, "knows no newer TLS than 1.2, or not even that", async charger =>
        {
            await TlsWorld.ConnectAsync(System.Security.Authentication.SslProtocols.Tls12);
            Assert.Contains("TLS", await TlsWorld.WhyNotAsync(), StringComparison.Ordinal);
            await charger.ConnectAsync();
        }),
        Quirks.Row(25, "tells days of old readings when it comes back", async charger =>
        {
            await charger.ConnectAsync();
            int number = await charger.StartAsync();
            for (int hours = 72; hours > 0; hours--)
            {
                string at = QuirkCharger.At(TimeSpan.FromHours(hours));
                await Quirks.MeterAsync(charger, 99, $$"""{"value":"{{9_000 - hours}}"}""", at);
            }

            Assert.Equal(500, await charger.StopAsync($"{number}"));
        }),
        Quirks.Row(26, "charges for nothing, always with the same tag", async charger =>
        {
            await charger.ConnectAsync();
            int number = await charger.StartAsync();
            Assert.Equal(500, await charger.StopAsync($"{number}"));
            Assert.NotEqual(
                number,
                await charger.StartAsync(timestamp: QuirkCharger.At(TimeSpan.FromSeconds(1))));
        }),
    ];
}
