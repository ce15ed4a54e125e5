using System.Collections.Immutable;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Settlement.Statements;

/// <summary>What a line of a statement is for.</summary>
public enum LineKind
{
    /// <summary>A charging session.</summary>
    Cdr = 1,

    /// <summary>The CPO failed to honor a reservation.</summary>
    Penalty = 2,

    /// <summary>The driver did not use a reservation.</summary>
    NoShow = 3,

    /// <summary>
    /// The result of a dispute: a credit note if the charge was already netted, or else the reduced
    /// charge itself.
    /// </summary>
    Credit = 4,
}

/// <summary>The charge that a credit corrects. It has the same ID as the credit.</summary>
/// <param name="Kind">The kind of the charge.</param>
/// <param name="Time">When its session or leg ended.</param>
/// <param name="Total">Its original amount.</param>
/// <param name="Period">The period that netted it. Null if it was credited before that.</param>
public sealed record CorrectedCharge(LineKind Kind, Timestamp Time, Money Total, int? Period);

/// <summary>One claim between two companies. The debtor owes its amounts.</summary>
/// <param name="Kind">What the claim is for.</param>
/// <param name="Id">The session, or the leg of a penalty or no-show fee.</param>
/// <param name="Leg">The reservation: trip and leg. For an ad hoc session, a hash of its voucher
/// stands for the trip.</param>
/// <param name="Debtor">The company that owes.</param>
/// <param name="Creditor">The company that is owed; the debtor itself at its own stations.</param>
/// <param name="Evse">Where the car charged; null for a penalty or no-show fee.</param>
/// <param name="Time">When the session, leg or dispute ended.</param>
/// <param name="EnergyWh">The energy delivered, or a credit's share of it.</param>
/// <param name="Net">The total without tax.</param>
/// <param name="Total">The amount owed.</param>
/// <param name="Entry">The log index of the entry that proves it; null if it was pruned.</param>
public sealed record StatementLine(
    LineKind Kind,
    string Id,
    LegId Leg,
    CompanyId Debtor,
    CompanyId Creditor,
    EvseId? Evse,
    Timestamp Time,
    long EnergyWh,
    Money Net,
    Money Total,
    long? Entry)
{
    /// <summary>The tax in the total.</summary>
    public Money Tax => Total - Net;

    /// <summary>
    /// One part for each tax rate, lowest first. The parts add up to the line's energy and amounts.
    /// </summary>
    public ImmutableArray<TaxPart> Taxes
    {
        get => field.IsDefault
            ? [new TaxPart(null, EnergyWh, Money.Zero(Net.Currency), Net, Tax)]
            : field;
        init;
    }

    /// <summary>The part of the net amount that pays for energy.</summary>
    public Money EnergyNet => Net with { Amount = Taxes.Sum(each => each.EnergyNet.Amount) };

    /// <summary>Whether the total has no tax because the buyer accounts for it.</summary>
    public bool IsReverseCharged { get; init; }

    /// <summary>The period that netted the line; null while that period is open.</summary>
    public int? Period { get; init; }

    /// <summary>For a roaming partner, the ID of the OCPI CDR that it got for the line.</summary>
    public string? CdrId { get; init; }

    /// <summary>The number of claims: more than 1 only for a sum of similar lines.</summary>
    public int Count { get; init; } = 1;

    /// <summary>The charge that a credit corrects; null for other kinds.</summary>
    public CorrectedCharge? Corrects { get; init; }

    /// <summary>The parts of the whole charge that a credit corrects; empty for other kinds.
    /// </summary>
    public ImmutableArray<TaxPart> CorrectedTaxes { get; init; } = [];

    /// <summary>The amount of that charge that was netted before this credit.</summary>
    public long NettedBefore { get; init; }

    /// <summary>Whether the seller returns part of a charge that an earlier period netted.
    /// </summary>
    public bool IsCreditNote => Corrects?.Period is not null;

    /// <summary>The company that made the original charge.</summary>
    public CompanyId Seller => IsCreditNote ? Debtor : Creditor;

    /// <summary>The company that owed the original charge.</summary>
    public CompanyId Buyer => IsCreditNote ? Creditor : Debtor;

    /// <summary>The kind of the original charge, which is never a credit.</summary>
    public LineKind ChargeKind => Corrects?.Kind ?? Kind;

    /// <summary>Converts a claim that the node returned.</summary>
    public static StatementLine Of(StatementItemAnswer item) => item switch
    {
        { Cdr: { } cdr } => Of(cdr, item.Price, item.Index),
        { Broken: { } broken } => Of(broken, item.Fee, item.Index),
        { Credit: { } credit, CreditedCdr: { } cdr } =>
            Of(credit, Of(cdr, item.Price, null), item.Index, item.Follows),
        { Credit: { } credit, CreditedLeg: { } broken } =>
            Of(credit, Of(broken, item.Fee, null), item.Index, item.Follows),
        _ => throw UserException.Failed(
            "The node returned a claim that this version cannot read. Use the same version of "
            + "Tomada as the node."),
    };

    public static StatementLine Of(Cdr cdr, CdrPrice? price, long? entry)
    {
        ImmutableArray<TaxPart> taxes = TaxSplit.Of(cdr, price);
        return new(
            LineKind.Cdr, cdr.Session.ToString(), cdr.Session.Leg, cdr.Home, cdr.Owner, cdr.Evse,
            cdr.Period.Until, cdr.EnergyWh, NetOf(taxes), cdr.Total, entry)
        {
            Taxes = taxes,
            IsReverseCharged = cdr.ReverseChargedTax is not null,
            Period = cdr.SettledIn,
        };
    }

    public static StatementLine Of(BrokenLeg broken, FeePriceAnswer? fee, long? entry)
    {
        ImmutableArray<TaxPart> taxes = fee is null
            ? TaxSplit.Of(broken.Penalty)
            : TaxSplit.Split(
                broken.Penalty, 0, [.. fee.Lines], fee.BeforeTaxes, fee.AfterTaxes,
                isReverseCharged: broken.ReverseChargedTax is not null);
        return new(
            broken.Reason == BreakReason.NotUsed ? LineKind.NoShow : LineKind.Penalty,
            broken.Leg.ToString(), broken.Leg, broken.Claim.Debtor, broken.Claim.Creditor, null,
            broken.At, 0, NetOf(taxes), broken.Penalty, entry)
        {
            Taxes = taxes,
            IsReverseCharged = broken.ReverseChargedTax is not null,
            Period = broken.SettledIn,
        };
    }

    /// <summary>
    /// Gives a credit its share of the charge's tax and energy. A charge minus its credit note
    /// equals the reduced charge, so the result does not depend on when the dispute ended.
    /// </summary>
    public static StatementLine Of(
        Dispute credited, StatementLine charge, long? entry, Money? follows = null)
    {
        ImmutableArray<TaxPart> taxes = TaxSplit.Reduce(charge.Taxes, credited.Admitted);
        if (credited.Corrects is not null)
        {
            // An earlier credit may have reduced the charge already.
            ImmutableArray<TaxPart> before = credited.Total == charge.Total
                ? charge.Taxes
                : TaxSplit.Reduce(charge.Taxes, credited.Total);
            taxes = [.. before.Zip(taxes, (whole, admitted) => whole.Minus(admitted))];
        }
        else if (follows is { } netted)
        {
            // Parts that are rounded one by one would not add up to the tax of their sum.
            taxes =
            [
                .. TaxSplit.Reduce(charge.Taxes, netted + credited.Admitted).Zip(
                    TaxSplit.Reduce(charge.Taxes, netted), (now, before) => now.Minus(before)),
            ];
        }

        return charge with
        {
            Kind = LineKind.Credit,
            Debtor = credited.Claim.Debtor,
            Creditor = credited.Claim.Creditor,
            Time = credited.EndedAt ?? credited.At,
            EnergyWh = taxes.Sum(each => each.EnergyWh),
            Net = NetOf(taxes),
            Total = credited.Claim.Amount,
            Entry = entry,
            Taxes = taxes,
            Period = credited.SettledIn,
            Corrects = new(charge.Kind, charge.Time, charge.Total, credited.Corrects),
            CorrectedTaxes = charge.Taxes,
            NettedBefore = credited.Corrects is null ? follows?.Amount ?? 0 : credited.Total.Amount,
        };
    }

    /// <summary>Converts a credit outside the ledger, which appears only in its credit note.
    /// </summary>
    public static StatementLine OfCredit(IssuedCredit credit)
    {
        ChargeCredit terms = credit.Terms;
        LineKind fee = terms.IsPenalty ? LineKind.Penalty : LineKind.NoShow;
        return new(
            LineKind.Credit, terms.Charge.ToString(), terms.Charge.Leg, credit.Seller, credit.Buyer,
            terms.Evse, credit.At, terms.Parts.Sum(each => each.EnergyWh), terms.Net, terms.Total,
            null)
        {
            Taxes = terms.Parts,
            IsReverseCharged = terms.IsReverseCharged,
            Period = terms.BookedIn,
            Corrects = new(
                terms.Charge.Session is null ? fee : LineKind.Cdr, credit.At, terms.From,
                terms.NettedIn),
        };
    }

    /// <summary>Returns the line's effect on a company's position: negative if it owes.</summary>
    public Money PositionOf(CompanyId company) => Total with
    {
        Amount = (Creditor == company ? Total.Amount : 0) - (Debtor == company ? Total.Amount : 0),
    };

    private static Money NetOf(ImmutableArray<TaxPart> taxes) =>
        taxes[0].Net with { Amount = taxes.Sum(each => each.Net.Amount) };
}

/// <summary>The sums of one currency's lines.</summary>
/// <param name="Lines">The number of lines.</param>
/// <param name="EnergyWh">Their energy.</param>
/// <param name="Net">Their sum without tax.</param>
/// <param name="Total">Their sum with tax, in both directions.</param>
/// <param name="Position">What the company is owed, or owes if it is negative.</param>
public sealed record StatementTotal(
    int Lines, long EnergyWh, Money Net, Money Total, Money Position)
{
    public Money Tax => Total - Net;

    public static StatementTotal Zero(Currency currency)
    {
        Money none = Money.Zero(currency);
        return new StatementTotal(0, 0, none, none, none);
    }

    public StatementTotal With(StatementLine line, CompanyId company) => new(
        Lines + 1,
        EnergyWh + line.EnergyWh,
        Net + line.Net,
        Total + line.Total,
        Position + line.PositionOf(company));
}
