using Tomada.Ledger;

namespace Tomada.Charging;

/// <summary>
/// Decides who accounts for the tax when a CPO sells electricity to an eMSP, which resells it. The
/// arguments are the ISO 3166 codes of the countries in which the companies are established.
/// </summary>
public static class TaxLaw
{
    private static readonly string[] s_taxAtBuyer =
        "AT BE BG CY CZ DE DK EE ES FI FR GB GR HR HU IE IT LT LU LV MT NL PL PT RO SE SI SK"
            .Split(' ');

    /// <summary>
    /// Returns whether a country taxes such a sale where the buyer is established, anywhere in the
    /// world. The EU does (Directive 2006/112/EC, Articles 38 and 195; CJEU C-60/23), and so does
    /// the United Kingdom (HMRC's manual, VATPOSG5600).
    /// </summary>
    public static bool TaxesAtBuyer(string country) => s_taxAtBuyer.Contains(country);

    /// <summary>
    /// Returns whether the seller leaves out its tax, or null if its country's law is not known.
    /// Brazil exempts exports (Lei Complementar 87/1996, article 3, II), but a car uses the energy
    /// there.
    /// </summary>
    public static bool? IsReverseCharged(string seller, string buyer) =>
        seller == buyer || seller == "BR" ? false : TaxesAtBuyer(seller) ? true : null;

    /// <summary>
    /// Returns whether a network lacks the rule for reverse charge. The rule covers every border,
    /// so it must be known to be right for most pairs of members in different countries.
    /// </summary>
    public static bool LacksReverseCharge(LedgerState state)
    {
        string[] countries = [.. state.Members.Keys.Select(each => each.CountryCode)];
        IEnumerable<int> pairs =
            from seller in countries
            from buyer in countries
            where seller != buyer
            select IsReverseCharged(seller, buyer) == true ? 1 : -1;
        return state.Rules.ReverseCharge != true && pairs.Sum() > 0;
    }
}
