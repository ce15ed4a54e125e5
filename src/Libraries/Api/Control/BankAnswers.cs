using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>The result of comparing the bank journal with the ledger.</summary>
/// <param name="Payments">The company's open payments, and closed ones that need review.</param>
/// <param name="Unmatched">The entries that need a decision and belong to no payment.</param>
/// <param name="Decided">The entries that a person accepted or dismissed, newest first.</param>
/// <param name="Omitted">The payments and unmatched entries that did not fit the lists.</param>
/// <param name="ChecksAccount">Whether the company has listed its own account. If not, entries
/// count only while the journal has a single account.</param>
/// <param name="CanWithdraw">Always true.</param>
public sealed record BankReviewAnswer(
    BankPaymentAnswer[] Payments,
    BankEntryAnswer[] Unmatched,
    BankEntryAnswer[] Decided,
    int Omitted,
    bool ChecksAccount,
    bool CanWithdraw);

/// <summary>A payment, and what the bank's entries show about it.</summary>
/// <param name="Reference">Its reference.</param>
/// <param name="ShortReference">The same reference in its ISO 11649 form.</param>
/// <param name="Period">Its settlement period.</param>
/// <param name="Payment">The ledger's record.</param>
/// <param name="IsIncoming">Whether this company is the payee.</param>
/// <param name="Result">`NONE`, `PENDING`, `PAID`, `OVERPAID`, `UNDERPAID`, `RETURNED`,
/// `FEE_DEDUCTED`, `WRONG_DIRECTION`, `NOT_ON_LEDGER`, `WRITTEN_OFF`, `REPLACED`, `UNCLEAR` or
/// `TOO_MANY_ENTRIES`.</param>
/// <param name="Booked">The sum of the entries that count, from the payer to the payee.</param>
/// <param name="Step">The transaction that the entries justify: `NONE`, `REPORT` or
/// `CONFIRM`.</param>
/// <param name="NeedsReview">Whether a person must look at it.</param>
/// <param name="IsCountUncertain">Whether entries of different files counted as one transfer, but
/// may be two.</param>
/// <param name="Entries">Its entries, oldest first.</param>
/// <param name="ToPay">The amount that a new payment file would order; null if none.</param>
/// <param name="Hold">Why a payment that this company owes stays out of new payment files:
/// `REPORTED`, `PAID`, `NEEDS_REVIEW`, `IN_FILE`, `IN_PIX_CODE`, `FOUND_UNPAID`, `RESTORED`,
/// `REPLACES_ORDERED`, `PAYEE_LATE` or `NOT_RECEIVED`.</param>
/// <param name="File">The ID of the latest payment file that has it.</param>
/// <param name="OffersPix">Whether the node can return a Pix code for it.</param>
/// <param name="Rebate">Whether it pays a rebate or another adjustment. Such a payment is not on
/// the ledger, and its number is always 1000.</param>
/// <param name="Outside">Whether it pays the invoice of a roaming partner. `rebate` is then true
/// too, because it is not on the ledger either. It needs no confirmation, so its step is `NONE`.
/// </param>
/// <param name="Expected">For such an invoice, its amount less the set-offs and the payments that
/// were recorded only by hand.</param>
public sealed record BankPaymentAnswer(
    string Reference,
    string ShortReference,
    int Period,
    Payment Payment,
    bool IsIncoming,
    string Result,
    Money Booked,
    string Step,
    bool NeedsReview,
    bool IsCountUncertain,
    BankEntryAnswer[] Entries,
    Money? ToPay,
    string? Hold,
    string? File,
    bool OffersPix,
    bool Rebate = false,
    bool Outside = false,
    Money? Expected = null);

/// <summary>An entry of the bank journal.</summary>
/// <param name="Id">Its ID.</param>
/// <param name="Day">The booking day, such as `2026-12-28`.</param>
/// <param name="Amount">The transferred amount; negative for a debit.</param>
/// <param name="Account">The account of its statement.</param>
/// <param name="Counterparty">The other party's name and account.</param>
/// <param name="Text">The start of its reference and remittance text.</param>
/// <param name="IsPending">Whether the bank has not booked it yet.</param>
/// <param name="IsReversal">Whether the bank marked it as a return or a reversal.</param>
/// <param name="Remark">The reason for a return, or a contradiction in the file.</param>
/// <param name="Problem">Why it needs a decision: `OTHER_ACCOUNT`, `OTHER_PAYEE`, `OTHER_CURRENCY`,
/// `SHARED_TRANSFER`, `AMBIGUOUS_REFERENCE`, `REVERSAL_SIGN`, `POSSIBLE_RETURN`, `CONTRADICTORY`,
/// `NO_REFERENCE`, `DAMAGED_REFERENCE`, `UNKNOWN_REFERENCE` or `POSSIBLE_DUPLICATE`.</param>
/// <param name="Suggestions">The payments that it may have paid, the best first.</param>
/// <param name="Assigned">The payments to which a person assigned it. It is empty if the entry was
/// dismissed, and null without a decision.</param>
public sealed record BankEntryAnswer(
    string Id,
    string? Day,
    Money Amount,
    string? Account,
    string? Counterparty,
    string Text,
    bool IsPending,
    bool IsReversal,
    string? Remark,
    string? Problem,
    BankSuggestionAnswer[] Suggestions,
    string[]? Assigned);

