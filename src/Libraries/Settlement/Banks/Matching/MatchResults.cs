using System.Collections.Immutable;
using System.Globalization;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Settlement.Banks.Matching;

/// <summary>What the bank's entries show about a payment.</summary>
public enum MatchResult
{
    /// <summary>The journal has no entry for it.</summary>
    None,

    /// <summary>The bank has announced a transfer, but has not booked it.</summary>
    Pending,

    /// <summary>The entries add up to its amount.</summary>
    Paid,

    Overpaid,
    Underpaid,

    /// <summary>The money went back, by a return, a reversal or a refund.</summary>
    Returned,

    /// <summary>The full amount was sent, but a fee was taken from it.</summary>
    FeeDeducted,

    /// <summary>The payee has only debits for it, or the payer only credits.</summary>
    WrongDirection,

    /// <summary>The bank paid it, but its report was withdrawn or found to be wrong.</summary>
    NotOnLedger,

    WrittenOff,

    /// <summary>Other payments have replaced it, because its loss was shared.</summary>
    Replaced,

    /// <summary>At least one entry has an <see cref="EntryProblem"/>.</summary>
    Unclear,

    TooManyEntries,
}

/// <summary>Why an entry needs a person's decision.</summary>
public enum EntryProblem
{
    /// <summary>It is not on one of the company's accounts.</summary>
    OtherAccount = 1,

    /// <summary>It went to an account that is not listed for the payee.</summary>
    OtherPayee,

    OtherCurrency,

    /// <summary>It covers several transfers or payments, and is not the sum of those it names.
    /// </summary>
    SharedTransfer,

    AmbiguousReference,

    /// <summary>It is a reversal with the sign of the payment itself.</summary>
    ReversalSign,

    /// <summary>It may undo a transfer of the payment.</summary>
    PossibleReturn,

    /// <summary>The file contradicts itself.</summary>
    Contradictory,

    NoReference,
    DamagedReference,

    /// <summary>It names a payment that this company neither makes nor receives.</summary>
    UnknownReference,

    /// <summary>Another file may list the same transfer, where it counts for another payment.
    /// </summary>
    PossibleDuplicate,
}

/// <summary>The transaction that the bank's entries justify.</summary>
public enum MatchStep
{
    None,
    Report,
    Confirm,
}

/// <summary>Why a payment must not go into a new payment file.</summary>
public enum PaymentHold
{
    Reported = 1,

    /// <summary>The bank has paid it, or has announced the transfer.</summary>
    Paid,

    /// <summary>An entry may already have paid all or part of it.</summary>
    NeedsReview,

    InFile,
    InPixCode,

    /// <summary>It was reported and found unpaid, and the journal has no return.</summary>
    FoundUnpaid,

    /// <summary>The journal comes from a backup, which may lack a payment file.</summary>
    Restored,

    /// <summary>It is a share of a loss, and the payment that it replaced was ordered or paid.
    /// </summary>
    ReplacesOrdered,

    /// <summary>The payee is late with a payment to this company.</summary>
    PayeeLate,

    /// <summary>It is an adjustment that may return money which never arrived.</summary>
    NotReceived,
}

/// <summary>What an entry has in common with a suggested payment.</summary>
public enum SuggestionReason
{
    Amount = 1,
    Name,
    Account,
}

/// <summary>The part of an entry that belongs to one payment.</summary>
/// <param name="Entry">The entry.</param>
/// <param name="Amount">Minor units of the payment's currency; negative if they went back.</param>
/// <param name="Problem">Why it does not count without a decision.</param>
public sealed record EntryShare(JournalEntry Entry, long Amount, EntryProblem? Problem = null);

/// <summary>Payments that an entry may have paid.</summary>
public sealed record Suggestion(
    ImmutableArray<OwnPayment> Payments, ImmutableArray<SuggestionReason> Reasons);

/// <summary>An entry that belongs to no payment until a person decides.</summary>
public sealed record UnmatchedEntry(
    JournalEntry Entry, EntryProblem Problem, ImmutableArray<Suggestion> Suggestions);

/// <summary>A payment, and what follows from its entries.</summary>
public sealed record PaymentMatch(OwnPayment Own, MatchResult Result, Money Booked)
{
    /// <summary>The entries that count, are pending or have a problem, the oldest first.</summary>
    public ImmutableArray<EntryShare> Shares { get; init; } = [];

    /// <summary>The number of transfers from the payer to the payee.</summary>
    public int Transfers { get; init; }

    /// <summary>The number of transfers that went back.</summary>
    public int Returns { get; init; }

    /// <summary>Whether entries of different files counted as one transfer, but may be two.
    /// </summary>
    public bool IsCountUncertain { get; init; }

    public bool HasPending { get; init; }

    /// <summary>Whether an unmatched entry is suggested for it.</summary>
    public bool IsSuggested { get; init; }

    public MatchStep Step { get; init; }

    public bool NeedsReview { get; init; }

    /// <summary>Null if the company can pay it now, or does not owe it.</summary>
    public PaymentHold? Hold { get; init; }

    /// <summary>Its orders, the oldest first.</summary>
    public ImmutableArray<PaymentOrder> Orders { get; init; } = [];

    /// <summary>Whether this company still owes it.</summary>
    public bool IsOwed => !Own.IsIncoming && Own.Payment.IsOpen;

    /// <summary>The minor units that were settled without any of the entries.</summary>
    public long SettledElsewhere { get; init; }

    /// <summary>The minor units that the entries and the amount recorded by hand have paid.
    /// </summary>
    public long Received { get; init; } = Own.ByHand.Amount;

    /// <summary>What the entries must add up to.</summary>
    public Money Expected =>
        Own.Payment.Amount with { Amount = Own.Payment.Amount.Amount - SettledElsewhere };

    /// <summary>The amount of another transfer: all of it, or what a partial payment left.
    /// </summary>
    public Money Remainder =>
        Booked.Amount > 0 && Booked.Amount < Expected.Amount ? Expected - Booked : Expected;

    /// <summary>Summarizes the entries. A dismissal lasts until this changes.</summary>
    public string Evidence => FormattableString.Invariant(
        $"{Result} {Booked} {Transfers} {Returns} {Shares.Count(x => x.Problem is not null)}");

    /// <summary>Summarizes all signs of a transfer. An order waits until this changes.</summary>
    public string Signs => $"{Evidence} {HasPending} {IsSuggested} {Own.IsReported}";

    /// <summary>Adds the orders, restores and holds. A release lasts until this changes.</summary>
    public string Situation => FormattableString.Invariant($"{Signs} {Orders.Length} ")
        + Own.Loss.Id?.ToString(CultureInfo.InvariantCulture) + Own.PayeeHold;

    /// <summary>Returns the transaction of <see cref="Step"/>, if it has one.</summary>
    public Body? ToBody() => Step switch
    {
        MatchStep.Report => new ReportPayment(Own.Id.Period, Own.Id.Number, Own.Reference.Hash),
        MatchStep.Confirm => new ConfirmPayment(
            Own.Id.Period, Own.Id.Number, Own.Payment.ReferenceHash ?? Own.Reference.Hash),
        _ => null,
    };
}

/// <summary>The result of matching a journal with the ledger.</summary>
/// <param name="Payments">The open payments and all that have entries, the oldest first.</param>
/// <param name="Unmatched">The entries that need a decision and belong to no payment.</param>
public sealed record BankMatches(
    ImmutableArray<PaymentMatch> Payments, ImmutableArray<UnmatchedEntry> Unmatched);
