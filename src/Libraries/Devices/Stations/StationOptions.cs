using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>One EVSE of a simulated station.</summary>
/// <param name="Id">Its id on the ledger.</param>
/// <param name="PowerMaxW">What it can deliver, in W.</param>
public sealed record StationEvse(EvseId Id, int PowerMaxW);

/// <summary>A simulated station.</summary>
public sealed record StationOptions
{
    /// <summary>
    /// How it reaches its company; its folder also holds its key, meters and journal.
    /// </summary>
    public required LinkOptions Link { get; init; }

    public required ImmutableArray<StationEvse> Evses { get; init; }

    /// <summary>Holds its ad hoc sessions and meters. The default is files in its folder.</summary>
    public IStationRecords Records
    {
        get => field ?? new StationFiles(Link.Folder);
        init;
    }

    /// <summary>
    /// Where cars of this machine find its sockets; not needed when <see cref="Plugs"/> is given.
    /// </summary>
    public string CableFolder { get; init; } = string.Empty;

    /// <summary>
    /// Where the plugs of an EVSE come from; default: a <see cref="CableSocket"/> of the folder.
    /// </summary>
    public Func<EvseId, IPlugSource>? Plugs { get; init; }

    /// <summary>
    /// How long ago a plug may say that it came, in wall time; an earlier time counts as this.
    /// </summary>
    public TimeSpan PlugLateMax { get; init; } = ClientLimits.PlugLateMax;

    /// <summary>
    /// How long to wait for the last word when the power is off, in wall time; then what was
    /// metered so far counts.
    /// </summary>
    public TimeSpan LastWordMax { get; init; } = ClientLimits.LastWordMax;

    /// <summary>Ledger time between two signed readings of a session; default 5 min.</summary>
    public TimeSpan MeterInterval { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>Present at a gateway, whose charging station decides about starts and stops.
    /// </summary>
    public RemoteControl? Remote { get; init; }

    /// <summary>Whether it simulates a car after a remote start.</summary>
    public bool AutoPlug { get; init; }

    /// <summary>How the card reader changes IDs; null if it does not.</summary>
    public string? CardReader { get; init; }

    /// <summary>Delivered sessions that stay in the journal; 0 or more.</summary>
    public int SessionsKept { get; init; } = ClientLimits.SessionsKeptMax;
}

/// <summary>What happens at a station, for displays and tests.</summary>
public abstract record StationEvent(string Station)
{
    public sealed record Online(string Station) : StationEvent(Station);

    public sealed record Offline(string Station, string Why) : StationEvent(Station);

    /// <summary>An EVSE shows something else, from this ledger time on.</summary>
    public sealed record StatusChanged(
        string Station, EvseId Evse, EvseStatus Status, TransactionPhase Phase, LegId? Reservation,
        Timestamp At) : StationEvent(Station);

    /// <summary>Asked to keep a window; OK when it can.</summary>
    public sealed record Held(string Station, LegId Leg, ReplyCode Code) : StationEvent(Station);

    public sealed record Reserved(string Station, LegId Leg, TimeWindow Window, ReplyCode Code)
        : StationEvent(Station);

    public sealed record Released(string Station, LegId Leg) : StationEvent(Station);

    /// <summary>The company switches an EVSE off, or on again.</summary>
    public sealed record Switched(string Station, EvseId Evse, bool IsOperative)
        : StationEvent(Station);

    /// <summary>A driver started a session remotely, and the next car may charge.</summary>
    public sealed record Invited(string Station, EvseId Evse, Timestamp? LeaveBy)
        : StationEvent(Station)
    {
        /// <summary>Starts a reserved session. It is never printed.</summary>
        [System.Text.Json.Serialization.JsonIgnore]
        public byte[]? Secret { get; init; }

        /// <summary>The connector's number within the EVSE, if the driver chose one.</summary>
        public int? Connector { get; init; }
    }

    /// <summary>An ad hoc session cannot be reported. The text is for the operator's log.
    /// </summary>
    public sealed record Warned(string Station, string Text) : StationEvent(Station);

    /// <summary>Something simulated goes wrong.</summary>
    public sealed record TroubleBegan(string Station, TroubleKind Kind, TimeSpan Lasts)
        : StationEvent(Station);

    /// <summary>Somebody without a reservation charges; told when he must leave.</summary>
    public sealed record WalkInCame(
        string Station, EvseId Evse, Timestamp At, Timestamp? LeaveBy) : StationEvent(Station);

    public sealed record WalkInLeft(
        string Station, EvseId Evse, long EnergyWh, Timestamp At) : StationEvent(Station);

    /// <summary>A sample of the meter, as it is sent when there is a connection.</summary>
    public sealed record Sampled(string Station, EvseId Evse, MeterBody Sample, Timestamp At)
        : StationEvent(Station);

    public sealed record PlugRefused(
        string Station, EvseId Evse, string Why) : StationEvent(Station);

    public sealed record SessionStarted(
        string Station, SessionId Session, EvseId Evse, Timestamp At)
        : StationEvent(Station);

    public sealed record Metered(string Station, SessionId Session, long EnergyWh, int PowerW)
        : StationEvent(Station);

    public sealed record SessionEnded(
        string Station, SessionId Session, long EnergyWh, SessionEndReason Reason, Timestamp At)
        : StationEvent(Station);
}
