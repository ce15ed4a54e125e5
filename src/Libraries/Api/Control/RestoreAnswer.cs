namespace Tomada.Api.Control;

/// <summary>What the latest restore of this node has suspended or lost.</summary>
/// <param name="RestoredAt">When it ran; null if the node was never restored.</param>
/// <param name="DataAt">The time of the local data that it restored. It equals `restoredAt` if
/// that time is unknown.</param>
/// <param name="IsComplete">Whether shipped events were replayed to their end.</param>
/// <param name="Devices">The devices that cannot log in until they are confirmed, such as
/// "car/ana".</param>
/// <param name="AreCardsSuspended">Whether the company's cards wait for confirmation.</param>
/// <param name="Staff">The staff accounts and API tokens that wait for confirmation, such as
/// "staff:ana".</param>
/// <param name="IsCaughtUp">Whether the node has the newest blocks. Until then, the two lists below
/// are incomplete.</param>
/// <param name="LostTrips">The company's trips on the ledger whose car is no longer known.</param>
/// <param name="LostSessions">The ad hoc sessions billed to the company whose driver is no longer
/// known.</param>
/// <param name="LostFiles">The databases that a start found missing, damaged or replaced, such as
/// "bank.db". The list is cleared by the confirmation that leaves no device or card suspended.
/// </param>
/// <param name="Gaps">Every time in which the node may have lost local changes, the oldest first.
/// </param>
/// <param name="RecoveredSales">The number of sales to members that came back from the ledger.
/// </param>
/// <param name="HeldSessions">The number of sessions that wait for review because of a gap.</param>
/// <param name="Partners">The roaming partners whose CDRs and invoices to compare.</param>
/// <param name="IsPaused">Whether the node is the only member, and waits to be told how its ledger
/// continues.</param>
public sealed record RestoreAnswer(
    DateTimeOffset? RestoredAt,
    DateTimeOffset? DataAt,
    bool IsComplete,
    string[] Devices,
    bool AreCardsSuspended,
    string[] Staff,
    bool IsCaughtUp,
    string[] LostTrips,
    string[] LostSessions,
    string[]? LostFiles = null,
    DataGapAnswer[]? Gaps = null,
    long RecoveredSales = 0,
    int HeldSessions = 0,
    string[]? Partners = null,
    bool IsPaused = false);

/// <summary>A time in which the node may have made local changes that it no longer has.</summary>
/// <param name="From">The time of the data that was left; null if none was, or if it is unknown.
/// </param>
/// <param name="Until">When the node continued with that data.</param>
/// <param name="IsBrief">Whether the copy was current, so that about a second is lost.</param>
/// <param name="IsCompared">Whether staff have compared that time with other records.</param>
public sealed record DataGapAnswer(
    DateTimeOffset? From, DateTimeOffset Until, bool IsBrief, bool IsCompared);

/// <summary>Confirms that credentials from a backup are still valid.</summary>
/// <param name="Devices">Single devices, such as "car/ana".</param>
/// <param name="Stations">Whether to confirm all charging stations.</param>
/// <param name="Cars">Whether to confirm all cars.</param>
/// <param name="Cards">Whether to confirm the company's cards.</param>
/// <param name="Compared">Whether you have compared all gaps with other records.</param>
public sealed record ConfirmRestoreRequest(
    string[]? Devices = null, bool Stations = false, bool Cars = false, bool Cards = false,
    bool Compared = false);

/// <summary>How far the node has shipped its local events.</summary>
/// <param name="Directory">The target; null if shipping is off, or until the node is in a network.
/// </param>
/// <param name="ShippedUntil">Every change before this time is at the target; null until the first
/// shipment since the node started.</param>
/// <param name="IsBehind">Whether the node reports shipping-behind.</param>
/// <param name="Failure">Why the last attempt failed; null if it succeeded.</param>
public sealed record ShippingAnswer(
    string? Directory, DateTimeOffset? ShippedUntil, bool IsBehind, string? Failure);
