using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>The eMSPs outside the network, and what they must pay.</summary>
/// <param name="Parties">The eMSPs of all roaming partners.</param>
/// <param name="Payments">The unsettled payments, and all of the last 12 months.</param>
/// <param name="Months">All closed months with sales, such as 202701, the newest first.</param>
/// <param name="OpenMonth">The current month; null if it was closed early.</param>
public sealed record OutsideAnswer(
    OutsidePartyAnswer[] Parties, OutsidePaymentAnswer[] Payments, int[] Months, int? OpenMonth);

/// <summary>Closes the current month early. Later sessions belong to the next one.</summary>
/// <param name="Month">The current month, such as 202701.</param>
public sealed record CloseOutsideMonthRequest(int Month);

/// <summary>An eMSP outside the network, as one OCPI connection reaches it.</summary>
/// <param name="Connection">The connection's name.</param>
/// <param name="Party">Its party as a company ID, such as `fr-abc`.</param>
/// <param name="Enabled">Whether staff allow its drivers.</param>
/// <param name="HubStatus">What its hub reports: `CONNECTED`, `OFFLINE`, `PLANNED` or `SUSPENDED`.
/// </param>
/// <param name="Plan">Its own plan. Without one, the connection's plan or the list price applies.
/// </param>
/// <param name="Limit">The unpaid amount from which no further session starts.</param>
/// <param name="Unpaid">What it owes in each currency, whether it is invoiced or not.</param>
/// <param name="ReverseCharge">Whether it is billed without tax, and accounts for the tax itself.
/// </param>
/// <param name="IsTaxChosen">False while `reverseCharge` is proposed from the two countries.
/// </param>
public sealed record OutsidePartyAnswer(
    string Connection, string Party, bool Enabled, string? HubStatus, string? Plan, Money? Limit,
    Money[] Unpaid, bool ReverseCharge = false, bool IsTaxChosen = false);

/// <summary>What an outside eMSP must pay for one closed month.</summary>
/// <param name="Reference">The reference of the transfer.</param>
/// <param name="Party">The eMSP.</param>
/// <param name="Period">The month, such as 202701. The invoice and statement routes take it as a
/// period.</param>
/// <param name="Total">The sum of its invoices. If it is negative, you owe a refund.</param>
/// <param name="Paid">The part that is settled: by bank entries, by hand or by a set-off.</param>
/// <param name="Due">When it becomes overdue.</param>
/// <param name="State">`DUE`, `OVERDUE` or `PAID`.</param>
/// <param name="DueOn">The due date on its invoices, such as 2027-03-02.</param>
/// <param name="SetOff">The part of `paid` that was set off against the eMSP's other months.
/// </param>
public sealed record OutsidePaymentAnswer(
    string Reference, string Party, int Period, Money Total, Money Paid, Timestamp Due,
    string State, string DueOn, Money? SetOff = null);

/// <summary>Changes eMSPs of one roaming partner. What is left out stays as it is.</summary>
/// <param name="Connection">The connection's name.</param>
/// <param name="Parties">Parties such as `FR-ABC`. A hub's unknown ones are added. With a tax
/// treatment, that needs `enabled`.</param>
/// <param name="Enabled">Whether their drivers may charge.</param>
/// <param name="Plan">Behind a hub, the name of their own plan; "" for that of the connection.
/// </param>
/// <param name="Limit">The limit on what each of them owes.</param>
/// <param name="NoLimit">Whether to remove that limit.</param>
/// <param name="ReverseCharge">Whether they are billed without tax. It applies to the whole open
/// month, and to all their connections.</param>
/// <param name="CorrectMonth">A closed month, such as 202701, whose sales get their present tax
/// treatment. The open month gets a credit and a new sale for each one that differs.</param>
public sealed record SetOutsidePartiesRequest(
    string Connection, string[] Parties, bool? Enabled = null, string? Plan = null,
    Money? Limit = null, bool? NoLimit = null, bool? ReverseCharge = null,
    int? CorrectMonth = null);

/// <summary>Records how much of an outside eMSP's payment is settled.</summary>
/// <param name="Reference">The payment's reference.</param>
/// <param name="Paid">The sum so far, which replaces the earlier one. Default: the total. Bank
/// entries count anyway, and those that it may include do not count twice.</param>
public sealed record SettleOutsideRequest(string Reference, Money? Paid = null);
