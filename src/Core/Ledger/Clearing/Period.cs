using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>The life of a settlement period.</summary>
public enum PeriodState
{
    Open = 1,

    /// <summary>Positions are fixed and payments instructed.</summary>
    Closed = 2,

    /// <summary>No payment is open any more.</summary>
    Final = 3,

    /// <summary>
    /// What was accepted before its end is being netted; positions and payments still grow.
    /// </summary>
    CutOff = 4,
}

/// <summary>The life of a payment between two members.</summary>
public enum PaymentState
{
    Instructed = 1,
    Reported = 2,
    Confirmed = 3,

    /// <summary>Its time was over before its debtor reported it.</summary>
    Overdue = 4,

    /// <summary>Its time was over, its debtor reported it, and its creditor has not confirmed
    /// it.</summary>
    Contested = 5,

    /// <summary>End: it was not paid, and other payments stand for its loss.</summary>
    Returned = 6,

    /// <summary>End: it was not paid, and a quorum of members wrote it off.</summary>
    WrittenOff = 7,

    /// <summary>End: no money moves, because a debt in the other direction canceled it.</summary>
    SetOff = 8,
}

/// <summary>What made a payment that netting did not make, or that stays as it is.</summary>
public enum PaymentKind
{
    /// <summary>
    /// A debtor's share of what it did not pay, owed to whom it owed before netting. Nothing nets
    /// it any more.
    /// </summary>
    Loss = 1,

    /// <summary>Who bears a loss makes whole whom netting had paired with the debtor.</summary>
    Cover = 2,

    /// <summary>
    /// Its loss stays with its creditor: the debtor owed nobody else, there is no room for more
    /// payments, or nobody knows who owed whom.
    /// </summary>
    Kept = 3,

    /// <summary>
    /// A former or overdue member pays a company that it owed before netting. Its loss stays with
    /// that company.
    /// </summary>
    Direct = 4,
}

/// <summary>
/// The net amount that a company owes (negative) or is owed (positive) after netting.
/// </summary>
public sealed record Position(CompanyId Company, Money Net)
{
    public static Codec<Position> Codec { get; } = RecordCodec<Position>.Part()
        .Field(1, "company", x => x.Company, CompanyId.Codec)
        .Field(2, "net", x => x.Net, Money.Codec);
}

/// <summary>
/// A payment that settles a period. Netting n companies creates at most n − 1 payments per
/// currency. Further payments can replace one that was not made.
/// </summary>
public sealed record Payment(
    int Number,
    CompanyId From,
    CompanyId To,
    Money Amount,
    PaymentState State,
    Digest? ReferenceHash,
    PaymentKind? Kind = null)
{
    public static Codec<Payment> Codec { get; } = RecordCodec<Payment>.Part()
        .Field(1, "number", x => x.Number, Codecs.Int(1, LedgerLimits.MembersMax * 10))
        .Field(2, "from", x => x.From, CompanyId.Codec)
        .Field(3, "to", x => x.To, CompanyId.Codec)
        .Field(4, "amount", x => x.Amount, Money.Codec)
        .Field(5, "state", x => x.State, Codecs.Enum<PaymentState>())
        .OptionalValue(6, "referenceHash", x => x.ReferenceHash, Digest.Codec)
        .OptionalValue(7, "kind", x => x.Kind, Codecs.Enum<PaymentKind>());

    /// <summary>Whether its amount is still owed.</summary>
    public bool IsOpen => State is PaymentState.Instructed or PaymentState.Reported
        or PaymentState.Overdue or PaymentState.Contested;
}

