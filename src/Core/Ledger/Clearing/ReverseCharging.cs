using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Reverse charge: the eMSP owes a CPO in another country the amount before tax, and accounts for
/// the tax itself. Price caps apply first, to the price with tax that the driver agreed to. So
/// holds and vouchers cover the charge whether or not the rule changes during a session.
/// </summary>
public static class ReverseCharging
{
    /// <summary>Returns whether a new charge between two companies is reverse-charged.</summary>
    /// <param name="rules">The network rules when the charge is issued.</param>
    /// <param name="emsp">The debtor. Its id starts with its country.</param>
    /// <param name="cpo">The creditor.</param>
    public static bool Applies(Rules rules, CompanyId emsp, CompanyId cpo) =>
        rules.ReverseCharge == true && emsp.CountryCode != cpo.CountryCode;

    /// <summary>Returns a newly priced CDR, without its tax if it is reverse-charged.</summary>
    /// <param name="cdr">A CDR whose total includes tax.</param>
    /// <param name="price">Its breakdown, or null under a simple tariff, which has no tax.</param>
    /// <param name="applies">Whether the CDR is reverse-charged.</param>
    public static Cdr Apply(Cdr cdr, CdrPrice? price, bool applies)
    {
        if (!applies)
        {
            return cdr;
        }

        Money net = price is null
            ? cdr.Total
            : Scale(cdr.Total, price.BeforeTaxes, price.AfterTaxes);
        return cdr with { Total = net, ReverseChargedTax = cdr.Total - net };
    }

    /// <summary>Returns amount × part ÷ whole, rounded half to even, and at most the amount.
    /// </summary>
    internal static Money Scale(Money amount, Money part, Money whole)
    {
        // A tariff's price limits can put the sum before taxes above the sum after them.
        if (part.Amount >= whole.Amount)
        {
            return amount;
        }

        Int128 product = (Int128)amount.Amount * part.Amount;
        return amount with { Amount = (long)TariffEngine.HalfEven(product, whole.Amount) };
    }

    /// <summary>Returns a part of a charge with its share of the reverse-charged tax.</summary>
    /// <param name="owed">The part that the eMSP owes, such as what a dispute admitted.</param>
    /// <param name="total">The whole charge.</param>
    /// <param name="tax">The tax that was left out of the whole charge, if any.</param>
    public static Money WithTax(Money owed, Money total, Money? tax) =>
        tax is { } left ? owed + Scale(left, owed, total) : owed;
}
