using System.Text.Json.Serialization;

namespace Tomada.Api.Control;

/// <summary>An OCPP charging station to add. Adding a known one replaces its settings.</summary>
/// <param name="Charger">The identity that the charging station sends when it connects.</param>
/// <param name="Evses">Its published EVSEs in connector order, each as COMPANY/EVSE, or as
/// COMPANY/EVSE=1,2 for an EVSE with several connectors.</param>
/// <param name="NoPassword">Whether it connects without a password.</param>
/// <param name="MeterKwh">Whether its meter reports kWh but labels the values as Wh. False keeps
/// the current setting.</param>
/// <param name="KeepPassword">Whether it keeps its password even if the request has no other
/// setting and the same EVSEs. Such a request otherwise replaces the password.</param>
/// <param name="NoMeterKwh">Whether to switch <paramref name="MeterKwh"/> off again.</param>
/// <param name="FreeCharging">Whether unknown cards charge for free. Null keeps the current
/// setting, which is off for a new station.</param>
/// <param name="CardReader">How its reader changes card IDs: standard, or any of six-bytes,
/// reversed, decimal, no-leading-zeros and zero-padded, separated by commas. Null keeps the current
/// setting.</param>
/// <param name="GridPhase">The grid phase, 1 to 3, of a single-phase station, 12, 23 or 31 if it is
/// between two phases, or 0 if it is unknown. Null keeps the current setting.</param>
/// <param name="Password">The password that it already has. A new station otherwise gets a
/// random one.</param>
/// <param name="LocalList">Whether it gets the company's cards, to accept them while it is offline.
/// Null keeps the current setting, which is off for a new station.</param>
/// <param name="NewPassword">Whether a known station gets a new password.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record AddChargerRequest(
    string Charger, string[] Evses, bool NoPassword = false, bool MeterKwh = false,
    bool KeepPassword = false, bool NoMeterKwh = false, bool? FreeCharging = null,
    string? CardReader = null, int? GridPhase = null, string? Password = null,
    bool? LocalList = null,

    // A node of release 1.4.0 rejects this field, even if it is false.
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    bool NewPassword = false);

/// <summary>An OCPP charging station to remove.</summary>
/// <param name="Charger">Its identity, in upper or lower case.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record RemoveChargerRequest(string Charger);

/// <summary>The settings to enter in a charging station.</summary>
/// <param name="Address">The WebSocket URL of the gateway.</param>
/// <param name="Name">The user name, which is the charging station's identity.</param>
/// <param name="Password">The new password, which is returned only once. Null if the charging
/// station has no password or keeps its current one.</param>
/// <param name="DataDirectory">The node's data directory, for the commands that simulate the
/// charging station.</param>
public sealed record ChargerAccessAnswer(
    string Address, string Name, string? Password, string? DataDirectory = null);

/// <summary>The OCPP charging station that was removed.</summary>
/// <param name="Charger">Its identity, as it was spelled when it was added.</param>
public sealed record RemovedChargerAnswer(string Charger);

/// <summary>An OCPP charging station that may connect, and what it last reported.</summary>
/// <param name="Charger">Its identity.</param>
/// <param name="Evses">Its EVSEs, as COMPANY/EVSE.</param>
/// <param name="Model">Its vendor and model; empty until it has connected.</param>
/// <param name="Firmware">Its firmware version; empty until it has connected.</param>
/// <param name="Version">Its OCPP version; empty until it has connected.</param>
/// <param name="HeardAt">The time of its last message, to the minute; null if it has never
/// connected.</param>
/// <param name="Cannot">The OCPP requests that it rejected or did not respond to.</param>
/// <param name="IsConnected">Whether it is connected to the gateway now.</param>
/// <param name="FreeCharging">Whether unknown cards charge for free.</param>
/// <param name="MeterKwh">Whether its readings are multiplied by 1,000.</param>
/// <param name="Connectors">Its connectors, including those that have no EVSE.</param>
/// <param name="Notes">Explanations of what it cannot do and what needs attention.</param>
/// <param name="FirmwareUpdate">The progress of its last firmware update.</param>
/// <param name="Diagnostics">The progress of its last diagnostics upload.</param>
/// <param name="CardReader">How its reader changes card IDs; null if it does not.</param>
/// <param name="GridPhase">The grid phase of a single-phase station; null if it is unknown.</param>
/// <param name="RejectedCard">The last card that was rejected.</param>
public sealed record ChargerAnswer(
    string Charger, string[] Evses, string Model, string Firmware, string Version,
    DateTimeOffset? HeardAt, string[] Cannot, bool IsConnected, bool FreeCharging, bool MeterKwh,
    ChargerConnectorAnswer[] Connectors, string[] Notes, ChargerTransferAnswer? FirmwareUpdate,
    ChargerTransferAnswer? Diagnostics, string? CardReader, int? GridPhase,
    RejectedCardAnswer? RejectedCard);

/// <summary>A card that was rejected at an OCPP charging station.</summary>
/// <param name="At">When it was rejected.</param>
/// <param name="MaskedId">The ID as the reader reported it. An asterisk replaces each character
/// except the last quarter, and at most four are shown.</param>
/// <param name="Why">The reason.</param>
public sealed record RejectedCardAnswer(DateTimeOffset At, string MaskedId, string Why);

/// <summary>The last status of a connector of an OCPP charging station.</summary>
/// <param name="Connector">The connector number in OCPP 1.6, or the EVSE number in 2.0.1. 0 is the
/// whole station.</param>
/// <param name="ConnectorId">The connector within the EVSE in OCPP 2.0.1. Null in 1.6.</param>
/// <param name="Evse">Its EVSE as COMPANY/EVSE, or null if it has none.</param>
/// <param name="Status">Its OCPP status, or null if it has reported none.</param>
/// <param name="Error">The station's description of a fault.</param>
/// <param name="IsSwitchedOff">Whether an operator has made it inoperative.</param>
public sealed record ChargerConnectorAnswer(
    int Connector, int? ConnectorId, string? Evse, string? Status, string? Error,
    bool IsSwitchedOff);

/// <summary>The progress of a firmware update or diagnostics upload.</summary>
/// <param name="Status">Requested, or the last OCPP status, such as Downloading.</param>
/// <param name="At">When the status arrived.</param>
/// <param name="HasSucceeded">True or false once it has ended, and null until then.</param>
/// <param name="FileName">The name of the diagnostics file.</param>
public sealed record ChargerTransferAnswer(
    string Status, DateTimeOffset At, bool? HasSucceeded, string? FileName);
