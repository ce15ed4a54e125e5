using Tomada.Primitives;

namespace Tomada.Node.Common;

/// <summary>The details of something that staff must do.</summary>
/// <param name="Action">A stable name for the task, by which the staff app translates it. Staff
/// are notified again when it changes.</param>
/// <param name="Page">The page of the staff app on which to do it, such as <c>finance/pay</c>.
/// </param>
/// <param name="Partner">The other company.</param>
/// <param name="Amount">The money at stake.</param>
/// <param name="Deadline">The time on the ledger clock by which to do it.</param>
/// <param name="Count">The number of records that it concerns.</param>
internal sealed record Duty(
    string Action, string Page, CompanyId? Partner = null, Money? Amount = null,
    Timestamp? Deadline = null, int? Count = null);
