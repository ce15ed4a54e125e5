using Tomada.DeviceApi;

namespace Tomada.Ocpp.Tests;

/// <summary>A transaction as its charger tells it, as often as it likes.</summary>
/// <param name="Tag">Who starts it.</param>
/// <param name="RegisterWh">What the meter shows then.</param>
/// <param name="At">By the charger's clock.</param>
internal sealed record Told(string Tag, long RegisterWh, string At)
{
    private static int s_count;

    /// <summary>The charger's own name of it, where its version has one.</summary>
    public string Name { get; } = $"tx-{Interlocked.Increment(ref s_count)}";

    /// <summary>Its id on the wire: in version 1.6 the answer to its start says it.</summary>
    public string Id { get; set; } = "0";

    public static Told Now(string tag, long registerWh = 0) =>
        new(tag, registerWh, QuirkCharger.Now);
}

/// <summary>
/// A charger that says the same in either version of OCPP, so that one scenario tries both.
/// </summary>
internal abstract class SpokenCharger(TestCharger line) : IAsyncDisposable
{
    /// <summary>Both; each scenario is tried with each.</summary>
    public static TheoryData<string> Versions => ["ocpp1.6", "ocpp2.0.1"];

    public TestCharger Line => line;

    public static async Task<SpokenCharger> ConnectAsync(
        GatewayWorld world, string version,
        Func<string, JsonObject, JsonObject?>? answer = null)
    {
        TestCharger line = await TestCharger.ConnectAsync(
            world.AddressOf(GatewayWorld.Charger), version, answer: answer);
        Assert.Equal(version, line.Subprotocol);
        return version == "ocpp1.6" ? new OlderCharger(line) : new NewerCharger(line);
    }

    /// <summary>Connects, boots, and waits until the node shows the EVSE as available.</summary>
    public static async Task<SpokenCharger> ReadyAsync(GatewayWorld world, string version)
    {
        SpokenCharger charger = await ConnectAsync(world, version);
        await charger.BootAsync();
        await charger.ShowAsync("Available");
        await world.ShownAsync(EvseStatus.Available);
        return charger;
    }

    public abstract Task BootAsync();

    /// <summary>What its plug shows, as both versions name it.</summary>
    public abstract Task ShowAsync(string status, string? at = null);

    /// <summary>Whether a tag may charge, and its group.</summary>
    public abstract Task<(string Status, string? Group)> AuthorizeAsync(string tag);

    /// <summary>Whether power may flow.</summary>
    public abstract Task<string> StartAsync(Told told);

    public abstract Task MeterAsync(Told told, long registerWh, string? at = null);

    public abstract Task StopAsync(Told told, long registerWh, string? at = null);

    /// <summary>Waits for the order to start: with which tag.</summary>
    public abstract Task<string> ToldToStartAsync();

    /// <summary>Waits for the order to stop: which transaction.</summary>
    public abstract Task<string> ToldToStopAsync();

    /// <summary>Waits for the order to reserve: for which plug, and which group.</summary>
    public abstract Task<(int Plug, string Group)> ToldToReserveAsync();

    public ValueTask DisposeAsync() => line.DisposeAsync();

    protected static string TextOf(JsonNode? node) => node!.GetValue<string>();
}

/// <summary>OCPP 1.6.</summary>
internal sealed class OlderCharger(TestCharger line) : SpokenCharger(line)
{
    public override Task BootAsync() => Line.CallAsync(
        "BootNotification", """{"chargePointVendor":"V","chargePointModel":"M"}""");

    public override Task ShowAsync(string status, string? at = null) => Line.CallAsync(
        "StatusNotification", $$"""
            {"connectorId":1,"errorCode":"NoError","status":"{{status}}",
             "timestamp":"{{at ?? QuirkCharger.Now}}"}
            """);

    public override async Task<(string Status, string? Group)> AuthorizeAsync(string tag)
    {
        JsonNode info = (await Line.CallAsync("Authorize", $$"""{"idTag":"{{tag}}"}"""))
            ["idTagInfo"]!;
        return (TextOf(info["status"]), info["parentIdTag"]?.GetValue<string>());
    }

    public override async Task<string> StartAsync(Told told)
    {
        JsonObject answer = await Line.CallAsync("StartTransaction", $$"""
            {"connectorId":1,"idTag":"{{told.Tag}}","meterStart":{{told.RegisterWh}},
             "timestamp":"{{told.At}}"}
            """);
        told.Id = answer["transactionId"]!.ToJsonString();
        return TextOf(answer["idTagInfo"]!["status"]);
    }

