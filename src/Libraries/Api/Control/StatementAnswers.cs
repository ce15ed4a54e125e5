using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>The totals and the remittance advice of this company for a settlement period.</summary>
/// <param name="Totals">The totals for each partner and tax rate.</param>
/// <param name="Advice">The remittance advice; empty until the period is closed.</param>
public sealed record StatementSummaryAnswer(PartnerTotalAnswer[] Totals, AdviceRowAnswer[] Advice);

/// <summary>
/// The sum of a statement's lines for one partner and tax rate. Credit notes are negative.
/// </summary>
/// <param name="Partner">The other company.</param>
/// <param name="Side">RECEIVABLE, PAYABLE, or OWN for sessions at the company's own EVSEs.</param>
/// <param name="Kind">What was charged: CDR, NO_SHOW or PENALTY.</param>
/// <param name="CreditNote">Whether the lines return amounts of earlier periods.</param>
/// <param name="TaxRate">The tax rate in percent; null if there is none.</param>
/// <param name="ReverseCharge">Whether the buyer accounts for the tax.</param>
/// <param name="Lines">The number of lines. A line with several rates counts for each.</param>
/// <param name="EnergyWh">The energy.</param>
/// <param name="EnergyNet">The part of the net amount that pays for energy.</param>
/// <param name="Net">The amount without tax.</param>
/// <param name="Tax">The tax.</param>
/// <param name="Total">The amount with tax.</param>
/// <param name="Position">The effect on the company's position: negative if it owes.</param>
public sealed record PartnerTotalAnswer(
    string Partner,
    string Side,
    string Kind,
    bool CreditNote,
    double? TaxRate,
    bool ReverseCharge,
    int Lines,
    long EnergyWh,
    Money EnergyNet,
    Money Net,
    Money Tax,
    Money Total,
    Money Position);

/// <summary>
/// One part of an open item, and what clears it. An open item is everything that the company
/// charged a partner in the period, or everything that the partner charged it. Amounts are positive
/// if the company is owed them.
/// </summary>
/// <param name="Partner">The other company.</param>
/// <param name="Side">RECEIVABLE or PAYABLE.</param>
/// <param name="ItemTotal">The whole open item; null for LOSS_SHARING.</param>
/// <param name="ClearedBy">OFFSET against the same partner, NETTING against other partners, a
/// PAYMENT, or LOSS_SHARING for a payment that was added because another was not made.</param>
/// <param name="Amount">The part that is cleared.</param>
/// <param name="Payment">The payment; null for OFFSET and NETTING.</param>
public sealed record AdviceRowAnswer(
    string Partner,
    string Side,
    Money? ItemTotal,
    string ClearedBy,
    Money Amount,
    AdvicePaymentAnswer? Payment);

/// <summary>A payment in a remittance advice.</summary>
/// <param name="Reference">The payment reference.</param>
/// <param name="ShortReference">The same reference in the form of ISO 11649.</param>
/// <param name="From">The company that pays.</param>
/// <param name="To">The company that is paid.</param>
/// <param name="Amount">The whole payment.</param>
/// <param name="State">The state of the payment on the ledger, such as CONFIRMED.</param>
public sealed record AdvicePaymentAnswer(
    string Reference, string ShortReference, string From, string To, Money Amount, string State);

/// <summary>The result of comparing a company's books with a settlement period.</summary>
/// <param name="Matches">Whether there is no difference.</param>
/// <param name="Rows">The number of rows that were read.</param>
/// <param name="Skipped">The number of rows that were skipped as totals.</param>
/// <param name="Signs">How the amounts were read: CHARGES_POSITIVE, PAYABLES_NEGATIVE,
/// RECEIVABLES_DEBITED or PAYABLES_DEBITED. A debit is positive.</param>
/// <param name="DifferenceCount">The number of differences, including any that are not
/// listed.</param>
/// <param name="Differences">The differences.</param>
/// <param name="Totals">The sums for each currency.</param>
public sealed record ReconciliationAnswer(
    bool Matches,
    int Rows,
    int Skipped,
    string Signs,
    int DifferenceCount,
    BookDifferenceAnswer[] Differences,
    BookTotalAnswer[] Totals);

/// <summary>A difference between the books and the ledger.</summary>
/// <param name="Kind">MISSING from the books, UNKNOWN to the ledger, DIFFERENT or
/// DUPLICATE.</param>
/// <param name="Id">The session or leg.</param>
/// <param name="Line">The first line of the file; null for MISSING.</param>
/// <param name="Books">The amount in the books; null for MISSING.</param>
/// <param name="Ledger">The amount on the ledger; null for UNKNOWN and DUPLICATE.</param>
public sealed record BookDifferenceAnswer(
    string Kind, string Id, int? Line, Money? Books, Money? Ledger);

/// <summary>The sums of one currency.</summary>
/// <param name="Books">The sum of the books.</param>
/// <param name="Ledger">The sum of the ledger, with the same signs.</param>
public sealed record BookTotalAnswer(Money Books, Money Ledger);
