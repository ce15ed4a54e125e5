using System.Text.Json;
using System.Text.Json.Nodes;

namespace Tomada.Ocpp;

/// <summary>OCPP 1.6-J.</summary>
internal sealed partial class Ocpp16 : IOcppVersion
{
    public string Subprotocol => "ocpp1.6";

    public async Task<JsonObject?> AnswerAsync(OcppFrame.Call call, ReportHandler desk)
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
                desk.Hear(ReadStatus(said));
                return [];
            case "Authorize":
                return new JsonObject
                {
                    ["idTagInfo"] = Write(
                        await desk.AuthorizeAsync(said.Text("idTag") ?? string.Empty)
                            .ConfigureAwait(false),
                        "Blocked"),
                };
            case "StartTransaction":
                StartAnswer started =
                    await desk.StartAsync(ReadStart(said)).ConfigureAwait(false);
                return new JsonObject
                {
                    ["transactionId"] = started.Number,
                    ["idTagInfo"] = Write(started.Tag, "Invalid"),
                };
            case "MeterValues":
                desk.Hear(new ReadingsReport(
                    said.Int("connectorId") ?? 0, said.Text("transactionId"),
                    MeterValues.Read(said, "meterValue")));
                return [];
            case "StopTransaction":
                desk.Stop(ReadStop(said));
                return [];
            case "DataTransfer":
                desk.Note(call);
                return new JsonObject { ["status"] = "UnknownVendorId" };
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
                ? state
                : null,
            error,
            said.Time("timestamp"));
    }

    private static StartReport ReadStart(JsonElement said) => new(
        said.Int("connectorId") ?? 1, said.Text("idTag") ?? string.Empty, said.Long("meterStart"),
        said.Time("timestamp"));

    private static StopReport ReadStop(JsonElement said) => new(
        said.Text("transactionId"), said.Long("meterStop"), said.Time("timestamp"),
        IsFault(said.Text("reason")), MeterValues.Read(said, "transactionData"));

    /// <summary>Absent means Local.</summary>
    private static bool IsFault(string? reason) => reason
        is not (null or "Local" or "Remote" or "EVDisconnected" or "DeAuthorized");

    private static JsonObject Write(TagAnswer answer, string no)
    {
        JsonObject info = new() { ["status"] = answer.IsAccepted ? "Accepted" : no };
        if (answer.Until is { } until)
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
