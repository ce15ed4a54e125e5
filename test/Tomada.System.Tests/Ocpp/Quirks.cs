using Tomada.DeviceApi;
using Tomada.Devices;

namespace Tomada.Ocpp.Tests;

/// <summary>The table. Each was seen by somebody who wrote of it in public.</summary>
internal static class Quirks
{
    private static readonly KeyValuePair<int, Quirk>[] s_sessions =
    [
        Row(1, "ends a transaction by an id that it never had", async charger =>
        {
            await charger.ConnectAsync();
            foreach (string id in (string[])["-1", "0", "4711", "\"text\""])
            {
                await charger.StartAsync(timestamp: QuirkCharger.Now);
                Assert.Equal(500, await charger.StopAsync(id));
            }
        }),
        Row(2, "says a start again, with the same id and with another", async charger =>
        {
            await charger.ConnectAsync();
            string at = QuirkCharger.Now;
            int number = await charger.StartAsync(timestamp: at);
            Assert.Equal(number, await charger.StartAsync(timestamp: at));
            string again = $$"""
                [2,"same","StartTransaction",{"connectorId":1,"idTag":"ANYBODY","meterStart":1000,
                 "timestamp":"{{at}}"}]
                """;
            for (int i = 0; i < 2; i++)
            {
                await charger.Line.SendAsync(again);
                JsonArray answer = await charger.Line.AnswerAsync("same");
                Assert.Equal(number, answer[2]!["transactionId"]!.GetValue<int>());
            }

            Assert.Equal(500, await charger.StopAsync($"{number}"));
            Assert.Single(charger.Said<StationEvent.WalkInCame>());
        }),
        Row(3, "charges and ends what never began", async charger =>
        {
            await charger.ConnectAsync();
            await StatusAsync(charger, "Charging");
            await MeterAsync(charger, 7, """{"value":"5"}""");
            await charger.World.Heard.StationAsync<StationEvent.StatusChanged>(
                each => each.Evse == charger.Evse && each.Status == EvseStatus.Blocked);
            Assert.Empty(await charger.Line.CallAsync("StopTransaction", $$"""
                {"transactionId":7,"meterStop":5,"timestamp":"{{QuirkCharger.Now}}"}
                """));
            Assert.Empty(charger.Said<StationEvent.WalkInCame>());
        }),
        Row(4, "has a meter of its own kind", async charger =>
        {
            await charger.ConnectAsync();
            int number = await charger.StartAsync();
            await MeterAsync(charger, number, """{"value":1.25,"unit":"kWh"}""");
            await MeterAsync(charger, number, """{"value":"0"}""");
            await MeterAsync(charger, number, """{"value":"150"}""");
            Assert.Equal(500, await charger.StopAsync($"{number}", "250.75"));

            // It says Wh and means kWh: the operator is told before anybody is billed.
            number = await charger.StartAsync(timestamp: QuirkCharger.Now);
            await charger.World.UntilAsync(
                charger.World.Ledger.Now().Plus(TimeSpan.FromMinutes(10)));
            await charger.StopAsync($"{number}", "1001");
            ChargerEvent.Odd odd = await charger.World.Heard.UntilAsync<ChargerEvent.Odd>(
                each => each.Charger == charger.Id
                    && each.Why.Contains("--meter-kwh", StringComparison.Ordinal));
            Assert.Contains("reports 1 Wh", odd.Why, StringComparison.Ordinal);
        }),
        Row(5, "says two registers at once, and phases without their sum", async charger =>
        {
            await charger.ConnectAsync();
            int number = await charger.StartAsync();
            await MeterAsync(charger, number, """
                {"value":"9","context":"Transaction.Begin"},{"value":"400","phase":"L1"},
                {"value":"400","phase":"L2"},{"value":"400","phase":"L3"}
                """);
            await charger.Line.CallAsync("StopTransaction", $$"""
                {"transactionId":{{number}},"timestamp":"{{QuirkCharger.Now}}"}
                """);
            Assert.Equal(200, (await charger.LeftAsync()).EnergyWh);
        }),
        Row(6, "has a clock without a zone, or with a wrong one", async charger =>
        {
            await charger.ConnectAsync();
            foreach (int hours in (int[])[-3, 2])
            {
                // It calls the time of its own country UTC.
                string local = QuirkCharger.At(TimeSpan.FromHours(hours));
                await charger.Line.CallAsync("Authorize", """{"idTag":"ANYBODY"}""");
                int wrong = await charger.StartAsync(timestamp: local);
                Assert.Equal(500, await charger.StopAsync($"{wrong}"));
            }

            string now = QuirkCharger.Now;
            int number = await charger.StartAsync(timestamp: now[..^1]);
            await MeterAsync(charger, number, """{"value":"1100"}""", now[..^1] + "+00");
            await MeterAsync(charger, number, """{"value":"1200"}""", "1970-01-01T00:00:09Z");
            Assert.Equal(500, await charger.StopAsync($"{number}"));
        }),
        Row(7, "understands only one form of time", async charger =>
        {
            await charger.ConnectAsync();
            JsonObject answer = await charger.Line.CallAsync("BootNotification", "{}");
            Assert.Matches(
                @"T\d\d:\d\d:\d\d\.\d{3}Z$", answer["currentTime"]!.GetValue<string>());
        }),
        Row(8, "makes an id of more than 32 bits", async charger =>
        {
            await charger.ConnectAsync();
            await charger.StartAsync();
            await MeterAsync(charger, 4_294_967_297_000, """{"value":"1100"}""");
            Assert.Equal(500, await charger.StopAsync("4294967297000"));
        }),
        Row(9, "says neither what it is nor what it shows", async charger =>
        {
            TestCharger line = await charger.ConnectAsync();
            JsonObject first = await line.CalledAsync("TriggerMessage");
            Assert.Equal("BootNotification", first["requestedMessage"]!.GetValue<string>());
            JsonObject second = await line.CalledAsync("TriggerMessage");
            Assert.Equal("StatusNotification", second["requestedMessage"]!.GetValue<string>());
        }),
        Row(10, "starts anew in the middle and goes on", async charger =>
        {
            await charger.ConnectAsync();
            int number = await charger.StartAsync();
            await charger.Line.CallAsync("BootNotification", "{}");
            await MeterAsync(charger, number, """{"value":"1100"}""");
            Assert.Equal(500, await charger.StopAsync($"{number}"));
        }),
        Row(11, "shows what the specification has no way to", async charger =>
        {
            await charger.ConnectAsync();
            foreach (string status in (string[])["Charging", "Available", "Finishing", "Charging"])
            {
                await StatusAsync(charger, status);
            }

            int number = await charger.StartAsync();
            await StatusAsync(charger, "Preparing");
            await StatusAsync(charger, "Available");
            Assert.Equal(500, await charger.StopAsync($"{number}"));
        }),
    ];

    public static SortedDictionary<int, Quirk> All { get; } =
        new(s_sessions.Concat(QuirksOfTheWire.All).ToDictionary());

    internal static KeyValuePair<int, Quirk> Row(
        int row, string name, Func<QuirkCharger, Task> tryAsync) => new(row, new(name, tryAsync));

    internal static async Task StatusAsync(QuirkCharger charger, string status) =>
        Assert.Empty(await charger.Line.CallAsync("StatusNotification", $$"""
            {"connectorId":1,"errorCode":"NoError","status":"{{status}}"}
            """));

    internal static async Task MeterAsync(
        QuirkCharger charger, long number, string samples, string? at = null) =>
        Assert.Empty(await charger.Line.CallAsync("MeterValues", $$"""
            {"connectorId":1,"transactionId":{{number}},
             "meterValue":[{"timestamp":"{{at ?? QuirkCharger.Now}}","sampledValue":[{{samples}}]}]}
            """));
}
