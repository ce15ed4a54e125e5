using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>
/// A private discount that a CPO gives to one eMSP. The ledger keeps clearing at the list price,
/// and the CPO pays the difference back as a <see cref="Rebate"/>.
/// </summary>
/// <param name="Cpo">The company that gives the discount.</param>
/// <param name="Emsp">The company that gets it.</param>
/// <param name="ProposedBy">One of the two.</param>
/// <param name="ProposedAt">The time of the proposal.</param>
/// <param name="From">Its start, unless it is accepted later.</param>
/// <param name="Until">Its end, if it has one.</param>
/// <param name="NoticeDays">The days from a notice to its end.</param>
/// <param name="PaymentDays">The days within which a rebate is paid.</param>
/// <param name="Rules">The prices. The first rule that matches a session applies.</param>
/// <param name="Reason">Why the price differs from the list price.</param>
/// <param name="ContractHash">The SHA-256 hash of a written contract.</param>
public sealed record Agreement(
    CompanyId Cpo,
    CompanyId Emsp,
    CompanyId ProposedBy,
    Timestamp ProposedAt,
    Timestamp From,
    Timestamp? Until,
    int NoticeDays,
    int PaymentDays,
    ImmutableArray<PriceRule> Rules,
    string Reason,
    Digest? ContractHash)
{
    public static Codec<Agreement> Codec { get; } = RecordCodec<Agreement>.Versioned(1)
        .Field(1, "cpo", x => x.Cpo, CompanyId.Codec)
        .Field(2, "emsp", x => x.Emsp, CompanyId.Codec)
        .Field(3, "proposedBy", x => x.ProposedBy, CompanyId.Codec)
        .Field(4, "proposedAt", x => x.ProposedAt, Timestamp.Codec)
        .Field(5, "from", x => x.From, Timestamp.Codec)
        .OptionalValue(6, "until", x => x.Until, Timestamp.Codec)
        .Field(7, "noticeDays", x => x.NoticeDays, Codecs.Int(0, PriceLimits.DaysMax))
        .Field(8, "paymentDays", x => x.PaymentDays, Codecs.Int(1, PriceLimits.DaysMax))
        .Field(9, "rules", x => x.Rules, Codecs.List(PriceRule.Codec, 1, PriceLimits.RulesMax))
        .Field(10, "reason", x => x.Reason, Codecs.Text(1, PriceLimits.ReasonBytesMax))
        .OptionalValue(11, "contractHash", x => x.ContractHash, Digest.Codec);

    public Digest Hash() => Digest.Tagged("tomada/v1/agreement", Codec.Encode(this));
}

/// <summary>The time in which an agreement applies to the sessions that end.</summary>
public sealed record AgreementSpan(Digest Agreement, Timestamp From, Timestamp Until)
{
    public static Codec<AgreementSpan> Codec { get; } = RecordCodec<AgreementSpan>.Part()
        .Field(1, "agreement", x => x.Agreement, Digest.Codec)
        .Field(2, "from", x => x.From, Timestamp.Codec)
        .Field(3, "until", x => x.Until, Timestamp.Codec);
}

/// <summary>The part of a rebate that has one currency and tax rate. The CPO owes it.</summary>
public sealed record RebateSum(
    int? RateMicros, bool IsReverseCharged, int Lines, Money Net, Money Tax)
{
    public static Codec<RebateSum> Codec { get; } = RecordCodec<RebateSum>.Part()
        .OptionalValue(1, "rateMicros", x => x.RateMicros, Codecs.Int(0, int.MaxValue))
        .Field(2, "isReverseCharged", x => x.IsReverseCharged, Codecs.Bool)
        .Field(3, "lines", x => x.Lines, Codecs.Int(1, int.MaxValue))
        .Field(4, "net", x => x.Net, Money.Codec)
        .Field(5, "tax", x => x.Tax, Money.Codec);
}

/// <summary>
/// What a CPO pays back for one period. Both nodes compute and sign it, and it is agreed if they
/// have signed the same.
/// </summary>
public sealed record Rebate(
    CompanyId Cpo,
    CompanyId Emsp,
    int Period,
    ImmutableArray<AgreementSpan> Spans,
    ImmutableArray<RebateSum> Sums,
    Digest LinesHash)
{
    public static Codec<Rebate> Codec { get; } = RecordCodec<Rebate>.Versioned(1)
        .Field(1, "cpo", x => x.Cpo, CompanyId.Codec)
        .Field(2, "emsp", x => x.Emsp, CompanyId.Codec)
        .Field(3, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Field(
            4, "spans", x => x.Spans,
            Codecs.List(AgreementSpan.Codec, 0, 2 * PriceLimits.AgreementsMax))
        .Field(5, "sums", x => x.Sums, Codecs.List(RebateSum.Codec, 0, PriceLimits.RebateSumsMax))
        .Field(6, "linesHash", x => x.LinesHash, Digest.Codec);

    /// <summary>The sum in each currency. The eMSP owes a negative one.</summary>
    public IEnumerable<Money> Totals => Sums.GroupBy(
        each => each.Net.Currency,
        (currency, sums) => new Money(sums.Sum(x => x.Net.Amount + x.Tax.Amount), currency));

    public Money TotalIn(Currency currency) =>
        Totals.FirstOrDefault(each => each.Currency == currency, Money.Zero(currency));

    public Digest Hash() => Digest.Tagged("tomada/v1/rebate", Codec.Encode(this));
}
