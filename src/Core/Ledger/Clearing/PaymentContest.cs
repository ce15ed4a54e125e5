using System.Collections.Immutable;
using System.Globalization;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// The creditor denies that a reported payment has arrived. The members that are not a party to the
/// payment then vote on it.
/// </summary>
/// <param name="Period">The number of a closed period.</param>
/// <param name="Number">The payment's number in that period.</param>
/// <param name="Evidence">The SHA-256 hash of the creditor's evidence.</param>
public sealed record DenyPayment(int Period, int Number, Digest Evidence) : Body
{
    public static new Codec<DenyPayment> Codec { get; } = RecordCodec<DenyPayment>.Versioned(1)
        .Field(1, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Field(2, "number", x => x.Number, Codecs.Int(1, LedgerLimits.MembersMax * 10))
        .Field(3, "evidence", x => x.Evidence, Digest.Codec);
}

/// <summary>
/// A member that is not a party to a contested payment votes on it. Each member's latest vote
/// counts.
/// </summary>
/// <param name="Period">The number of a closed period.</param>
/// <param name="Number">The payment's number in that period.</param>
/// <param name="IsPaid">Whether the payment was made to the creditor.</param>
public sealed record VotePayment(int Period, int Number, bool IsPaid) : Body
{
    public static new Codec<VotePayment> Codec { get; } = RecordCodec<VotePayment>.Versioned(1)
        .Field(1, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Field(2, "number", x => x.Number, Codecs.Int(1, LedgerLimits.MembersMax * 10))
        .Field(3, "isPaid", x => x.IsPaid, Codecs.Bool);
}

/// <summary>
/// The creditor denied a payment. It counts as unpaid unless enough members vote by the deadline
/// that it was paid.
/// </summary>
public sealed record PaymentDenied(int Period, int Number, Timestamp Until) : Effect
{
    public static new Codec<PaymentDenied> Codec { get; } = RecordCodec<PaymentDenied>.Part()
        .Field(1, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Field(2, "number", x => x.Number, Codecs.Int(1, LedgerLimits.MembersMax * 10))
        .Field(3, "until", x => x.Until, Timestamp.Codec);
}

/// <summary>A payment of a period. Written period/number.</summary>
public readonly record struct PaymentId(int Period, int Number) : IComparable<PaymentId>
{
    public static Codec<PaymentId> Codec { get; } = RecordCodec<PaymentId>.Part()
        .Field(1, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Field(2, "number", x => x.Number, Codecs.Int(1, LedgerLimits.MembersMax * 10));

    /// <summary>Reads what this type has written.</summary>
    public static PaymentId Parse(string text)
    {
        int slash = text.IndexOf('/', StringComparison.Ordinal);
        return new PaymentId(
            int.Parse(text.AsSpan(0, slash), CultureInfo.InvariantCulture),
            int.Parse(text.AsSpan(slash + 1), CultureInfo.InvariantCulture));
    }

    public int CompareTo(PaymentId other)
    {
        int order = Period.CompareTo(other.Period);
        return order != 0 ? order : Number.CompareTo(other.Number);
    }

    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"{Period}/{Number}");

    public static bool operator <(PaymentId left, PaymentId right) => left.CompareTo(right) < 0;

    public static bool operator >(PaymentId left, PaymentId right) => left.CompareTo(right) > 0;

    public static bool operator <=(PaymentId left, PaymentId right) => left.CompareTo(right) <= 0;

    public static bool operator >=(PaymentId left, PaymentId right) => left.CompareTo(right) >= 0;
}

/// <summary>A member's vote on a contested payment between two other companies.</summary>
public sealed record PaymentVote(CompanyId Company, bool IsPaid) : IVote
{
    public static Codec<PaymentVote> Codec { get; } = RecordCodec<PaymentVote>.Part()
        .Field(1, "company", x => x.Company, CompanyId.Codec)
        .Field(2, "isPaid", x => x.IsPaid, Codecs.Bool);
}

/// <summary>The denial and the votes for a payment that its creditor has not confirmed.</summary>
/// <param name="Denial">The SHA-256 hash of the creditor's evidence. Absent if the creditor has not
/// denied the payment.</param>
/// <param name="Votes">The votes, ordered by company.</param>
/// <param name="EndedAt">The block time at which the payment was found unpaid.</param>
/// <param name="ReportedAgainAt">The block time of the debtor's latest report after the payment was
/// found unpaid. From then on, members can vote again. Absent before edition 3.</param>
public sealed record PaymentContest(
    Digest? Denial,
    ImmutableArray<PaymentVote> Votes,
    Timestamp? EndedAt,
    Timestamp? ReportedAgainAt = null)
{
    public static Codec<PaymentContest> Codec { get; } = RecordCodec<PaymentContest>.Versioned(1)
        .OptionalValue(1, "denial", x => x.Denial, Digest.Codec)
        .Field(
            2, "votes", x => x.Votes, Codecs.List(PaymentVote.Codec, 0, LedgerLimits.MembersMax))
        .OptionalValue(3, "endedAt", x => x.EndedAt, Timestamp.Codec)
        .OptionalValue(4, "reportedAgainAt", x => x.ReportedAgainAt, Timestamp.Codec);
}
