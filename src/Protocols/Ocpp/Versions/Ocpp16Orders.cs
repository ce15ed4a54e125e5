using System.Text.Json;
using System.Text.Json.Nodes;

namespace Tomada.Ocpp;

/// <summary>The requests that the gateway sends.</summary>
internal abstract class Ocpp16Orders : IOcppVersion
{
    private const string FeaturesKey = "SupportedFeatureProfiles";

    public IOcppManagement Management { get; } = new Ocpp16Management();

    public abstract string Subprotocol { get; }

    public abstract Task<JsonObject?> AnswerAsync(OcppFrame.Call call, ReportHandler desk);

    /// <summary>Of one key alone: there are chargers that answer no longer question.</summary>
    public Order AskForFeatures() => new(
        "GetConfiguration", new JsonObject { ["key"] = new JsonArray(FeaturesKey) });

    public bool HasReservations(JsonElement answer) => answer.Items("configurationKey")
        .Where(each => each.Text("key") == FeaturesKey).Select(each => each.Text("value"))
        .All(each => each?.Contains("Reservation", StringComparison.OrdinalIgnoreCase) != false);

    public Order Trigger(string message, int? connector = null, int? connectorId = null)
    {
        JsonObject payload = new() { ["requestedMessage"] = message };
        if (connector is { } number)
        {
            payload["connectorId"] = number;
        }

        return new Order("TriggerMessage", payload);
    }

    public Order Start(int connector, string tag, int number) => new(
        "RemoteStartTransaction",
        new JsonObject { ["connectorId"] = connector, ["idTag"] = tag });

    public Order Stop(OcppTransaction transaction) => new(
        "RemoteStopTransaction", new JsonObject { ["transactionId"] = transaction.Number });

    public Order Reserve(
        int number, int connector, string tag, string group, DateTimeOffset until) => new(
        "ReserveNow",
        new JsonObject
        {
            ["connectorId"] = connector,
            ["expiryDate"] = OcppTime.Write(until),
            ["idTag"] = tag,
            ["parentIdTag"] = group,
            ["reservationId"] = number,
        });

    public Order CancelReservation(int number) => new(
        "CancelReservation", new JsonObject { ["reservationId"] = number });

    public Order Switch(int connector, bool isOperative) => new(
        "ChangeAvailability",
        new JsonObject
        {
            ["connectorId"] = connector,
            ["type"] = isOperative ? "Operative" : "Inoperative",
        });

    public Order Reset(bool isForced) => new(
        "Reset", new JsonObject { ["type"] = isForced ? "Hard" : "Soft" });

    public Order Unlock(int connector, int? connectorId) => new(
        "UnlockConnector", new JsonObject { ["connectorId"] = connector });
}
