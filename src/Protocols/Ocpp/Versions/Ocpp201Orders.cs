using System.Text.Json;
using System.Text.Json.Nodes;

namespace Tomada.Ocpp;

/// <summary>The requests that the gateway sends.</summary>
internal abstract class Ocpp201Orders : IOcppVersion
{
    public IOcppManagement Management { get; } = new Ocpp201Management();

    public abstract string Subprotocol { get; }

    public abstract Task<JsonObject?> AnswerAsync(OcppFrame.Call call, ReportHandler desk);

    public Order AskForFeatures() => new(
        "GetVariables",
        new JsonObject
        {
            ["getVariableData"] = new JsonArray(new JsonObject
            {
                ["component"] = new JsonObject { ["name"] = "ReservationCtrlr" },
                ["variable"] = new JsonObject { ["name"] = "Available" },
            }),
        });

    public bool HasReservations(JsonElement answer) => answer.Items("getVariableResult").All(
        each => each.Text("attributeStatus") is not ("UnknownComponent" or "UnknownVariable")
            && each.Text("attributeValue") != "false");

    public Order Trigger(string message, int? connector = null, int? connectorId = null)
    {
        // Readings of a transaction come with what else happens to it.
        JsonObject payload = new()
        {
            ["requestedMessage"] = message == "MeterValues" ? "TransactionEvent" : message,
        };
        if (connector is { } evse)
        {
            payload["evse"] = new JsonObject { ["id"] = evse, ["connectorId"] = connectorId ?? 1 };
        }

        return new Order("TriggerMessage", payload);
    }

    public Order Start(int connector, string tag, int number) => new(
        "RequestStartTransaction",
        new JsonObject
        {
            ["evseId"] = connector,
            ["idToken"] = Token(tag),
            ["remoteStartId"] = number,
        });

    public Order Stop(OcppTransaction transaction) => new(
        "RequestStopTransaction",
        new JsonObject { ["transactionId"] = transaction.Name ?? $"{transaction.Number}" });

    public Order Reserve(
        int number, int connector, string tag, string group, DateTimeOffset until) => new(
        "ReserveNow",
        new JsonObject
        {
            ["id"] = number,
            ["expiryDateTime"] = OcppTime.Write(until),
            ["idToken"] = Token(tag),
            ["evseId"] = connector,
            ["groupIdToken"] = Token(group),
        });

    public Order CancelReservation(int number) => new(
        "CancelReservation", new JsonObject { ["reservationId"] = number });

    public Order Switch(int connector, bool isOperative) => new(
        "ChangeAvailability",
        new JsonObject
        {
            ["operationalStatus"] = isOperative ? "Operative" : "Inoperative",
            ["evse"] = new JsonObject { ["id"] = connector },
        });

    public Order Reset(bool isForced) => new(
        "Reset", new JsonObject { ["type"] = isForced ? "Immediate" : "OnIdle" });

    public Order Unlock(int connector, int? connectorId) => new(
        "UnlockConnector",
        new JsonObject { ["evseId"] = connector, ["connectorId"] = connectorId ?? 1 });

    protected static JsonObject Token(string tag) =>
        new() { ["idToken"] = tag, ["type"] = "Central" };
}
