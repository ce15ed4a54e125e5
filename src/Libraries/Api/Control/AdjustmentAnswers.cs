using System.Text.Json.Serialization;
using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>What stands of a charge that this company made.</summary>
/// <param name="Owed">Its amount at the list price, after all credits.</param>
/// <param name="Period">The period that netted it; null until then.</param>
/// <param name="IsOnLedger">True if `CreditCdr` lowers it, and false if an adjustment does.</param>
public sealed record ChargeBalanceAnswer(Money Owed, int? Period, bool IsOnLedger);

/// <summary>A request to lower a charge that has left the ledger. You can safely repeat it.
/// </summary>
/// <param name="Charge">The ID of the CDR, penalty or no-show fee.</param>
/// <param name="Owed">What remains of it, at the list price with tax.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record AdjustChargeRequest(string Charge, Money Owed);

/// <summary>A signed credit of one charge.</summary>
/// <param name="Adjustment">The refund and its payment.</param>
/// <param name="CreditNotes">Its documents. One with problems stays a draft.</param>
/// <param name="Failure">Why no document could be issued. The credit counts nevertheless.</param>
public sealed record AdjustedChargeAnswer(
    RebateAnswer Adjustment, InvoiceAnswer[] CreditNotes, string? Failure);
