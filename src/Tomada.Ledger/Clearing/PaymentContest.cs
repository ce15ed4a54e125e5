using System.Collections.Immutable;
using System.Globalization;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// The creditor says that a reported payment has not come: members that are no party decide.
/// </summary>
/// <param name="Period">A closed period.</param>
/// <param name="Number">The payment.</param>
/// <param name="Evidence">SHA-256 of what the creditor shows for it.</param>
public sealed record DenyPayment(int Period, int Number, Digest Evidence) : Body
{
    public static new Codec<DenyPayment> Codec { get; } = RecordCodec<DenyPayment>.Versioned(1)
        .Field(1, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Field(2, "number", x => x.Number, Codecs.Int(1, LedgerLimits.MembersMax * 10))
        .Field(3, "evidence", x => x.Evidence, Digest.Codec);
}

/// <summary>
/// A member that is no party to a contested payment decides with others; the last word of each
/// counts.
/// </summary>
/// <param name="Period">A closed period.</param>
/// <param name="Number">The payment.</param>
/// <param name="IsPaid">Whether the money has gone to its creditor.</param>
public sealed record VotePayment(int Period, int Number, bool IsPaid) : Body
{
    public static new Codec<VotePayment> Codec { get; } = RecordCodec<VotePayment>.Versioned(1)
        .Field(1, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Field(2, "number", x => x.Number, Codecs.Int(1, LedgerLimits.MembersMax * 10))
        .Field(3, "isPaid", x => x.IsPaid, Codecs.Bool);
}

/// <summary>A payment was denied; without votes until then it counts as not paid.</summary>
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

/// <summary>What a member says of a payment between two others.</summary>
public sealed record PaymentVote(CompanyId Company, bool IsPaid) : IVote
{
    public static Codec<PaymentVote> Codec { get; } = RecordCodec<PaymentVote>.Part()
        .Field(1, "company", x => x.Company, CompanyId.Codec)
        .Field(2, "isPaid", x => x.IsPaid, Codecs.Bool);
}

/// <summary>What was said of a payment that its creditor did not confirm.</summary>
/// <param name="Denial">What the creditor shows; absent while it is silent.</param>
/// <param name="Votes">Ordered by company.</param>
/// <param name="EndedAt">Block time of the decision that it was not paid.</param>
/// <param name="ReportedAgainAt">Block time of the debtor's last report after that decision. From
/// then on members can vote again. Absent before edition 3.</param>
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
