using System.Text.Json;
using System.Text.Json.Serialization;

namespace Tomada.Api.Control;

/// <summary>An OCPP charging station to restart.</summary>
/// <param name="Charger">Its identity.</param>
/// <param name="Force">Whether to restart it at once, even if a car is charging.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ChargerResetRequest(string Charger, bool Force = false);

/// <summary>A connector to unlock.</summary>
/// <param name="Charger">The charging station's identity.</param>
/// <param name="Connector">The connector number in OCPP 1.6, or the EVSE number in 2.0.1.</param>
/// <param name="Force">Whether to unlock it even if a car is charging.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ChargerUnlockRequest(string Charger, int Connector = 1, bool Force = false);

/// <summary>The settings to read from an OCPP charging station.</summary>
/// <param name="Charger">Its identity.</param>
/// <param name="Keys">Keys in OCPP 1.6, or COMPONENT.VARIABLE in 2.0.1. Null reads all.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ChargerReadRequest(string Charger, string[]? Keys = null);

/// <summary>A setting to change in an OCPP charging station.</summary>
/// <param name="Charger">Its identity.</param>
/// <param name="Key">The key in OCPP 1.6, or COMPONENT.VARIABLE in 2.0.1.</param>
/// <param name="Value">The new value.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ChargerSettingRequest(string Charger, string Key, string Value);

/// <summary>A session to start. Give either a card or <paramref name="Free"/>.</summary>
/// <param name="Charger">The charging station's identity.</param>
/// <param name="Connector">The connector number in OCPP 1.6, or the EVSE number in 2.0.1.</param>
/// <param name="Card">The ID of the card whose holder pays.</param>
/// <param name="Free">Whether the session is free of charge.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ChargerStartRequest(
    string Charger, int Connector = 1, string? Card = null, bool Free = false);

/// <summary>A session to stop.</summary>
/// <param name="Charger">The charging station's identity.</param>
/// <param name="Connector">The connector number in OCPP 1.6, or the EVSE number in 2.0.1.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ChargerStopRequest(string Charger, int Connector = 1);

/// <summary>The availability of an OCPP charging station or one of its connectors.</summary>
/// <param name="Charger">The charging station's identity.</param>
/// <param name="Operative">Whether cars may charge.</param>
/// <param name="Connector">The connector number in OCPP 1.6, or the EVSE number in 2.0.1. Null
/// selects all.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ChargerAvailabilityRequest(
    string Charger, [property: JsonRequired] bool Operative, int? Connector = null);

/// <summary>A firmware update.</summary>
/// <param name="Charger">The charging station's identity.</param>
/// <param name="Url">The URL from which the station downloads the firmware.</param>
/// <param name="At">When to download it. Null means now.</param>
/// <param name="Force">Whether to start now even if a car is charging.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ChargerFirmwareRequest(
    string Charger, string Url, DateTimeOffset? At = null, bool Force = false);

/// <summary>A diagnostics upload.</summary>
/// <param name="Charger">The charging station's identity.</param>
/// <param name="Url">The URL of the directory to which the station uploads the file.</param>
/// <param name="From">The time of the oldest log entry to include.</param>
/// <param name="Until">The time of the newest log entry to include.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ChargerDiagnosticsRequest(
    string Charger, string Url, DateTimeOffset? From = null, DateTimeOffset? Until = null);

/// <summary>Whether unknown cards charge for free at an OCPP charging station.</summary>
/// <param name="Charger">Its identity.</param>
/// <param name="On">Whether they do.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ChargerFreeChargingRequest(string Charger, [property: JsonRequired] bool On);

/// <summary>Any OCPP request. Give exactly one of `chargers`, `location` and `all`.</summary>
/// <param name="Action">Its name, such as ClearCache.</param>
/// <param name="Payload">Its payload, in the stations' version of OCPP. Default: empty.</param>
/// <param name="Chargers">The identities of the stations that get it.</param>
/// <param name="Location">The location whose stations get it, as COMPANY/LOCATION.</param>
/// <param name="All">Whether every station gets it.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ChargerSendRequest(
    string Action, JsonElement? Payload = null, string[]? Chargers = null, string? Location = null,
    bool All = false);