/// <summary>A settlement period on the ledger.</summary>
/// <param name="Number">The period number.</param>
/// <param name="State">The state of the period.</param>
/// <param name="From">The block time at which it opened.</param>
/// <param name="Until">The block time at which it was cut off. Absent while it is open.</param>
/// <param name="Positions">The net positions, ordered by currency and then by company. They sum to
/// zero in each currency.</param>
/// <param name="Payments">The payments, numbered from 1. Those from netting come first, followed by
/// those that were added when losses were shared.</param>
/// <param name="Month">The calendar month whose end closed the period, such as 2026-11. Absent
/// while the period is open, and if the rules did not set calendar months.</param>
/// <param name="TimeZone">The time zone of that month.</param>
public sealed record Period(
    int Number,
    PeriodState State,
    Timestamp From,
    Timestamp? Until,
    ImmutableArray<Position> Positions,
    ImmutableArray<Payment> Payments,
    string? Month = null,
    string? TimeZone = null)
{
    public static Codec<Period> Codec { get; } = RecordCodec<Period>.Versioned(1)
        .Field(1, "number", x => x.Number, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Field(2, "state", x => x.State, Codecs.Enum<PeriodState>())
        .Field(3, "from", x => x.From, Timestamp.Codec)
        .OptionalValue(4, "until", x => x.Until, Timestamp.Codec)
        .Field(
            5,
            "positions",
            x => x.Positions,
            Codecs.List(Position.Codec, 0, LedgerLimits.MembersMax * 10))
        .Field(
            6,
            "payments",
            x => x.Payments,
            Codecs.List(Payment.Codec, 0, LedgerLimits.MembersMax * 10))
        .Optional(7, "month", x => x.Month, Codecs.Text(7, 7))
        .Optional(8, "timeZone", x => x.TimeZone, Codecs.Text(1, 64));
}

/// <summary>The books that a company has in each currency.</summary>
public enum AccountKind
{
    /// <summary>
    /// What it owes (credit) and is owed (debit) for accepted CDRs not yet netted.
    /// </summary>
    Clearing = 1,

    /// <summary>CDRs that are issued or acknowledged but not accepted.</summary>
    Suspense = 2,

    /// <summary>Net positions instructed and not yet confirmed as paid.</summary>
    Settlement = 3,

    /// <summary>What it has paid and received outside the ledger.</summary>
    Paid = 4,

    /// <summary>Payments that were written off: never paid (credit) or received (debit).</summary>
    WrittenOff = 5,
}

/// <summary>A ledger account, identified by its company, kind and currency.</summary>
public readonly record struct AccountId(CompanyId Company, AccountKind Kind, Currency Currency)
    : IComparable<AccountId>
{
    public static Codec<AccountId> Codec { get; } = RecordCodec<AccountId>.Part()
        .Field(1, "company", x => x.Company, CompanyId.Codec)
        .Field(2, "kind", x => x.Kind, Codecs.Enum<AccountKind>())
        .Field(3, "currency", x => x.Currency, Currency.Codec);

    public int CompareTo(AccountId other)
    {
        int order = Company.CompareTo(other.Company);
        order = order != 0 ? order : ((int)Kind).CompareTo((int)other.Kind);
        return order != 0 ? order : Currency.CompareTo(other.Currency);
    }

    public static bool operator <(AccountId left, AccountId right) => left.CompareTo(right) < 0;

    public static bool operator >(AccountId left, AccountId right) => left.CompareTo(right) > 0;

    public static bool operator <=(AccountId left, AccountId right) => left.CompareTo(right) <= 0;

    public static bool operator >=(AccountId left, AccountId right) => left.CompareTo(right) >= 0;
}

/// <summary>Sums of an account in minor units; both only grow.</summary>
public sealed record Account(long Debits, long Credits)
{
    public static Codec<Account> Codec { get; } = RecordCodec<Account>.Versioned(1)
        .Field(1, "debits", x => x.Debits, Codecs.Long(0, long.MaxValue))
        .Field(2, "credits", x => x.Credits, Codecs.Long(0, long.MaxValue));
}

/// <summary>
/// A double-entry posting, which debits one account and credits another by the same amount.
/// </summary>
public sealed record Posting(AccountId Debit, AccountId Credit, Money Amount)
{
    public static Codec<Posting> Codec { get; } = RecordCodec<Posting>.Part()
        .Field(1, "debit", x => x.Debit, AccountId.Codec)
        .Field(2, "credit", x => x.Credit, AccountId.Codec)
        .Field(3, "amount", x => x.Amount, Money.Codec);
}

/// <summary>A pending transfer: what a leg's home company may come to owe for it.</summary>
/// <param name="Leg">The leg; one hold each.</param>
/// <param name="Home">Whose limit it counts against.</param>
/// <param name="Amount">The leg's price cap.</param>
public sealed record Hold(LegId Leg, CompanyId Home, Money Amount)
{
    public static Codec<Hold> Codec { get; } = RecordCodec<Hold>.Versioned(1)
        .Field(1, "leg", x => x.Leg, LegId.Codec)
        .Field(2, "home", x => x.Home, CompanyId.Codec)
        .Field(3, "amount", x => x.Amount, Money.Codec);
}
