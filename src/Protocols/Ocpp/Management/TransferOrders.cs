using System.Text.Json;

namespace Tomada.Ocpp;

/// <summary>Requests firmware updates and diagnostics uploads, and tracks their progress.</summary>
internal sealed class TransferOrders(ChargerParts parts)
{
    private DateTimeOffset Now => parts.Wall.GetUtcNow();

    public async Task<OperatorAnswer> UpdateFirmwareAsync(OperatorOrder order)
    {
        (int id, Transfer? before) = Begin(isFirmware: true);
        CallEnd end = await parts.CallAsync(
            version => version.Management.UpdateFirmware(id, order.Value!, order.From ?? Now))
            .ConfigureAwait(false);
        if (IsAccepted(end))
        {
            return new OperatorAnswer(true, "Accepted");
        }

        Change(isFirmware: true, _ => before);
        return OperatorAnswer.Of(end);
    }

    public async Task<OperatorAnswer> GetDiagnosticsAsync(OperatorOrder order)
    {
        (int id, Transfer? before) = Begin(isFirmware: false);
        CallEnd end = await parts.CallAsync(
            version => version.Management.GetDiagnostics(id, order.Value!, order.From, order.Until))
            .ConfigureAwait(false);

        // Both versions omit the file name when there is nothing to upload.
        string? file = end.Payload?.Text("fileName") ?? end.Payload?.Text("filename");
        if (IsAccepted(end) && (end.Status is not null || !string.IsNullOrEmpty(file)))
        {
            file = file is null ? null : ChargerProfile.Clean(file);
            Change(isFirmware: false, now => now is null ? null : now with { FileName = file });
            return new OperatorAnswer(true, "Accepted");
        }

        Change(isFirmware: false, _ => before);
        return IsAccepted(end)
            ? OperatorAnswer.Failed("the station has no diagnostics for this period")
            : OperatorAnswer.Of(end);
    }

    /// <summary>Records a status notification. One for an earlier request is ignored.</summary>
    public void Hear(bool isFirmware, JsonElement notification)
    {
        if (notification.Text("status") is not { } status || status == "Idle")
        {
            return;
        }

        int? id = notification.Int("requestId");
        Transfer heard = new(id ?? 0, ChargerProfile.Clean(status), Now);
        Change(isFirmware, now => now is null ? heard
            : (id ?? now.RequestId) == now.RequestId ? now with { Status = heard.Status, At = Now }
            : now);
        if (heard.HasFailed())
        {
            parts.Odd($"the {(isFirmware ? "firmware update" : "diagnostics upload")} failed with "
                + $"{heard.Status}; check that the station can reach the URL");
        }
    }

    /// <summary>The responses of OCPP 1.6 have no status.</summary>
    private static bool IsAccepted(CallEnd end) =>
        end.Payload is not null && end.Status is null or "Accepted" or "AcceptedCanceled";

    /// <summary>Records the request first, because notifications can overtake its result.</summary>
    private (int Id, Transfer? Before) Begin(bool isFirmware)
    {
        int id = Random.Shared.Next(1, int.MaxValue);
        Transfer? before = null;
        Change(isFirmware, now =>
        {
            before = now;
            return new Transfer(id, "Requested", Now);
        });
        return (id, before);
    }

    private void Change(bool isFirmware, Func<Transfer?, Transfer?> change) =>
        parts.Profile.Change(seen => isFirmware
            ? seen with { FirmwareUpdate = change(seen.FirmwareUpdate) }
            : seen with { Diagnostics = change(seen.Diagnostics) });
}
