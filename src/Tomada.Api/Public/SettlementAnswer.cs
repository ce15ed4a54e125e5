using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Api.Public;

/// <summary>A settlement period: what companies owe each other for it.</summary>
/// <param name="Period">Its name, unique on the ledger: its number.</param>
/// <param name="State">Where it stands.</param>
/// <param name="Currency">The first of its currencies; empty when there are none.</param>
/// <param name="Currencies">Those of its positions.</param>
/// <param name="From">Block time at which it opened.</param>
/// <param name="Until">Block time of its cut-off; absent while it is open.</param>
/// <param name="Positions">Positive when the company receives; they sum to zero in each
/// currency.</param>
/// <param name="Payments">The fewest that settle the positions.</param>
/// <param name="Transaction">The ClosePeriod.</param>
/// <param name="Debts">Who owed whom before netting, by debtor, creditor and currency. Absent in
/// lists, until the period is netted, and where this node cannot make exactly its positions of
/// them.</param>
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
    IEnumerable<DebtAnswer>? Debts);

/// <summary>All that one company owed another in a period, in one currency.</summary>
/// <param name="From">The debtor.</param>
/// <param name="To">The creditor.</param>
/// <param name="Amount">Bills, penalties, fees and credits; above zero.</param>
public sealed record DebtAnswer(CompanyId From, CompanyId To, Money Amount);

/// <summary>A payment between two companies; the money itself moves outside.</summary>
/// <param name="Number">From 1.</param>
/// <param name="From">Who pays.</param>
/// <param name="To">Who is paid.</param>
/// <param name="Amount">How much.</param>
/// <param name="State">Where it stands.</param>
/// <param name="Reference">Digest of the payment's own reference.</param>
public sealed record PaymentAnswer(
    int Number, CompanyId From, CompanyId To, Money Amount, PaymentState State, Digest? Reference);