/// <summary>One station's response to an OCPP request.</summary>
/// <param name="Charger">Its identity.</param>
/// <param name="Accepted">Whether it responded, with no status or one that accepts.</param>
/// <param name="Result">Its OCPP status, or the reason for a failure.</param>
/// <param name="Response">The payload of its response, if it sent one.</param>
public sealed record ChargerResponseAnswer(
    string Charger, bool Accepted, string Result, JsonElement? Response);

/// <summary>The result of a request to an OCPP charging station.</summary>
/// <param name="Charger">Its identity.</param>
/// <param name="Accepted">Whether the station accepted the request.</param>
/// <param name="Result">Its OCPP status, such as RebootRequired, or the reason for a failure.
/// </param>
public sealed record ChargerResultAnswer(string Charger, bool Accepted, string Result);

/// <summary>Settings that were read from an OCPP charging station.</summary>
/// <param name="Charger">Its identity.</param>
/// <param name="Settings">The settings, in the station's order.</param>
public sealed record ChargerConfigurationAnswer(string Charger, ChargerSettingAnswer[] Settings);

/// <summary>One setting of an OCPP charging station.</summary>
/// <param name="Key">The key in OCPP 1.6, or COMPONENT.VARIABLE in 2.0.1.</param>
/// <param name="Value">Null if the station did not return a value.</param>
/// <param name="ReadOnly">Null if the station did not report it.</param>
/// <param name="Error">Why the station returned no value, such as UnknownKey.</param>
public sealed record ChargerSettingAnswer(string Key, string? Value, bool? ReadOnly, string? Error);

/// <summary>The power that a location's OCPP charging stations may draw together.</summary>
/// <param name="Location">The location, as COMPANY/LOCATION.</param>
/// <param name="LimitW">The limit, in W.</param>
/// <param name="VoltageV">The grid voltage from phase to neutral, in V. It converts the limit for
/// stations that need amperes. Null keeps the current value, which is 230 for a new limit.</param>
/// <param name="PhaseA">The limit of each phase, in A. Null keeps the current value. A new limit
/// without it gives each phase a third of the power.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record PowerLimitRequest(
    string Location, [property: JsonRequired] int LimitW,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? VoltageV = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? PhaseA = null)
{
    public const int DefaultVoltageV = 230;
}

/// <summary>A location whose power limit is removed.</summary>
/// <param name="Location">The location, as COMPANY/LOCATION.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record RemovePowerLimitRequest(string Location);

/// <summary>The power limit of a location.</summary>
/// <param name="Location">The location, as COMPANY/LOCATION.</param>
/// <param name="LimitW">The limit, in W.</param>
/// <param name="VoltageV">The grid voltage from phase to neutral, in V.</param>
/// <param name="AllowedW">The most that its stations can draw now, in W. It exceeds the limit
/// until enough stations have accepted their shares.</param>
/// <param name="Chargers">Its OCPP charging stations.</param>
/// <param name="PhaseLimitW">The limit of each phase, in W.</param>
/// <param name="PhaseAllowedW">The most that its stations can draw from one phase now, in W.
/// </param>
public sealed record PowerLimitAnswer(
    string Location, int LimitW, int VoltageV, long AllowedW, PowerShareAnswer[] Chargers,
    long PhaseLimitW, long PhaseAllowedW);

/// <summary>A charging station's share of its location's power.</summary>
/// <param name="Charger">Its identity.</param>
/// <param name="AllowedW">The most that it can draw from the grid now, in W.</param>
/// <param name="IsLimited">False if it has not accepted a limit. It then counts at full power from
/// its first connection.</param>
/// <param name="IsConnected">Whether it is connected to the gateway now.</param>
/// <param name="Error">Its response to the last limit, if it did not accept it.</param>
/// <param name="MeasuredW">The most that it has drawn, in W, while it ignores its limit.</param>
/// <param name="IsWaiting">True if a car is connected, and the station has no power.</param>
/// <param name="OwnMaxW">The maximum that was stored in the station before, in W. Its share stays
/// within it.</param>
public sealed record PowerShareAnswer(
    string Charger, long AllowedW, bool IsLimited, bool IsConnected, string? Error,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    long? MeasuredW = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    bool? IsWaiting = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    long? OwnMaxW = null);
