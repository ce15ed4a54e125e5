using System.Collections.Immutable;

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
    int? ConnectorId = null);

/// <summary>One reading of a meter.</summary>
/// <param name="At">By the charger's clock; null when it does not say.</param>
/// <param name="RegisterWh">What the meter shows in all; null when it says other things only.
/// </param>
/// <param name="PowerW">What flows now.</param>
/// <param name="VoltageMv">At the plug.</param>
/// <param name="SocPermille">The car's state of charge.</param>
internal sealed record MeterReport(
    DateTimeOffset? At, long? RegisterWh, int? PowerW, int? VoltageMv, int? SocPermille);

/// <summary>A transaction has begun.</summary>
/// <param name="Connector">From 1.</param>
/// <param name="Tag">Who started it: an idTag, or an idToken.</param>
/// <param name="RegisterWh">What the meter showed then.</param>
/// <param name="At">By the charger's clock.</param>
/// <param name="Name">The charger's own id of it; OCPP 1.6 has none.</param>
internal sealed record StartReport(
    int Connector, string Tag, long? RegisterWh, DateTimeOffset? At, string? Name = null);

/// <summary>Readings while power may flow.</summary>
/// <param name="Connector">0 when the charger does not say.</param>
/// <param name="Transaction">Its id; null when the charger does not say.</param>
/// <param name="Readings">The oldest first.</param>
internal sealed record ReadingsReport(
    int Connector, string? Transaction, ImmutableArray<MeterReport> Readings);

/// <summary>A transaction is over.</summary>
internal sealed record StopReport(
    string? Transaction, long? RegisterWh, DateTimeOffset? At, bool IsFault,
    ImmutableArray<MeterReport> Readings);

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
}

/// <summary>The answer to a start.</summary>
/// <param name="Number">The transaction's, as OCPP 1.6 wants it.</param>
/// <param name="Tag">Whether power may flow.</param>
internal sealed record StartAnswer(int Number, TagAnswer Tag);

/// <summary>What a charger is told to do.</summary>
/// <param name="Action">As its version of OCPP names it.</param>
/// <param name="Payload">The same.</param>
/// <param name="Setting">What is set, for people; null when nothing is.</param>
internal sealed record Order(
    string Action, System.Text.Json.Nodes.JsonObject Payload, string? Setting = null);
