using System.Text.Json;
using System.Text.Json.Nodes;

namespace Tomada.Ocpp;

/// <summary>OCPP 1.6-J.</summary>
internal sealed class Ocpp16 : Ocpp16Orders
{
    public override string Subprotocol => "ocpp1.6";

    public override async Task<JsonObject?> AnswerAsync(OcppFrame.Call call, ReportHandler desk)
    {
        JsonElement said = call.Payload;
        switch (call.Action)
        {
            case "BootNotification":
                desk.Hear(new BootReport(
                    $"{said.Text("chargePointVendor")} {said.Text("chargePointModel")}".Trim(),
                    said.Text("firmwareVersion") ?? string.Empty));
                return new JsonObject
                {
                    ["status"] = "Accepted",
                    ["currentTime"] = OcppTime.Write(desk.Now),
                    ["interval"] = (int)OcppLimits.HeartbeatInterval.TotalSeconds,
                };
            case "Heartbeat":
                return new JsonObject { ["currentTime"] = OcppTime.Write(desk.Now) };
            case "StatusNotification":
                desk.Check(call, "connectorId", "status");
                desk.Hear(ReadStatus(said));
                return [];
            case "Authorize":
                desk.Check(call, "idTag");
                TagAnswer answer = await desk.Transactions.Tags
                    .DecideAsync(said.Text("idTag") ?? string.Empty).ConfigureAwait(false);
                string no = answer.IsInvalid ? "Invalid" : "Blocked";
                return new JsonObject { ["idTagInfo"] = Write(answer, no, desk.Now) };
            case "StartTransaction":
                return await StartAsync(call, desk).ConfigureAwait(false);
            case "MeterValues":
                desk.Check(call, "connectorId", "meterValue");
                desk.Transactions.Readings.Handle(new ReadingsReport(
                    said.Int("connectorId"), said.Text("transactionId"),
                    MeterValues.Parse(said, "meterValue")));
                return [];
            case "StopTransaction":
                return Stop(call, desk);
            case "DataTransfer":
                desk.Note(call);
                return new JsonObject { ["status"] = "UnknownVendorId" };
            case "SignCertificate":
                desk.Note(call);
                return new JsonObject { ["status"] = "Rejected" };
            case "FirmwareStatusNotification" or "DiagnosticsStatusNotification"
                or "LogStatusNotification" or "SecurityEventNotification"
                or "SignedFirmwareStatusNotification":
                desk.Note(call);
                return [];
            default:
                return null;
        }
    }

    private static StatusReport ReadStatus(JsonElement said)
    {
        string?[] errors =
            [said.Text("errorCode"), said.Text("vendorErrorCode"), said.Text("info")];
        string error = string.Join(
            ' ', errors.Where(each => !string.IsNullOrWhiteSpace(each) && each != "NoError"));
        return new StatusReport(
            said.Int("connectorId") ?? 0,
            Enum.TryParse(said.Text("status"), ignoreCase: true, out ConnectorState state)
                && Enum.IsDefined(state)
                ? state
                : null,
            error,
            said.Time("timestamp"))
        {
            HasErrorCode = errors[0] is not (null or "" or "NoError" or "WeakSignal"
                or "LocalListConflict" or "ReaderFailure"),
        };
    }

    private static async Task<JsonObject> StartAsync(OcppFrame.Call call, ReportHandler desk)
    {
        JsonElement said = call.Payload;
        desk.Check(call, "connectorId", "idTag", "meterStart", "timestamp");
        StartAnswer started = await desk.Transactions.Starts.StartAsync(new StartReport(
            said.Int("connectorId") ?? desk.OnlyConnector, said.Text("idTag") ?? string.Empty,
            MeterValues.ParseRegister(said, "meterStart"), said.Time("timestamp")))
            .ConfigureAwait(false);
        return new JsonObject
        {
            ["transactionId"] = started.Number,
            ["idTagInfo"] = Write(started.Tag, "Invalid", desk.Now),
        };
    }

    private static JsonObject Stop(OcppFrame.Call call, ReportHandler desk)
    {
        JsonElement said = call.Payload;
        desk.Check(call, "transactionId", "meterStop", "timestamp");
        OcppTransaction? stopped = desk.Transactions.Stops.Stop(new StopReport(
            said.Text("transactionId"), MeterValues.ParseRegister(said, "meterStop"),
            said.Time("timestamp"), IsFault(said.Text("reason")),
            MeterValues.Parse(said, "transactionData"))
        {
            HasLeft = said.Text("reason") == "EVDisconnected",
            IsUnexplained = said.Text("reason") == "Other",
            IsPowerCut = IsPowerCut(said.Text("reason")),
            Tag = said.Text("idTag"),
        });

        // The status updates the station's cache, so an accepted tag would get a later expiry.
        return said.Text("idTag") is { } tag && stopped is { IsLate: false, IsRefused: true }
            && stopped.BelongsTo(tag)
            ? new JsonObject { ["idTagInfo"] = Write(TagAnswer.No, "Invalid", desk.Now) }
            : [];
    }

    /// <summary>Other is no fault, because stations also send it for a full car.</summary>
    private static bool IsFault(string? reason) =>
        reason is "EmergencyStop" or "HardReset" or "SoftReset" || IsPowerCut(reason);

    private static bool IsPowerCut(string? reason) => reason is "PowerLoss" or "Reboot";

    private static JsonObject Write(TagAnswer answer, string no, DateTimeOffset now)
    {
        JsonObject info = new() { ["status"] = answer.IsAccepted ? "Accepted" : no };
        if (answer.ExpiryFrom(now) is { } until)
        {
            info["expiryDate"] = OcppTime.Write(until);
        }

        if (answer.Group is { } group)
        {
            info["parentIdTag"] = group;
        }

        return info;
    }
}
