using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>A company's invoices for one closed settlement period.</summary>
/// <param name="Period">The number of the period.</param>
/// <param name="Items">The invoices and credit notes from this company, issued or not.</param>
/// <param name="Expected">Those that the other companies should send to this company. In each
/// currency, the totals of `items` minus those of `expected` equal the position on the
/// ledger, without those of rebates.</param>
public sealed record InvoiceListAnswer(
    int Period, InvoiceAnswer[] Items, ExpectedInvoiceAnswer[] Expected);

/// <summary>The invoices that are not issued yet.</summary>
/// <param name="Items">The periods that have drafts, and then the months, the oldest first.</param>
/// <param name="Complete">False while the node cannot read the newest period or month. An older one
/// that it cannot read, for example after pruning, is left out.</param>
public sealed record InvoiceDraftsAnswer(PeriodDraftsAnswer[] Items, bool Complete);

/// <summary>A closed period that has drafts.</summary>
/// <param name="Period">Its number. For roaming partners, a month such as 202701.</param>
/// <param name="Outside">Whether it is such a month.</param>
/// <param name="Drafts">The number of its drafts, including those that have problems.</param>
public sealed record PeriodDraftsAnswer(int Period, bool Outside, int Drafts);

/// <summary>An invoice, or a credit note if its total is negative.</summary>
/// <param name="Number">The document's number. A draft has the number that it will get.</param>
/// <param name="Buyer">The ID of the company that receives it.</param>
/// <param name="Untaxed">Whether it holds the charges that have no tax rate.</param>
/// <param name="IssuedOn">The issue date, such as 2027-01-04; null for a draft.</param>
/// <param name="Amounts">Its sums.</param>
/// <param name="Files">The names of its files.</param>
/// <param name="Problems">What you must correct before you can issue it.</param>
/// <param name="Warnings">What you should check before you issue or send it.</param>
/// <param name="Cancels">The number of the document that it cancels. Its amounts are the opposite.
/// </param>
/// <param name="Replaces">The number of the canceled document whose place it takes.</param>
/// <param name="CanceledBy">The number of the document that has canceled it.</param>
/// <param name="Rebate">Whether it is a rebate or another adjustment, which is not netted.</param>
/// <param name="Adjustment">The payment reference, if it is the credit of a single charge.</param>
/// <param name="Outside">Whether it is for a roaming partner, which pays it by transfer.</param>
public sealed record InvoiceAnswer(
    string Number,
    string Buyer,
    bool Untaxed,
    string? IssuedOn,
    InvoiceAmountsAnswer Amounts,
    InvoiceFilesAnswer Files,
    string[] Problems,
    string[] Warnings,
    string? Cancels = null,
    string? Replaces = null,
    string? CanceledBy = null,
    bool Rebate = false,
    string? Adjustment = null,
    bool Outside = false);

/// <summary>The sums of an invoice. Those of a credit note are negative.</summary>
/// <param name="Net">The amount without tax.</param>
/// <param name="Tax">The tax, rounded once for each rate.</param>
/// <param name="Rounding">The difference to the ledger, which rounds each charge.</param>
/// <param name="Total">The sum of the three, which equals the charges on the ledger.</param>
public sealed record InvoiceAmountsAnswer(Money Net, Money Tax, Money Rounding, Money Total);

/// <summary>The names of an invoice's files.</summary>
/// <param name="Pdf">The readable document.</param>
/// <param name="Ubl">The EN 16931 document; null for a draft, and for a currency with three
/// decimals.</param>
/// <param name="Annex">The list of its charges, as CSV.</param>
/// <param name="NotaFiscal">The data for a nota fiscal, as CSV; null outside Brazil.</param>
/// <param name="DraftUbl">A draft's EN 16931 document, which is only for validation.</param>
public sealed record InvoiceFilesAnswer(
    string Pdf, string? Ubl, string Annex, string? NotaFiscal, string? DraftUbl = null);

/// <summary>An invoice or credit note that another company should send.</summary>
/// <param name="Seller">The ID of that company.</param>
/// <param name="Untaxed">Whether it holds the charges that have no tax rate.</param>
/// <param name="Amounts">Its sums.</param>
/// <param name="Rebate">Whether it is a rebate or another adjustment.</param>
/// <param name="Adjustment">The payment reference, if it is the credit of a single charge.</param>
public sealed record ExpectedInvoiceAnswer(
    string Seller, bool Untaxed, InvoiceAmountsAnswer Amounts, bool Rebate = false,
    string? Adjustment = null);

/// <summary>A request to issue the drafts of a period that have no problems.</summary>
/// <param name="Buyer">Issue only the invoices to this company. Default: all.</param>
/// <param name="Language">`en` or `pt`. Default: `pt` for a buyer in Brazil or Portugal, and
/// otherwise `en`.</param>
/// <param name="Replace">The number of an issued invoice. It is canceled and issued again with
/// today's company details, and no draft is issued.</param>
/// <param name="NotIssued">Confirms that these documents were not issued before. It is required for
/// a period that ended before the node was restored or lost data.</param>
public sealed record IssueInvoicesRequest(
    string? Buyer = null, string? Language = null, string? Replace = null, bool NotIssued = false);
