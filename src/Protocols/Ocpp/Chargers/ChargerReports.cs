using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Serialization;

namespace Tomada.Ocpp;

/// <summary>What a connector shows; the list of OCPP 1.6.</summary>
internal enum ConnectorState
{
    Available = 1,
    Preparing = 2,
    Charging = 3,
    SuspendedEV = 4,
    SuspendedEVSE = 5,
    Finishing = 6,
    Reserved = 7,
    Unavailable = 8,
    Faulted = 9,
}

/// <summary>What a charger says it is.</summary>
internal sealed record BootReport(string Model, string Firmware);

/// <summary>What a connector shows.</summary>
/// <param name="Connector">From 1; 0 for the whole charger.</param>
/// <param name="State">Null for what this gateway does not know.</param>
/// <param name="Error">What is broken.</param>
/// <param name="At">Since when, by the charger's clock; null when it does not say.</param>
/// <param name="ConnectorId">In OCPP 2.0.1, the connector within that EVSE. Null in 1.6.</param>
internal sealed record StatusReport(
    int Connector, ConnectorState? State, string? Error, DateTimeOffset? At,
    int? ConnectorId = null)
{
    /// <summary>Whether it has an error code that can end charging.</summary>
    public bool HasErrorCode { get; init; }
}

/// <summary>A transaction has started.</summary>
/// <param name="Connector">The connector number in OCPP 1.6, or the EVSE number in 2.0.1.</param>
/// <param name="Tag">The idTag or idToken. Empty if there is none.</param>
/// <param name="Register">The meter's register at the start.</param>
/// <param name="At">By the charging station's clock.</param>
/// <param name="Name">The charging station's own transaction ID, in OCPP 2.0.1.</param>
internal sealed record StartReport(
    int Connector, string Tag, RegisterValue? Register, DateTimeOffset? At, string? Name = null)
{
    public int? ConnectorId { get; init; }

    public int? RemoteStartId { get; init; }

    /// <summary>Whether it is known to have happened earlier than it was reported.</summary>
    public bool IsOffline { get; init; }

    /// <summary>The session ID, if the transaction has one already.</summary>
    public Guid? Session { get; init; }

    public EventSequence? Events { get; init; }
}

/// <summary>A MeterValues of OCPP 1.6.</summary>
/// <param name="Connector">0 for the main meter. Null if the message names none.</param>
/// <param name="Transaction">The transaction ID, if the message has one.</param>
/// <param name="Readings">The oldest first.</param>
internal sealed record ReadingsReport(
    int? Connector, string? Transaction, ImmutableArray<MeterSample> Readings);

/// <summary>A transaction has ended.</summary>
internal sealed record StopReport(
    string? Transaction, RegisterValue? Register, DateTimeOffset? At, bool IsFault,
    ImmutableArray<MeterSample> Readings)
{
    /// <summary>Whether the message shows that the cable is out.</summary>
    public bool HasLeft { get; init; }

    /// <summary>Whether its reason is Other, which can mean a full car or a fault.</summary>
    public bool IsUnexplained { get; init; }

    /// <summary>Whether its reason is a power loss or a reboot.</summary>
    public bool IsPowerCut { get; init; }

    /// <summary>The idTag that stopped it, in OCPP 1.6.</summary>
    [JsonIgnore]
    public string? Tag { get; init; }

    /// <summary>Whether it is known to have happened earlier than it was reported.</summary>
    public bool IsOffline { get; init; }

    /// <summary>Recognizes a repeat that has no usable transaction ID.</summary>
    [JsonIgnore]
    public string? Key => At is null
        ? null
        : string.Create(CultureInfo.InvariantCulture, $"{At:O} {Register?.Wh}");
}

/// <summary>Whether a tag may charge.</summary>
/// <param name="IsAccepted">Whether it may.</param>
/// <param name="Until">When the plug must be out.</param>
/// <param name="Group">Shared with the tag that the connector is reserved for: whoever has the same
/// may use it.</param>
internal sealed record TagAnswer(
    bool IsAccepted, DateTimeOffset? Until = null, string? Group = null)
{
    public static TagAnswer No { get; } = new(false);

    public static TagAnswer Yes { get; } = new(true);

    /// <summary>For a tag that did not start the transaction, and was not checked.</summary>
    public static TagAnswer Unknown { get; } = new(false) { IsUnknown = true };

    public bool IsUnknown { get; init; }

    /// <summary>Whether the tag identifies no card, so that it is invalid and not blocked.
    /// </summary>
    public bool IsInvalid { get; init; }

    /// <summary>Whether the node has yet to decide.</summary>
    public bool IsUndecided { get; private init; }

    /// <summary>Lets a transaction run until the node decides. The card soon leaves the cache.
    /// </summary>
    public static TagAnswer Undecided(DateTimeOffset now) =>
        new(true, now + OcppLimits.PlugInMax) { IsUndecided = true };

    /// <summary>Returns when an accepted tag must leave the station's cache.</summary>
    public DateTimeOffset? ExpiryFrom(DateTimeOffset now)
    {
        DateTimeOffset latest = now + ManagementLimits.CachedFor;
        return !IsAccepted || Until < latest ? Until : latest;
    }
}

/// <summary>The answer to a start.</summary>
/// <param name="Number">The transaction's, as OCPP 1.6 wants it.</param>
/// <param name="Tag">Whether power may flow.</param>
internal sealed record StartAnswer(int Number, TagAnswer Tag);

/// <summary>What a charger is told to do.</summary>
/// <param name="Action">As its version of OCPP names it.</param>
/// <param name="Payload">The same.</param>
internal sealed record Order(string Action, System.Text.Json.Nodes.JsonObject Payload);
