using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Tomada.Ocpp;

/// <summary>
/// OCPP 2.0.1. What it calls an EVSE has the numbers that version 1.6 gives to connectors.
/// </summary>
internal sealed partial class Ocpp201 : IOcppVersion
{
    public string Subprotocol => "ocpp2.0.1";

    public async Task<JsonObject?> AnswerAsync(OcppFrame.Call call, ReportHandler desk)
    {
        JsonElement said = call.Payload;
        switch (call.Action)
        {
            case "BootNotification":
                JsonElement station = said.Field("chargingStation") ?? said;
                desk.Hear(new BootReport(
                    $"{station.Text("vendorName")} {station.Text("model")}".Trim(),
                    station.Text("firmwareVersion") ?? string.Empty));
                return new JsonObject
                {
                    ["status"] = "Accepted",
                    ["currentTime"] = OcppTime.Write(desk.Now),
                    ["interval"] = (int)OcppLimits.HeartbeatInterval.TotalSeconds,
                };
            case "Heartbeat":
                return new JsonObject { ["currentTime"] = OcppTime.Write(desk.Now) };
            case "StatusNotification":
                desk.Hear(new StatusReport(
                    said.Int("evseId") ?? 0, StateOf(said.Text("connectorStatus")), null,
                    said.Time("timestamp"), said.Int("connectorId")));
                return [];
            case "Authorize":
                TagAnswer answer = await desk.AuthorizeAsync(TagOf(said)).ConfigureAwait(false);
                return new JsonObject { ["idTokenInfo"] = Write(answer, "Blocked") };
            case "TransactionEvent":
                return await TakeAsync(said, desk).ConfigureAwait(false);
            case "DataTransfer":
                desk.Note(call);
                return new JsonObject { ["status"] = "UnknownVendorId" };
            case "ReservationStatusUpdate":
                desk.Dropped(said.Int("reservationId") ?? 0);
                return [];
            case "MeterValues" or "NotifyReport" or "NotifyEvent" or "SecurityEventNotification"
                or "FirmwareStatusNotification" or "LogStatusNotification"
                or "NotifyMonitoringReport":
                desk.Note(call);
                return [];
            default:
                return null;
        }
    }

    /// <summary>
    /// One message for a whole transaction. Whoever started it may be named only after it began,
    /// or by the number of the order to start, or not at all where charging costs nothing.
    /// </summary>
    private static async Task<JsonObject> TakeAsync(JsonElement said, ReportHandler desk)
    {
        JsonObject answer = [];
        JsonElement? info = said.Field("transactionInfo");
        string? name = info?.Text("transactionId");
        bool hasToken = said.Field("idToken") is not null;
        string? tag = hasToken
            ? TagOf(said)
            : desk.TagOf(info?.Int("remoteStartId"))
                ?? (info?.Text("chargingState") == "Charging" ? string.Empty : null);
        int evse = said.Field("evse")?.Int("id") ?? 0;
        ImmutableArray<MeterReport> readings = MeterValues.Read(said, "meterValue");
        bool isOver = said.Text("eventType") == "Ended";
        if (!isOver && tag is not null)
        {
            StartAnswer started = await desk.StartAsync(new StartReport(
                evse == 0 ? 1 : evse, tag, readings.FirstOrDefault()?.RegisterWh,
                said.Time("timestamp"), name)).ConfigureAwait(false);
            if (hasToken)
            {
                answer["idTokenInfo"] = Write(started.Tag, "Invalid");
            }
        }

        if (isOver)
        {
            desk.Stop(new StopReport(
                name, readings.LastOrDefault()?.RegisterWh, said.Time("timestamp"),
                IsFault(info?.Text("stoppedReason")), readings));
        }
        else
        {
            desk.Hear(new ReadingsReport(evse, name, readings));
        }

        return answer;
    }

    /// <summary>Absent means Local.</summary>
    private static bool IsFault(string? reason) => reason is not (null or "Local" or "Remote"
        or "EVDisconnected" or "DeAuthorized" or "StoppedByEV" or "MasterPass"
        or "SOCLimitReached" or "EnergyLimitReached" or "TimeLimitReached");

    private static ConnectorState? StateOf(string? status) => status switch
    {
        "Occupied" => ConnectorState.Preparing,
        _ => Enum.TryParse(status, ignoreCase: true, out ConnectorState state) ? state : null,
    };

    private static string TagOf(JsonElement said) =>
        said.Field("idToken")?.Text("idToken") ?? string.Empty;

    private static JsonObject Token(string tag) =>
        new() { ["idToken"] = tag, ["type"] = "Central" };

    private static JsonObject Write(TagAnswer answer, string no)
    {
        JsonObject info = new() { ["status"] = answer.IsAccepted ? "Accepted" : no };
        if (answer.Until is { } until)
        {
            info["cacheExpiryDateTime"] = OcppTime.Write(until);
        }

        if (answer.Group is { } group)
        {
            info["groupIdToken"] = Token(group);
        }

        return info;
    }
}
