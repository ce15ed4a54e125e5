using Tomada.Primitives;

namespace Tomada.Settlement.Invoices;

/// <summary>
/// The fatal national rules of Peppol BIS Billing 3.0.19 that a valid invoice can break. Such an
/// invoice claims only EN 16931. <see cref="InvoiceChecks"/> enforces the other rules.
/// </summary>
internal static class PeppolRules
{
    /// <summary>Returns the first rule that is not met, with its requirement; or null.</summary>
    public static string? FindUnmet(Invoice invoice, Language t) =>
        ByTaxCountry(invoice, t) ?? ByAddress(invoice, t);

    private static string? ByTaxCountry(Invoice invoice, Language t)
    {
        InvoiceParty seller = invoice.Seller;
        string? vatId = invoice.Charges.Key.IsUntaxed ? null : seller.VatId;
        return (vatId?[..2] ?? seller.Country) switch
        {
            "GR" or "EL" => t[
                "GR-R-004 needs a MARK number from the tax authority",
                "a regra GR-R-004 exige um número MARK da autoridade fiscal"],
            "NO" when vatId is not null && !IsNorwegianVatId(vatId) => t[
                "NO-R-001 needs a VAT ID of NO, the organization number and MVA",
                "a regra NO-R-001 exige um número de IVA com NO, o número da empresa e MVA"],
            "IT" when seller.VatId is null && !IsItalianTaxId(seller.TaxId) => t[
                "IT-R-001 needs a tax ID of 11 to 16 capital letters and digits",
                "a regra IT-R-001 exige um número fiscal de 11 a 16 maiúsculas e dígitos"],
            "SE" when seller.Country == "SE" && !invoice.Charges.Taxes.All(IsSwedishRate) => t[
                "SE-R-006 allows only the tax rates 6, 12 and 25",
                "a regra SE-R-006 só permite as alíquotas 6, 12 e 25"],
            _ => null,
        };
    }

    private static string? ByAddress(Invoice invoice, Language t) => invoice.Seller switch
    {
        { Country: "SE", VatId: null } => t[
            "SE-R-005 needs a VAT ID with its country prefix",
            "a regra SE-R-005 exige um número de IVA com o prefixo do país"],
        { Country: "SE", Registration.Id: { } id } when !CompanyNumbers.IsValid("0007", id) => t[
            "SE-R-004 needs the organization number as the registration",
            "a regra SE-R-004 exige o número da empresa como registro"],
        { Country: "IS" } when LacksKennitala(invoice.Seller) || LacksKennitala(invoice.Buyer) => t[
            "IS-R-002 and IS-R-004 need each Icelandic company's kennitala as its registration",
            "as regras IS-R-002 e IS-R-004 exigem a kennitala como registro de cada empresa"],
        { Country: "NL" } when invoice is
        { IsCreditNote: true, Cancels: null, Replaces: null, Corrected.IsEmpty: true } => t[
            "NL-R-001 needs the number of the credited invoice",
            "a regra NL-R-001 exige o número da fatura creditada"],
        _ => null,
    };

    private static bool IsNorwegianVatId(string id) =>
        id is ['N', 'O', .. var number, 'M', 'V', 'A'] && CompanyNumbers.IsValid("0192", number);

    private static bool IsItalianTaxId(string? id) =>
        id is { Length: >= 11 and <= 16 } && CompanyNumbers.Compact(id) == id;

    private static bool IsSwedishRate(InvoiceTax tax) => tax.Category.Percent is 0 or 6 or 12 or 25;

    private static bool LacksKennitala(InvoiceParty party) =>
        party is { Country: "IS", Registration.Scheme: not "0196" };
}
