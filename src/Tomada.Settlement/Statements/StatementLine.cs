using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Settlement.Statements;

/// <summary>What a line of a statement is for.</summary>
public enum LineKind
{
    /// <summary>A charge.</summary>
    Cdr = 1,

    /// <summary>Its owner could not keep a reserved leg.</summary>
    Penalty = 2,

    /// <summary>Nobody came to a reserved leg.</summary>
    NoShow = 3,

    /// <summary>
    /// A dispute took a charge back: what is owed instead, or what comes back of an earlier period.
    /// </summary>
    Credit = 4,
}

/// <summary>One claim between two companies.</summary>
/// <param name="Kind">What for.</param>
/// <param name="Id">The session of a charge or credit, else the leg.</param>
/// <param name="Leg">The reservation: trip and leg. For an ad hoc session, a hash of its voucher
/// stands for the trip.</param>
/// <param name="Debtor">Who owes.</param>
/// <param name="Creditor">Who is owed; the debtor itself at its own stations.</param>
/// <param name="Evse">Where the car charged; null where none did.</param>
/// <param name="Time">When the charge ended, or the leg or dispute did.</param>
/// <param name="EnergyWh">Energy delivered.</param>
/// <param name="Net">The total without taxes.</param>
/// <param name="Total">What is owed.</param>
/// <param name="Entry">Log index of the entry that proves it; null where the node does not keep
/// it.</param>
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
    /// <summary>The taxes in the total; none where the price list names none.</summary>
    public Money Tax => Total - Net;

    public static StatementLine Of(Cdr cdr, CdrPrice? price, long? entry) => new(
        LineKind.Cdr,
        cdr.Session.ToString(),
        cdr.Session.Leg,
        cdr.Home,
        cdr.Owner,
        cdr.Evse,
        cdr.Period.Until,
        cdr.EnergyWh,
        NetOf(cdr.Total, price),
        cdr.Total,
        entry);

    public static StatementLine Of(BrokenLeg broken, long? entry) => new(
        broken.Reason == BreakReason.NotUsed ? LineKind.NoShow : LineKind.Penalty,
        broken.Leg.ToString(),
        broken.Leg,
        broken.Claim.Debtor,
        broken.Claim.Creditor,
        null,
        broken.At,
        0,
        broken.Penalty,
        broken.Penalty,
        entry);

    public static StatementLine Of(Dispute credited, long? entry) => new(
        LineKind.Credit,
        credited.Session.ToString(),
        credited.Session.Leg,
        credited.Claim.Debtor,
        credited.Claim.Creditor,
        null,
        credited.EndedAt ?? credited.At,
        0,
        credited.Claim.Amount,
        credited.Claim.Amount,
        entry);

    /// <summary>What the line adds to the company's position: less where it owes.</summary>
    public Money PositionOf(CompanyId company) => Total with
    {
        Amount = (Creditor == company ? Total.Amount : 0) - (Debtor == company ? Total.Amount : 0),
    };

    /// <summary>A total that the price cap cut keeps its share of the taxes.</summary>
    private static Money NetOf(Money total, CdrPrice? price) =>
        price is null || price.AfterTaxes.Amount == 0 ? total : total with
        {
            Amount = (long)TariffEngine.HalfEven(
                (Int128)total.Amount * price.BeforeTaxes.Amount, price.AfterTaxes.Amount),
        };
}

/// <summary>The sums of one currency's lines.</summary>
/// <param name="Lines">How many.</param>
/// <param name="EnergyWh">Energy of all.</param>
/// <param name="Net">Without taxes.</param>
/// <param name="Total">With taxes, whoever owes.</param>
/// <param name="Position">What the company is owed in the end, or owes when it is negative.</param>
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
