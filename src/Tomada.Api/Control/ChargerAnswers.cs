using System.Text.Json.Serialization;

namespace Tomada.Api.Control;

/// <summary>An OCPP charging station to add. Adding a known one replaces its settings.</summary>
/// <param name="Charger">The identity that the charging station sends when it connects.</param>
/// <param name="Evses">Its published EVSEs in connector order, each as COMPANY/EVSE, or as
/// COMPANY/EVSE=1,2 for an EVSE with several connectors.</param>
/// <param name="NoPassword">Whether it connects without a password.</param>
/// <param name="MeterKwh">Whether its meter reports kWh but labels the values as Wh.</param>
/// <param name="KeepPassword">Whether it keeps its current password.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record AddChargerRequest(
    string Charger, string[] Evses, bool NoPassword = false, bool MeterKwh = false,
    bool KeepPassword = false);

/// <summary>An OCPP charging station to remove.</summary>
/// <param name="Charger">Its identity, in upper or lower case.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record RemoveChargerRequest(string Charger);

/// <summary>The settings to enter in a charging station.</summary>
/// <param name="Address">The WebSocket URL of the gateway.</param>
/// <param name="Name">The user name, which is the charging station's identity.</param>
/// <param name="Password">The new password, which is returned only once. Null if the charging
/// station has no password or keeps its current one.</param>
public sealed record ChargerAccessAnswer(string Address, string Name, string? Password);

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
public sealed record ChargerAnswer(
    string Charger, string[] Evses, string Model, string Firmware, string Version,
    DateTimeOffset? HeardAt, string[] Cannot);
