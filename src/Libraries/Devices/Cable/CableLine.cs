using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Tomada.DeviceApi;

namespace Tomada.Devices;

/// <summary>What is said on a cable.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<CableKind>))]
public enum CableKind
{
    /// <summary>
    /// Car: the plug is in; carries socPermille and at, and the secret of its leg. Without one it
    /// is a walk-in.
    /// </summary>
    Plug = 1,

    /// <summary>
    /// Station: power may flow; carries session, at and maxPowerW, to a walk-in until instead of a
    /// session.
    /// </summary>
    Started = 2,

    /// <summary>Station: no; carries why.</summary>
    Refused = 3,

    /// <summary>
    /// Car: so much has flowed since the start; carries energyWh, powerW, socPermille, voltageMv
    /// and at.
    /// </summary>
    Draw = 4,

    /// <summary>
    /// Station: power is off since at; carries why. The car answers with Unplug, up to that time,
    /// or with a last Draw when it stays.
    /// </summary>
    Stop = 5,

    /// <summary>Car: the plug is out; carries energyWh, all that flowed, and at.</summary>
    Unplug = 6,

    /// <summary>Station: the session is closed; carries energyWh.</summary>
    Ended = 7,

    /// <summary>
    /// Station: from at on no more than maxPowerW flows; 0 suspends (OCPP SuspendedEVSE). With
    /// energyWh and until the driver has more of the stop: so much in all, and until then.
    /// </summary>
    Limit = 8,
}

/// <summary>One line on the cable between car and station: a JSON object of up to 4 KiB.</summary>
/// <param name="Kind">What it says; the other fields as the kind needs.</param>
/// <param name="Secret">The leg's secret: 64 hexadecimal digits.</param>
/// <param name="SocPermille">The car's state of charge.</param>
/// <param name="MaxPowerW">What the sender can do at the most.</param>
/// <param name="EnergyWh">All that flowed since the start.</param>
/// <param name="PowerW">What flows now.</param>
/// <param name="Session">The session's id.</param>
/// <param name="AtMs">When it happened, in Unix milliseconds of the ledger clock. It may be said
/// late: a fast clock runs on while a process waits for its turn.</param>
/// <param name="Why">For people. On a gateway's Plug line, it marks a transaction that nobody
/// pays for.</param>
/// <param name="VoltageMv">At the plug.</param>
/// <param name="UntilMs">When the car must have left, as atMs.</param>
public sealed record CableLine(
    CableKind Kind,
    string? Secret = null,
    int? SocPermille = null,
    int? MaxPowerW = null,
    long? EnergyWh = null,
    int? PowerW = null,
    string? Session = null,
    long? AtMs = null,
    string? Why = null,
    int? VoltageMv = null,
    long? UntilMs = null)
{
    /// <summary>
    /// Of Unplug: why power ended, as a gateway knows it; default: the driver. Not on a cable.
    /// </summary>
    [JsonIgnore]
    public SessionEndReason? Reason { get; init; }

    /// <summary>Of Plug: the id of the card that the driver presented.</summary>
    public string? Card { get; init; }

    /// <summary>Of Plug: the connector's number within the EVSE, if it is known.</summary>
    public int? Connector { get; init; }

    /// <summary>Of Plug: the operator lets everyone charge without paying. Not on a cable.
    /// </summary>
    [JsonIgnore]
    public bool IsFree { get; init; }

    /// <summary>
    /// Of Plug: identifies a gateway's transaction, so that a restart continues its session instead
    /// of starting another. Not on a cable.
    /// </summary>
    [JsonIgnore]
    public MessageId? Transaction { get; init; }

    /// <summary>
    /// Of Draw: charging is over and this energy is final, but the car is still connected. The time
    /// until Unplug is parking. Not on a cable.
    /// </summary>
    [JsonIgnore]
    public bool IsParked { get; init; }

    /// <summary>Of Draw and Unplug: the use of the time since the last line. Not on a cable.
    /// </summary>
    [JsonIgnore]
    public TimeUse? Time { get; init; }

    /// <summary>Of Started: the node has yet to decide about the card. Not on a cable.</summary>
    [JsonIgnore]
    public bool IsUndecided { get; init; }

    /// <summary>Of Stop: no further parking is billed. Not on a cable.</summary>
    [JsonIgnore]
    public bool EndsParking { get; init; }

    /// <summary>Of Unplug: some parking may be unmeasured. Not on a cable.</summary>
    [JsonIgnore]
    public bool MayHaveParked { get; init; }

    /// <summary>Of Unplug: present if the times are in doubt. Not on a cable.</summary>
    [JsonIgnore]
    public string? TimeDoubt { get; init; }

    /// <summary>Of Unplug: present if the energy is in doubt. Not on a cable.</summary>
    [JsonIgnore]
    public EnergyDoubt? Doubt { get; init; }

    /// <summary>Of Unplug: what the meter signed. Not on a cable.</summary>
    [JsonIgnore]
    public ImmutableArray<SignedValue>? SignedValues { get; init; }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(CableLine))]
[JsonSerializable(typeof(SocketPlace))]
internal sealed partial class CableJson : JsonSerializerContext;

/// <summary>Where a socket is found on this machine.</summary>
internal sealed record SocketPlace(int Port);
