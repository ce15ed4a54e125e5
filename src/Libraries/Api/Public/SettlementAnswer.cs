using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Api.Public;

/// <summary>A settlement period and the amounts that companies owe for it.</summary>
/// <param name="Period">The period number, as text.</param>
/// <param name="State">The state of the period.</param>
/// <param name="Currency">The first of `currencies`. Empty if there are none.</param>
/// <param name="Currencies">The currencies of its positions.</param>
/// <param name="From">The block time at which it opened.</param>
/// <param name="Until">The block time at which it was cut off. Absent while it is open.</param>
/// <param name="Positions">Each company's net position. A positive amount is received. The
/// positions sum to zero in each currency.</param>
/// <param name="Payments">The payments that settle the positions.</param>
/// <param name="Transaction">The ClosePeriod transaction, if a member closed the period.</param>
/// <param name="Debts">The debts before netting, by debtor, creditor and currency. Absent in lists,
/// before the period is netted, and if the debts that this node computed do not add up to the
/// positions.</param>
/// <param name="Month">The calendar month whose end closed the period, such as 2026-11. Absent if
/// the rules did not set calendar months.</param>
/// <param name="TimeZone">The time zone of that month.</param>
public sealed record SettlementAnswer(
    string Period,
    PeriodState State,
    string Currency,
    string[] Currencies,
    Timestamp From,
    Timestamp? Until,
    IEnumerable<LedgerRecord<Position>> Positions,
    IEnumerable<PaymentAnswer> Payments,
    TransactionId? Transaction,
    IEnumerable<DebtAnswer>? Debts,
    string? Month = null,
    string? TimeZone = null);

/// <summary>The total that one company owed another in one period and currency.</summary>
/// <param name="From">The debtor.</param>
/// <param name="To">The creditor.</param>
/// <param name="Amount">The sum of CDRs, penalties, fees and credits. Always positive.</param>
public sealed record DebtAnswer(CompanyId From, CompanyId To, Money Amount);

/// <summary>An amount that a period netted between two companies.</summary>
/// <param name="Kind">`CDR`, `NO_SHOW` or `PENALTY`: the kind of the charge.</param>
/// <param name="Id">The id of the CDR, or of the leg for a no-show fee or a penalty. Empty
/// while its trip is withheld.</param>
/// <param name="From">The company that owes the amount.</param>
/// <param name="To">The company that is owed the amount.</param>
/// <param name="Amount">The netted amount. It is never negative.</param>
/// <param name="At">When the session, leg or dispute ended.</param>
/// <param name="Original">The whole charge, if the amount is only a part or a refund of it.</param>
/// <param name="Refunds">For a refund, the earlier period that netted the charge.</param>
public sealed record SettlementItemAnswer(
    string Kind, string Id, CompanyId From, CompanyId To, Money Amount, Timestamp At,
    Money? Original, string? Refunds);

/// <summary>A payment between two companies. The money is transferred outside Tomada.</summary>
/// <param name="Number">The payment's number in its period, starting at 1.</param>
/// <param name="From">The payer.</param>
/// <param name="To">The payee.</param>
/// <param name="Amount">The amount to pay.</param>
/// <param name="State">The state of the payment.</param>
/// <param name="Reference">The hash of the payment reference.</param>
/// <param name="Kind">`LOSS` is a debtor's share of a payment that it did not make. `COVER` pays
/// that payment's creditor instead. `KEPT` is an unpaid payment whose loss stays with its creditor.
/// Absent for an ordinary payment.</param>
public sealed record PaymentAnswer(
    int Number, CompanyId From, CompanyId To, Money Amount, PaymentState State, Digest? Reference,
    PaymentKind? Kind = null);
