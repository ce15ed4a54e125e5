using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>Names the payment of an adjustment between two companies.</summary>
/// <param name="Cpo">The company that gives the discount.</param>
/// <param name="Period">The settlement period.</param>
/// <param name="Currency">The rebate's currency.</param>
/// <param name="Agreed">What was paid, if the staff agreed on less.</param>
/// <param name="Credit">The ID of a credit; null for the period's rebate.</param>
/// <param name="Settled">Replaces <paramref name="Agreed"/> if the seller has paid less. Release
/// 1.2 would take that for a full payment, but skips a step with this field.</param>
public sealed record RebatePayment(
    CompanyId Cpo, int Period, Currency Currency, long? Agreed = null, Digest? Credit = null,
    long? Settled = null)
{
    public static Codec<RebatePayment> Codec { get; } = RecordCodec<RebatePayment>.Part()
        .Field(1, "cpo", x => x.Cpo, CompanyId.Codec)
        .Field(2, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Field(3, "currency", x => x.Currency, Currency.Codec)
        .OptionalValue(4, "agreed", x => x.Agreed, Codecs.Long(0, Money.AmountMax))
        .OptionalValue(5, "credit", x => x.Credit, Digest.Codec)
        .OptionalValue(6, "settled", x => x.Settled, Codecs.Long(0, Money.AmountMax));
}

/// <summary>
/// One statement of a company to its partner. Exactly one of the last six fields is set. Steps are
/// only ever added, so two nodes agree once each has all of them.
/// </summary>
/// <param name="Signer">The company that makes it.</param>
/// <param name="Partner">The only other company that gets it.</param>
/// <param name="At">The signer's ledger time.</param>
/// <param name="Agrees">It proposes or accepts these terms.</param>
/// <param name="Ends">It withdraws or declines this proposal, or gives notice.</param>
/// <param name="Computes">It has computed this rebate.</param>
/// <param name="Paid">It has paid or received this adjustment.</param>
/// <param name="Confirms">This proposal of its own still stood when the acceptance arrived.</param>
/// <param name="Credits">It lowers one of its charges. Older versions skip this step.</param>
public sealed record AgreementStep(
    CompanyId Signer,
    CompanyId Partner,
    Timestamp At,
    Agreement? Agrees = null,
    Digest? Ends = null,
    Rebate? Computes = null,
    RebatePayment? Paid = null,
    Digest? Confirms = null,
    ChargeCredit? Credits = null)
{
    public static Codec<AgreementStep> Codec { get; } = RecordCodec<AgreementStep>.Versioned(1)
        .Field(1, "signer", x => x.Signer, CompanyId.Codec)
        .Field(2, "partner", x => x.Partner, CompanyId.Codec)
        .Field(3, "at", x => x.At, Timestamp.Codec)
        .Optional(4, "agrees", x => x.Agrees, Agreement.Codec)
        .OptionalValue(5, "ends", x => x.Ends, Digest.Codec)
        .Optional(6, "computes", x => x.Computes, Rebate.Codec)
        .Optional(7, "paid", x => x.Paid, RebatePayment.Codec)
        .OptionalValue(8, "confirms", x => x.Confirms, Digest.Codec)
        .Optional(9, "credits", x => x.Credits, ChargeCredit.Codec);

    public bool IsWellFormed => Signer != Partner
        && new object?[] { Agrees, Ends, Computes, Paid, Confirms, Credits }
            .Count(each => each is not null) == 1
        && (Credits is null || Credits.IsWellFormed)
        && (Agrees is null || IsValid(Agrees))
        && (Computes is null || IsValid(Computes))
        && (Paid is null || Paid.Cpo == Signer || Paid.Cpo == Partner);

    public bool IsBetween(CompanyId one, CompanyId other) =>
        (Signer, Partner) == (one, other) || (Signer, Partner) == (other, one);

    /// <summary>What the signer's identity key signs.</summary>
    public byte[] SignedMessage(Digest network) =>
        Signing.Message("tomada/v1/agreement-step", network.ToArray(), Codec.Encode(this));

    private bool IsValid(Rebate rebate) =>
        IsBetween(rebate.Cpo, rebate.Emsp)
        && rebate.Sums.All(each => each.Net.Currency == each.Tax.Currency)
        && rebate.Totals.All(each => Math.Abs(each.Amount) <= Money.AmountMax);

    private bool IsValid(Agreement terms) =>
        IsBetween(terms.Cpo, terms.Emsp)
        && (terms.ProposedBy == Signer || terms.ProposedBy == Partner)
        && !(terms.Until <= terms.From)
        && terms.Rules.All(each => each.FindFault(isRetail: false) is null);
}

/// <summary>A step with its signer's Ed25519 signature.</summary>
public sealed record SignedStep(AgreementStep Step, byte[] Signature)
{
    public static Codec<SignedStep> Codec { get; } = RecordCodec<SignedStep>.Versioned(1)
        .Field(1, "step", x => x.Step, AgreementStep.Codec)
        .Field(2, "signature", x => x.Signature, Signing.SignatureCodec);

    /// <summary>A replaced key does not count, because a thief could give it any date.</summary>
    public bool IsAuthentic(LedgerState state, VerifySignature verify)
    {
        byte[] message = Step.SignedMessage(state.Network);
        return IdentityKeyHistory.Of(state, Step.Signer).Any(key =>
            !IdentityKeyHistory.IsRevoked(state, Step.Signer, key)
            && verify(key, message, Signature));
    }
}
