using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>
/// Lowers a charge that has left the ledger. It has all that its credit note needs, so the document
/// does not depend on either node's history.
/// </summary>
/// <param name="Charge">The CDR, penalty or no-show fee.</param>
/// <param name="NettedIn">The period that netted the charge.</param>
/// <param name="BookedIn">The period that was open when the credit was signed.</param>
/// <param name="From">What stood of the charge before, at the list price with tax.</param>
/// <param name="To">What stands of it now.</param>
/// <param name="Parts">The refund for each tax rate. A rebate has returned the rest.</param>
/// <param name="IsReverseCharged">Whether the buyer accounts for the tax.</param>
/// <param name="IsPenalty">Whether the charge is a penalty.</param>
/// <param name="Evse">The EVSE of a CDR.</param>
public sealed record ChargeCredit(
    ChargeId Charge,
    int NettedIn,
    int BookedIn,
    Money From,
    Money To,
    ImmutableArray<TaxPart> Parts,
    bool IsReverseCharged = false,
    bool IsPenalty = false,
    EvseId? Evse = null)
{
    public static Codec<ChargeCredit> Codec { get; } = RecordCodec<ChargeCredit>.Versioned(1)
        .Field(1, "charge", x => x.Charge, ChargeId.Codec)
        .Field(2, "nettedIn", x => x.NettedIn, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Field(3, "bookedIn", x => x.BookedIn, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Field(4, "from", x => x.From, Money.Codec)
        .Field(5, "to", x => x.To, Money.Codec)
        .Field(6, "parts", x => x.Parts, Codecs.List(TaxPart.Codec, 1, PriceLimits.RebateSumsMax))
        .Field(7, "isReverseCharged", x => x.IsReverseCharged, Codecs.Bool)
        .Field(8, "isPenalty", x => x.IsPenalty, Codecs.Bool)
        .OptionalValue(9, "evse", x => x.Evse, EvseId.Codec);

    /// <summary>The refund with tax.</summary>
    public Money Total => Repricing.TotalOf(Parts);

    public Money Net => From with { Amount = Parts.Sum(each => each.Net.Amount) };

    public bool IsWellFormed => NettedIn < BookedIn
        && Amounts.Append(To).All(each => each.Currency == From.Currency)
        && Amounts.All(each => Math.Abs(each.Amount) <= Money.AmountMax / (4 * Parts.Length))
        && To.Amount >= 0
        && To.Amount < From.Amount
        && Total.Amount >= 0
        && Total.Amount <= From.Amount - To.Amount;

    private IEnumerable<Money> Amounts =>
        Parts.SelectMany(each => (Money[])[each.EnergyNet, each.Net, each.Tax]);

    /// <summary>
    /// Computes a refund as the difference between what the buyer pays at two levels of a charge.
    /// Any series of credits therefore adds up to the same amounts as a single one.
    /// </summary>
    /// <param name="list">The whole charge at the list price.</param>
    /// <param name="discount">The rule of the roaming agreement that applied to it.</param>
    /// <param name="from">What stands of the charge.</param>
    /// <param name="to">What remains of it.</param>
    public static ImmutableArray<TaxPart> Refund(
        ImmutableArray<TaxPart> list, PriceRule? discount, Money from, Money to)
    {
        return [.. PaidAt(from).Zip(PaidAt(to), (before, after) => before.Minus(after))];

        IEnumerable<TaxPart> PaidAt(Money level) =>
            Repricing.Scaled(list, Repricing.TotalOf(list), level).Zip(
                Repricing.Rebate(discount, list, level), (listed, rebate) => listed.Minus(rebate));
    }
}

/// <summary>A credit that its seller has signed.</summary>
/// <param name="Seller">The creditor of the charge, which pays the refund.</param>
/// <param name="Buyer">The debtor of the charge.</param>
/// <param name="At">The seller's ledger time.</param>
/// <param name="Terms">The charge and the amounts.</param>
public sealed record IssuedCredit(
    CompanyId Seller, CompanyId Buyer, Timestamp At, ChargeCredit Terms)
{
    /// <summary>It leaves out the time, so a credit that is repeated after a restore keeps it.
    /// </summary>
    public Digest Id { get; } = Digest.Tagged(
        "tomada/v1/credit",
        System.Text.Encoding.UTF8.GetBytes(FormattableString.Invariant(
            $"{Seller} {Buyer} {Terms.Charge} {Terms.NettedIn} {Terms.To.Amount}")));
}
