using System.Text.Json.Nodes;

namespace Tomada.Api.Control;

/// <summary>The events of a trip that this company's node has recorded.</summary>
/// <param name="Trip">The trip ID.</param>
/// <param name="Company">This node's company.</param>
/// <param name="Home">The driver's eMSP.</param>
/// <param name="State">The trip's state on the ledger.</param>
/// <param name="Reason">Why the ledger rejected the trip; otherwise null.</param>
/// <param name="Events">The events, oldest first.</param>
/// <param name="Truncated">Whether a limit cut off events.</param>
public sealed record TimelineAnswer(
    string Trip,
    string Company,
    string Home,
    string State,
    string? Reason,
    TimelineEvent[] Events,
    bool Truncated);

/// <summary>One event of a trip.</summary>
/// <param name="Source">LEDGER, DEVICE, or COMPANY for an action of this node outside the
/// ledger.</param>
/// <param name="Height">The block that contains it, or the latest block when it was
/// received.</param>
/// <param name="At">The block time or the time of receipt, on the ledger clock.</param>
public sealed record TimelineEvent(string Source, long Height, string At)
{
    /// <summary>The log index of a ledger event.</summary>
    public long? Index { get; init; }

    /// <summary>One of reservation, answer, session, cdr, acceptance, netting, payment.</summary>
    public string? Stage { get; init; }

    /// <summary>The log entry of a ledger event, in base64.</summary>
    public string? Entry { get; init; }

    /// <summary>The device, as kind/id.</summary>
    public string? Device { get; init; }

    /// <summary>The MQTT topic of a device message, or node/… for an action of the node.</summary>
    public string? Topic { get; init; }

    /// <summary>When the message was sent, on the device's clock.</summary>
    public string? DeviceTime { get; init; }

    /// <summary>The device message, without reservation secrets.</summary>
    public JsonNode? Body { get; init; }
}