    public override Task MeterAsync(Told told, long registerWh, string? at = null) =>
        Line.CallAsync("MeterValues", $$"""
            {"connectorId":1,"transactionId":{{told.Id}},"meterValue":[{"timestamp":
             "{{at ?? QuirkCharger.Now}}","sampledValue":[{"value":"{{registerWh}}"}]}]}
            """);

    public override Task StopAsync(Told told, long registerWh, string? at = null) =>
        Line.CallAsync("StopTransaction", $$"""
            {"transactionId":{{told.Id}},"meterStop":{{registerWh}},
             "timestamp":"{{at ?? QuirkCharger.Now}}"}
            """);

    public override async Task<string> ToldToStartAsync() =>
        TextOf((await Line.CalledAsync("RemoteStartTransaction"))["idTag"]);

    public override async Task<string> ToldToStopAsync() =>
        (await Line.CalledAsync("RemoteStopTransaction"))["transactionId"]!.ToJsonString();

    public override async Task<(int Plug, string Group)> ToldToReserveAsync()
    {
        JsonObject told = await Line.CalledAsync("ReserveNow");
        return (told["connectorId"]!.GetValue<int>(), TextOf(told["parentIdTag"]));
    }
}

/// <summary>OCPP 2.0.1.</summary>
internal sealed class NewerCharger(TestCharger line) : SpokenCharger(line)
{
    public override Task BootAsync() => Line.CallAsync("BootNotification", """
        {"reason":"PowerUp","chargingStation":{"model":"M","vendorName":"V"}}
        """);

    public override Task ShowAsync(string status, string? at = null) => Line.CallAsync(
        "StatusNotification", $$"""
            {"timestamp":"{{at ?? QuirkCharger.Now}}","connectorStatus":"{{status}}","evseId":1,
             "connectorId":1}
            """);

    public override async Task<(string Status, string? Group)> AuthorizeAsync(string tag)
    {
        JsonNode info = (await Line.CallAsync(
            "Authorize", $$"""{"idToken":{"idToken":"{{tag}}","type":"KeyCode"} }"""))
            ["idTokenInfo"]!;
        return (TextOf(info["status"]), info["groupIdToken"]?["idToken"]?.GetValue<string>());
    }

    public override async Task<string> StartAsync(Told told) => TextOf(
        (await EventAsync(told, "Started", told.RegisterWh, told.At, told.Tag))
            ["idTokenInfo"]!["status"]);

    public override Task MeterAsync(Told told, long registerWh, string? at = null) =>
        EventAsync(told, "Updated", registerWh, at);

    public override Task StopAsync(Told told, long registerWh, string? at = null) =>
        EventAsync(told, "Ended", registerWh, at);

    public override async Task<string> ToldToStartAsync() =>
        TextOf((await Line.CalledAsync("RequestStartTransaction"))["idToken"]!["idToken"]);

    public override async Task<string> ToldToStopAsync() =>
        TextOf((await Line.CalledAsync("RequestStopTransaction"))["transactionId"]);

    public override async Task<(int Plug, string Group)> ToldToReserveAsync()
    {
        JsonObject told = await Line.CalledAsync("ReserveNow");
        return (told["evseId"]!.GetValue<int>(), TextOf(told["groupIdToken"]!["idToken"]));
    }

    /// <summary>Something happens to a transaction.</summary>
    /// <param name="told">Which.</param>
    /// <param name="type">Started, Updated or Ended.</param>
    /// <param name="registerWh">What the meter shows.</param>
    /// <param name="at">Default: now.</param>
    /// <param name="tag">Who; null for nobody who is named.</param>
    /// <param name="more">Fields of transactionInfo.</param>
    public Task<JsonObject> EventAsync(
        Told told, string type, long registerWh, string? at = null, string? tag = null,
        JsonObject? more = null)
    {
        told.Id = told.Name;
        JsonObject info = more ?? [];
        info["transactionId"] = told.Name;
        JsonObject said = new()
        {
            ["eventType"] = type,
            ["timestamp"] = at ?? QuirkCharger.Now,
            ["triggerReason"] = "MeterValuePeriodic",
            ["seqNo"] = 0,
            ["transactionInfo"] = info,
            ["evse"] = new JsonObject { ["id"] = 1, ["connectorId"] = 1 },
            ["meterValue"] = new JsonArray(new JsonObject
            {
                ["timestamp"] = at ?? QuirkCharger.Now,
                ["sampledValue"] = new JsonArray(new JsonObject { ["value"] = registerWh }),
            }),
        };
        if (tag is not null)
        {
            said["idToken"] = new JsonObject { ["idToken"] = tag, ["type"] = "Central" };
        }

        return Line.CallAsync("TransactionEvent", said.ToJsonString());
    }
}