/// <summary>Payments that an entry may have paid.</summary>
/// <param name="References">Their references.</param>
/// <param name="Reasons">What agrees: `AMOUNT`, `ACCOUNT` or `NAME`.</param>
public sealed record BankSuggestionAnswer(string[] References, string[] Reasons);

/// <summary>The result of an import into the bank journal.</summary>
/// <param name="Files">Each file, and each member of a zip archive.</param>
/// <param name="Review">The result of matching, including these files.</param>
public sealed record BankImportAnswer(BankImportFileAnswer[] Files, BankReviewAnswer Review);

/// <summary>A file of an import.</summary>
/// <param name="Index">Its position in the request, from 0.</param>
/// <param name="Member">Its name in a zip archive.</param>
/// <param name="Entries">The number of its entries.</param>
/// <param name="Added">The number of entries that the journal did not have.</param>
/// <param name="Rejection">Why the file cannot be read.</param>
public sealed record BankImportFileAnswer(
    int Index, string? Member, int Entries, int Added, string? Rejection);

/// <summary>Selects the payments to report or confirm.</summary>
/// <param name="References">Default: all whose step is `REPORT` or `CONFIRM`.</param>
public sealed record BankSubmitRequest(string[]? References = null);

/// <summary>The reports and confirmations that the node submitted.</summary>
/// <param name="Submitted">Each transaction.</param>
/// <param name="Review">The result of matching afterward.</param>
public sealed record BankSubmitAnswer(BankSubmissionAnswer[] Submitted, BankReviewAnswer Review);

/// <summary>A report or a confirmation.</summary>
/// <param name="Payment">The payment before the transaction.</param>
/// <param name="Failure">Why the transaction was not applied; null if it was.</param>
public sealed record BankSubmissionAnswer(BankPaymentAnswer Payment, string? Failure);

/// <summary>A person's decision on an entry or a payment.</summary>
/// <param name="Action">`ACCEPT` assigns an entry to payments. `DISMISS` ignores an entry, or marks
/// a payment as reviewed. `RELEASE` allows another transfer for a payment. `UNDO` removes the
/// decision.</param>
/// <param name="Subject">An entry's ID or a payment's reference.</param>
/// <param name="References">For `ACCEPT`: the payments, in the order in which the entry pays
/// them.</param>
/// <param name="KeptBy">For `RELEASE` after only a part came back: `BANK` or `PAYEE`, whichever
/// kept the rest.</param>
public sealed record BankDecisionRequest(
    string Action, string Subject, string[]? References = null, string? KeptBy = null);

/// <summary>Requests a pain.001 file with the payments that the company can pay now.</summary>
/// <param name="Period">Only payments of this period. Default: all periods.</param>
/// <param name="Version">The pain.001 version, 3 or 9. Default: 9.</param>
/// <param name="ExecutionDate">The day on which the bank pays, such as `2026-12-28`. Default: the
/// next possible day.</param>
/// <param name="Accounts">The content of an accounts file, which needs the control token.
/// Default: the node's `accounts.json`.</param>
/// <param name="DryRun">Whether to list the payments without creating a file.</param>
public sealed record PaymentFileRequest(
    int? Period = null,
    int? Version = null,
    string? ExecutionDate = null,
    string? Accounts = null,
    bool DryRun = false);

/// <summary>The result of a request for a payment file.</summary>
/// <param name="File">The new file; null after a dry run, or if there is nothing to pay.</param>
/// <param name="Included">The payments in it.</param>
/// <param name="LeftOut">The other payments that the company owes.</param>
/// <param name="Warnings">What the bank may object to.</param>
public sealed record NewPaymentFileAnswer(
    PaymentFileAnswer? File,
    BankPaymentAnswer[] Included,
    LeftOutPaymentAnswer[] LeftOut,
    string[] Warnings);

/// <summary>A payment that is not in a new payment file.</summary>
/// <param name="Payment">The payment, with its `hold` if it has one.</param>
/// <param name="Obstacle">What the bank accounts lack for it.</param>
public sealed record LeftOutPaymentAnswer(BankPaymentAnswer Payment, string? Obstacle);

/// <summary>A pain.001 file that the node has created.</summary>
/// <param name="Id">Its `MsgId`.</param>
/// <param name="CreatedAt">When it was created.</param>
/// <param name="ExecutionDate">The day on which the bank is asked to pay.</param>
/// <param name="References">Its payments.</param>
/// <param name="Totals">Their sum in each currency.</param>
/// <param name="IsOutdated">Whether one of them has been paid, returned, lowered or released since.
/// Do not send such a file to the bank.</param>
public sealed record PaymentFileAnswer(
    string Id,
    Timestamp CreatedAt,
    string ExecutionDate,
    string[] References,
    Money[] Totals,
    bool IsOutdated);

/// <summary>Requests the Pix code of a payment.</summary>
/// <param name="Reference">The payment's reference.</param>
public sealed record PixCodeRequest(string Reference);

/// <summary>A Pix code that pays one payment.</summary>
/// <param name="Payload">The copy-and-paste text, which is also the content of the QR code.</param>
/// <param name="Amount">The amount.</param>
/// <param name="IsRepeated">Whether the node has returned this code before.</param>
/// <param name="Warning">Present if the payee's account was changed recently.</param>
public sealed record PixCodeAnswer(string Payload, Money Amount, bool IsRepeated, string? Warning);
