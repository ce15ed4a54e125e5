using System.Text.Json.Serialization;
using Tomada.Ledger;

namespace Tomada.Api.Control;

/// <summary>A search in the company's records.</summary>
/// <param name="Text">Words that a record contains. A card's ID must be complete, and is searched
/// only with the role operate.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record StaffSearchRequest(string Text);

/// <summary>The first records of each kind that match a search.</summary>
/// <param name="Drivers">Drivers, found by name or ID.</param>
/// <param name="Cards">Cards, found by label or ID. Their IDs are masked.</param>
/// <param name="Evses">EVSEs, found by ID, label, charging station or location.</param>
/// <param name="Payments">The company's settlement payments, newest first, found by reference,
/// partner, month or amount.</param>
/// <param name="HasMore">Whether further records match.</param>
public sealed record StaffSearchAnswer(
    DriverAnswer[] Drivers, OwnCardAnswer[] Cards, FoundEvseAnswer[] Evses,
    FoundPaymentAnswer[] Payments, bool HasMore);

/// <summary>An EVSE that matches a search.</summary>
/// <param name="Id">Its ID.</param>
/// <param name="Label">The number or name printed on it.</param>
/// <param name="Station">The identity of its OCPP station; null if it has none.</param>
/// <param name="Location">The name and city of its location.</param>
public sealed record FoundEvseAnswer(string Id, string? Label, string? Station, string Location);

/// <summary>A payment that matches a search.</summary>
/// <param name="Period">Its settlement period.</param>
/// <param name="Reference">The reference for the bank.</param>
/// <param name="Payment">The payment.</param>
public sealed record FoundPaymentAnswer(int Period, string Reference, Payment Payment);
