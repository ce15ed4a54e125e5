using System.Text.Json;
using System.Text.Json.Nodes;

namespace Tomada.Ocpp;

/// <summary>
/// OCPP 2.0.1. What it calls an EVSE has the numbers that version 1.6 gives to connectors.
/// </summary>
internal sealed class Ocpp201 : Ocpp201Orders
{
    // The specification allows 36 characters. Some charging stations send more.
    private const int NameMax = 128;

    public override string Subprotocol => "ocpp2.0.1";

    public override async Task<JsonObject?> AnswerAsync(OcppFrame.Call call, ReportHandler desk)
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
                desk.Check(call, "evseId", "connectorId", "connectorStatus");
                desk.Hear(new StatusReport(
                    said.Int("evseId") ?? 0, StateOf(said.Text("connectorStatus")), null,
                    said.Time("timestamp"), said.Int("connectorId")));
                return [];
            case "Authorize":
                desk.Check(call, "idToken");
                TagAnswer answer = await desk.Transactions.Tags
                    .DecideAsync(TokenOf(said) ?? string.Empty).ConfigureAwait(false);
                string no = answer.IsInvalid ? "Invalid" : "Blocked";
                return new JsonObject { ["idTokenInfo"] = Write(answer, no, desk.Now) };
            case "TransactionEvent":
                return await TakeAsync(call, desk).ConfigureAwait(false);
            case "ReservationStatusUpdate":
                desk.Dropped(said.Int("reservationId") ?? 0);
                return [];
            default:
                JsonObject? fixedAnswer = FixedAnswerTo(call.Action);
                if (fixedAnswer is not null)
                {
                    desk.Note(call);
                }

                return fixedAnswer;
        }
    }

    /// <summary>Returns the transaction ID of an event, or null if it has no valid one.</summary>
    public static string? NameOf(JsonElement said) =>
        said.Field("transactionInfo")?.Text("transactionId") is { Length: > 0 and <= NameMax } name
            ? name
            : null;

    /// <summary>
    /// Answers the requests that no session depends on. MeterValues is among them, because the
    /// readings of a transaction are in its events.
    /// </summary>
    private static JsonObject? FixedAnswerTo(string action) => action switch
    {
        "ClearedChargingLimit" or "FirmwareStatusNotification" or "LogStatusNotification"
            or "MeterValues" or "NotifyChargingLimit" or "NotifyCustomerInformation"
            or "NotifyDisplayMessages" or "NotifyEvent" or "NotifyMonitoringReport"
            or "NotifyReport" or "PublishFirmwareStatusNotification" or "ReportChargingProfiles"
            or "SecurityEventNotification" => [],
        "DataTransfer" => new() { ["status"] = "UnknownVendorId" },

        // The gateway computes no schedule for a car, and is no certificate authority.
        "NotifyEVChargingNeeds" or "SignCertificate" => new() { ["status"] = "Rejected" },
        "NotifyEVChargingSchedule" => new() { ["status"] = "Accepted" },
        "GetCertificateStatus" => new() { ["status"] = "Failed" },
        "Get15118EVCertificate" => new() { ["status"] = "Failed", ["exiResponse"] = string.Empty },
        _ => null,
    };

    private static async Task<JsonObject> TakeAsync(OcppFrame.Call call, ReportHandler desk)
    {
        desk.Check(call, "eventType", "timestamp", "seqNo", "transactionInfo");
        TagAnswer? answer = NameOf(call.Payload) is { } name
            ? await desk.Transactions.Events.HandleAsync(ReadEvent(call.Payload, name))
                .ConfigureAwait(false)
            : null;
        return call.Payload.Field("idToken") is null
            ? []
            : new() { ["idTokenInfo"] = Write(answer ?? TagAnswer.No, "Invalid", desk.Now) };
    }

    private static TransactionEvent ReadEvent(JsonElement said, string name)
    {
        JsonElement info = said.Field("transactionInfo")!.Value;
        TransactionEvent read = new(
            name, said.Text("eventType"), said.Time("timestamp"),
            MeterValues.Parse(said, "meterValue"))
        {
            SeqNo = said.Int("seqNo"),
            IsOffline = said.Field("offline")?.ValueKind == JsonValueKind.True,
            Trigger = said.Text("triggerReason"),
            ChargingState = info.Text("chargingState"),
            Evse = said.Field("evse")?.Int("id") is > 0 and int evse ? evse : null,
            ConnectorId = said.Field("evse")?.Int("connectorId"),
            Token = TokenOf(said),
            RemoteStartId = info.Int("remoteStartId"),
        };
        return read.Type == "Ended"
            ? read with { Stop = ReadStop(read, info.Text("stoppedReason")) }
            : read;
    }

    private static StopReport ReadStop(TransactionEvent ended, string? reason)
    {
        // A reading at the time of the end is the final one, even without Transaction.End.
        MeterSample? last = ended.Readings.LastOrDefault(each => each.IsEnd)
            ?? ended.Readings.LastOrDefault(
                each => !(ended.At - each.At > MeterLimits.SameMoment));
        bool isFault = IsFault(reason) || ended.Trigger == "AbnormalCondition";
        return new StopReport(ended.Name, last?.Register, ended.At, isFault, ended.Readings)
        {
            IsUnexplained = reason == "Other",
            IsPowerCut = IsPowerCut(reason),
            HasLeft = reason == "EVDisconnected" || ended.ChargingState == "Idle"
                || ended.Trigger is "EVDeparted" or "EVCommunicationLost",
            IsOffline = ended.IsOffline,
        };
    }

    private static bool IsFault(string? reason) => IsPowerCut(reason)
        || reason is "EmergencyStop" or "ImmediateReset" or "GroundFault" or "OvercurrentFault"
            or "PowerQuality";

    private static bool IsPowerCut(string? reason) => reason is "PowerLoss" or "Reboot";

    private static ConnectorState? StateOf(string? status) => status?.ToUpperInvariant() switch
    {
        "AVAILABLE" => ConnectorState.Available,
        "OCCUPIED" => ConnectorState.Preparing,
        "RESERVED" => ConnectorState.Reserved,
        "UNAVAILABLE" => ConnectorState.Unavailable,
        "FAULTED" => ConnectorState.Faulted,
        _ => null,
    };

    private static string? TokenOf(JsonElement said) => said.Field("idToken")?.Text("idToken");

    private static JsonObject Write(TagAnswer answer, string no, DateTimeOffset now)
    {
        JsonObject info = new()
        {
            ["status"] = answer.IsAccepted ? "Accepted" : answer.IsUnknown ? "Unknown" : no,
        };
        if (answer.ExpiryFrom(now) is { } until)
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
