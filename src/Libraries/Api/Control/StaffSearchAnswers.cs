using System.Text.Json.Serialization;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>A search in the company's records.</summary>
/// <param name="Text">Words that a record contains. The ID of a card or a contract must be
/// complete, and is searched only with the role operate.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record StaffSearchRequest(string Text);

/// <summary>The first records of each kind that match a search.</summary>
/// <param name="Drivers">Drivers, found by name or ID.</param>
/// <param name="Cards">Cards, found by label or ID. Their IDs are masked.</param>
/// <param name="Evses">EVSEs, found by ID, label, charging station or location.</param>
/// <param name="Payments">The company's settlement payments, newest first, found by reference,
/// partner, month or amount.</param>
/// <param name="HasMore">Whether further records match.</param>
/// <param name="Sessions">Sessions and fees, found by at least 8 characters of the ID of a session,
/// a CDR or a receipt. Those that were sent by OCPI are also found by that session ID, CDR ID,
/// authorization reference, card or contract.</param>
/// <param name="Documents">Issued invoices, found by number. Adjustments and the payments of
/// roaming partners, found by reference.</param>
public sealed record StaffSearchAnswer(
    DriverAnswer[] Drivers, OwnCardAnswer[] Cards, FoundEvseAnswer[] Evses,
    FoundPaymentAnswer[] Payments, bool HasMore, SessionRowAnswer[]? Sessions = null,
    FoundDocumentAnswer[]? Documents = null);

/// <summary>An invoice, or a payment outside the ledger, that matches a search.</summary>
/// <param name="Kind">INVOICE, ADJUSTMENT, PARTNER_INVOICE or PARTNER_PAYMENT.</param>
/// <param name="Number">The invoice's number, or the payment's reference.</param>
/// <param name="Period">Its settlement period, or a roaming partner's month such as 202701.</param>
/// <param name="Partner">The other company.</param>
/// <param name="Total">Its amount.</param>
public sealed record FoundDocumentAnswer(
    string Kind, string Number, int Period, string Partner, Money Total);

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
