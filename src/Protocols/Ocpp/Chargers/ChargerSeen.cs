using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Tomada.Ocpp;

/// <summary>What a charging station last reported, for <c>tomada ocpp list</c>.</summary>
/// <param name="Model">Its vendor and model.</param>
/// <param name="Firmware">Its firmware version.</param>
/// <param name="Version">Its WebSocket subprotocol.</param>
/// <param name="HeardAt">The time of its last message, to the minute.</param>
/// <param name="Cannot">The requests that it rejected or did not respond to.</param>
/// <param name="SetUpFor">The boot in which it has responded to every setting.</param>
/// <param name="IsConnected">Whether it was connected when this record was written.</param>
/// <param name="Connectors">The last status of each connector.</param>
/// <param name="RebootFor">The settings that take effect after its next reboot.</param>
/// <param name="IsResetDue">Whether the gateway will reset it once it is idle.</param>
/// <param name="OperatorKeys">The settings that an operator changed, which the gateway keeps.
/// </param>
/// <param name="FirmwareUpdate">The progress of its last firmware update.</param>
/// <param name="Diagnostics">The progress of its last diagnostics upload.</param>
/// <param name="RejectedCard">The last card that was rejected.</param>
/// <param name="Boots">How often it has booted.</param>
/// <param name="ResetAt">When the gateway last restarted it to apply a setting.</param>
/// <param name="OperatorValues">The values of the settings that an operator changed.</param>
/// <param name="Leftovers">What the gateway has still to clear from it.</param>
/// <param name="LocalList">Identifies the local list that it was sent. Null for none.</param>
public sealed record ChargerSeen(
    string Model, string Firmware, string Version, DateTimeOffset HeardAt,
    ImmutableArray<string> Cannot, string? SetUpFor = null, bool IsConnected = false,
    ConnectorSeen[]? Connectors = null, string[]? RebootFor = null, bool IsResetDue = false,
    string[]? OperatorKeys = null, Transfer? FirmwareUpdate = null, Transfer? Diagnostics = null,
    CardRejection? RejectedCard = null, long Boots = 0, DateTimeOffset? ResetAt = null,
    Dictionary<string, string>? OperatorValues = null, Leftover[]? Leftovers = null,
    string? LocalList = null)
{
    /// <summary>The file's name in the station's folder.</summary>
    public const string FileName = "seen.json";

    /// <summary>An empty file whose time is that of the last message. Setting that time is cheap,
    /// and no standby copies it.</summary>
    internal const string HeardFileName = "heard";

    /// <summary>How often <see cref="HeardAt"/> is updated.</summary>
    internal static TimeSpan HeardStep { get; } = TimeSpan.FromMinutes(1);

    [JsonIgnore]
    public bool HasConnected => HeardAt != default;

    /// <summary>Whether a connector's last status shows a car, in either version of OCPP.</summary>
    [JsonIgnore]
    public bool HasCar => (Connectors ?? []).Any(each =>
        each.Status is "Preparing" or "Charging" or "SuspendedEV" or "SuspendedEVSE" or "Occupied");

    /// <summary>Reads the record. Returns null for a station that has never connected.</summary>
    public static ChargerSeen? Read(string folder, Action<string>? warn = null)
    {
        ChargerSeen? seen =
            JsonFile.Read(Path.Combine(folder, FileName), ChargerJson.Default.ChargerSeen, warn);
        FileInfo heard = new(Path.Combine(folder, HeardFileName));
        return heard.Exists && heard.LastWriteTimeUtc > seen?.HeardAt
            ? seen with { HeardAt = heard.LastWriteTimeUtc }
            : seen;
    }

    /// <summary>Also checks the last message, because a killed gateway writes nothing.</summary>
    public bool IsOnline(DateTimeOffset now) =>
        IsConnected && now - HeardAt < HeardStep + OcppLimits.SilenceMax;
}

/// <summary>When and why a card was rejected. Most of its ID is masked.</summary>
public sealed record CardRejection(DateTimeOffset At, string MaskedId, string Why);

/// <summary>The last status of a connector.</summary>
/// <param name="Connector">The connector number in OCPP 1.6, or the EVSE number in 2.0.1. 0 is the
/// whole station.</param>
/// <param name="ConnectorId">The connector within the EVSE in OCPP 2.0.1. Null in 1.6.</param>
/// <param name="Status">The status, as the station's version of OCPP names it.</param>
/// <param name="Error">The station's description of a fault.</param>
public sealed record ConnectorSeen(int Connector, int? ConnectorId, string Status, string? Error);

/// <summary>The progress of a firmware update or diagnostics upload.</summary>
/// <param name="RequestId">The ID of the request that started it.</param>
/// <param name="Status">Requested, or the last status that the station reported.</param>
/// <param name="At">When the status arrived.</param>
/// <param name="FileName">The name of the diagnostics file.</param>
public sealed record Transfer(
    int RequestId, string Status, DateTimeOffset At, string? FileName = null)
{
    public bool HasSucceeded() => Status is "Installed" or "Uploaded";

    public bool HasFailed() => Status is "DownloadFailed" or "InstallationFailed"
        or "InstallVerificationFailed" or "InvalidSignature" or "UploadFailed" or "UploadFailure"
        or "BadMessage" or "NotSupportedOperation" or "PermissionDenied" or "AcceptedCanceled";
}
