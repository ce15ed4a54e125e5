using System.Text.Json.Nodes;
using Tomada.Billing.Tests.Stories;
using Tomada.Billing.Tests.Truth;
using Tomada.Billing.Tests.World;

namespace Tomada.Billing.Tests.Tellers;

/// <summary>Writes the messages of OCPP 2.0.1.</summary>
internal sealed class Ocpp201Teller(SimulatedNetwork network) : OcppTeller(network, "ocpp2.0.1")
{
    private readonly Dictionary<int, int> _sequences = [];

    protected override JsonObject Boot => new()
    {
        ["reason"] = "PowerUp",
        ["chargingStation"] = new JsonObject { ["model"] = "M", ["vendorName"] = "V" },
    };

    protected override JsonObject DescribeCard(string card) =>
        new() { ["idToken"] = new JsonObject { ["idToken"] = card, ["type"] = "ISO14443" } };

    protected override JsonObject DescribeStatus(int evse, string status) => new()
    {
        ["evseId"] = evse,
        ["connectorId"] = 1,
        ["connectorStatus"] = status == "Available" ? status : "Occupied",
        ["timestamp"] = OcpiObjects.Time(Now),
    };

    protected override Task SendStartAsync(TrueSession session, long registerWh, string status) =>
        SendEventAsync(
            session, registerWh, ("Started", "Authorized"), new() { ["chargingState"] = status });

    protected override Task SendReadingAsync(
        TrueSession session, long registerWh, string? status) =>
        SendEventAsync(
            session,
            registerWh,
            ("Updated", status is null ? "MeterValuePeriodic" : "ChargingStateChanged"),
            status is null ? [] : new() { ["chargingState"] = status });

    protected override Task SendStopAsync(TrueSession session, long registerWh, string reason) =>
        SendEventAsync(
            session,
            registerWh,
            ("Ended", reason == "Local" ? "StopAuthorized" : "AbnormalCondition"),
            new() { ["stoppedReason"] = reason });

    private Task SendEventAsync(
        TrueSession session, long registerWh, (string Type, string Trigger) kind, JsonObject info)
    {
        Visit visit = session.Visit;
        JsonObject json =
            kind.Type == "Started" ? DescribeCard(SimulatedNetwork.CardOf(visit.Driver)) : [];
        info["transactionId"] =
            Episode.Has(Distortion.ReusesIds) ? $"{visit.Evse}-1" : $"T{session.Number}";
        (json["eventType"], json["triggerReason"]) = kind;
        json["timestamp"] = OcpiObjects.Time(Now);
        json["seqNo"] = _sequences[session.Number] =
            _sequences.GetValueOrDefault(session.Number, -1) + 1;
        json["offline"] = !IsOnline;
        json["transactionInfo"] = info;
        json["evse"] = new JsonObject { ["id"] = visit.Evse, ["connectorId"] = 1 };
        json["meterValue"] = new JsonArray(new JsonObject
        {
            ["timestamp"] = OcpiObjects.Time(Now),
            ["sampledValue"] = new JsonArray(new JsonObject { ["value"] = registerWh }),
        });
        return SendAsync(
            () => CallAsync(session, "TransactionEvent", json),
            mayBeLost: kind.Trigger == "MeterValuePeriodic");
    }
}
