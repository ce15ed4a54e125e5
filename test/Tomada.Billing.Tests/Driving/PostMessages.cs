using System.Text.Json.Nodes;
using Tomada.Billing.Tests.Tellers;

namespace Tomada.Billing.Tests.Driving;

internal sealed record PostCall(string Action, JsonObject Payload);

/// <summary>A transaction as its OCPP station knows it.</summary>
internal sealed record PostTransaction(Car Car, int Connector, long StartWh)
{
    /// <summary>In OCPP 1.6, the gateway's number replaces it.</summary>
    public JsonNode Id { get; set; } = $"T{Car.Driver}";

    public int Sequence { get; set; }

    public long RegisterWh => StartWh + Car.Wh;
}

/// <summary>Writes and reads the messages of an <see cref="OcppPost"/> in either version.</summary>
internal sealed class PostMessages(bool is16, VirtualTime time)
{
    /// <summary>How far the station's clock is ahead.</summary>
    public TimeSpan ClockError { get; set; }

    private string Now => OcpiObjects.Time(time.Now + ClockError);

    public static JsonNode? InfoOf(JsonNode? result) =>
        result?["idTagInfo"] ?? result?["idTokenInfo"];

    public static string? TagOf(JsonNode? json) =>
        (string?)(json?["idTag"] ?? json?["idToken"]?["idToken"]);

    public static string? GroupOf(JsonNode? json) =>
        (string?)(json?["parentIdTag"] ?? json?["groupIdToken"]?["idToken"]);

    public static int LimitOf(JsonNode request)
    {
        JsonNode schedule = request["csChargingProfiles"]?["chargingSchedule"]
            ?? request["chargingProfile"]!["chargingSchedule"]![0]!;
        int watts = $"{schedule["chargingRateUnit"]}" == "A" ? 3 * 230 : 1;
        return (int)((decimal)schedule["chargingSchedulePeriod"]![0]!["limit"]! * watts);
    }

    public PostCall Boot() => new("BootNotification", is16
        ? new() { ["chargePointVendor"] = "V", ["chargePointModel"] = "M" }
        : new()
        {
            ["reason"] = "PowerUp",
            ["chargingStation"] = new JsonObject { ["model"] = "M", ["vendorName"] = "V" },
        });

    public PostCall Authorize(string tag) => new("Authorize", WithTag([], tag));

    public PostCall Status(int connector, string status)
    {
        JsonObject json = new() { ["connectorId"] = is16 ? connector : 1, ["timestamp"] = Now };
        if (is16)
        {
            (json["status"], json["errorCode"]) = (status, "NoError");
        }
        else
        {
            json["evseId"] = connector;
            json["connectorStatus"] = status == "Available" ? status : "Occupied";
        }

        return new("StatusNotification", json);
    }

    public PostCall Start(PostTransaction started, string tag, int? remoteStartId)
    {
        JsonObject info = new() { ["chargingState"] = "Charging" };
        if (remoteStartId is not null)
        {
            info["remoteStartId"] = remoteStartId;
        }

        PostCall call = is16
            ? new("StartTransaction", new()
            {
                ["connectorId"] = started.Connector,
                ["meterStart"] = started.RegisterWh,
                ["timestamp"] = Now,
            })
            : Event(started, "Started", remoteStartId is null ? "Authorized" : "RemoteStart", info);
        WithTag(call.Payload, tag);
        return call;
    }

    public PostCall Reading(PostTransaction running, int powerW)
    {
        PostCall call = is16
            ? new("MeterValues", new()
            {
                ["connectorId"] = running.Connector,
                ["meterValue"] = Values(running),
            })
            : Event(running, "Updated", "MeterValuePeriodic", []);
        call.Payload["meterValue"]![0]!["sampledValue"]!.AsArray()
            .Add((JsonNode)Sample("Power.Active.Import", powerW));
        return call;
    }

    public PostCall Stop(PostTransaction ended) => is16
        ? new("StopTransaction", new()
        {
            ["meterStop"] = ended.RegisterWh,
            ["reason"] = "EVDisconnected",
            ["timestamp"] = Now,
        })
        : Event(ended, "Ended", "EVDeparted", new() { ["stoppedReason"] = "EVDisconnected" });

    /// <summary>Adds the transaction's ID, which a queued message gets only when it is sent.
    /// </summary>
    public PostCall Address(PostCall call, PostTransaction transaction, bool isOffline)
    {
        if (!is16)
        {
            call.Payload["transactionInfo"]!["transactionId"] = transaction.Id.DeepClone();
            call.Payload["offline"] = isOffline;
        }
        else if (call.Action != "StartTransaction")
        {
            call.Payload["transactionId"] = transaction.Id.DeepClone();
        }

        return call;
    }

    private JsonObject WithTag(JsonObject json, string tag)
    {
        json[is16 ? "idTag" : "idToken"] =
            is16 ? (JsonNode)tag : new JsonObject { ["idToken"] = tag, ["type"] = "ISO14443" };
        return json;
    }

    private PostCall Event(PostTransaction of, string type, string trigger, JsonObject info) =>
        new("TransactionEvent", new()
        {
            ["eventType"] = type,
            ["triggerReason"] = trigger,
            ["timestamp"] = Now,
            ["seqNo"] = of.Sequence++,
            ["transactionInfo"] = info,
            ["evse"] = new JsonObject { ["id"] = of.Connector, ["connectorId"] = 1 },
            ["meterValue"] = Values(of),
        });

    private JsonArray Values(PostTransaction of) => new(new JsonObject
    {
        ["timestamp"] = Now,
        ["sampledValue"] = new JsonArray(Sample("Energy.Active.Import.Register", of.RegisterWh)),
    });

    private JsonObject Sample(string measurand, long value) =>
        new() { ["measurand"] = measurand, ["value"] = is16 ? (JsonNode)$"{value}" : value };
}
