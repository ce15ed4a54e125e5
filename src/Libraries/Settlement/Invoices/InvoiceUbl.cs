using System.Globalization;
using System.Text;
using System.Xml;
using System.Xml.Linq;
using Tomada.Api.Control;
using Tomada.Primitives;
using Tomada.Settlement.Banks;

namespace Tomada.Settlement.Invoices;

/// <summary>
/// Writes an invoice or credit note by EN 16931 in UBL 2.1. It follows Peppol BIS Billing 3.0 if
/// both companies have a Peppol endpoint, and it meets <see cref="PeppolRules"/>.
/// </summary>
internal sealed class InvoiceUbl(Invoice invoice)
{
    private const string Ubl = "urn:oasis:names:specification:ubl:schema:xsd:";
    private const string En16931 = "urn:cen.eu:en16931:2017";
    private const string Peppol = "urn:fdc:peppol.eu:2017:poacc:billing:";

    // UNTDID 4461.
    private const string ClearingBetweenPartners = "97";
    private const string NotDefined = "1";
    private const string CreditTransfer = "30";
    private const string StandingAgreement = "57";

    private static readonly XNamespace s_cac = Ubl + "CommonAggregateComponents-2";
    private static readonly XNamespace s_cbc = Ubl + "CommonBasicComponents-2";

    private readonly string _kind = invoice.IsCreditNote ? "CreditNote" : "Invoice";
    private readonly Language _texts = invoice.Language;

    public void Write(Stream to)
    {
        using XmlWriter writer = XmlWriter.Create(
            to, new() { Indent = true, NewLineChars = "\n", Encoding = new UTF8Encoding(false) });
        new XElement(
            XNamespace.Get($"{Ubl}{_kind}-2") + _kind,
            new XAttribute(XNamespace.Xmlns + "cac", s_cac),
            new XAttribute(XNamespace.Xmlns + "cbc", s_cbc),
            Header(),
            Group("AccountingSupplierParty", Party(invoice.Seller)),
            Group("AccountingCustomerParty", Party(invoice.Buyer)),
            PaymentMeans(),
            Group("PaymentTerms", Field("Note", _texts.Terms(invoice))),
            Totals(invoice.Charges.Amounts),
            invoice.Charges.Lines.Select(Line)).Save(writer);
    }

    private static XElement Group(string name, params object?[] content) =>
        new(s_cac + name, content);

    private static XElement? Field(
        string name, string? value, string? attribute = null, string? qualifier = null) =>
        value is null
            ? null
            : new(
                s_cbc + name,
                qualifier is null ? null : new XAttribute(attribute!, qualifier),
                value);

    private static string? Day(DateOnly? day) => day?.ToString("O", CultureInfo.InvariantCulture);

    private static string Number(decimal value) =>
        value.ToString("0.##########", CultureInfo.InvariantCulture);

    private static XElement Scheme(string id) => Group("TaxScheme", Field("ID", id));

    private static XElement Account(PaymentAccount account) => Group(
        "PayeeFinancialAccount",
        Field("ID", account.Iban ?? InvoiceParty.Clean($"{account.Branch} {account.Number}")),
        Field("Name", InvoiceParty.Clean(account.Name)),
        InvoiceParty.Clean(account.Bic ?? account.BankCode) is { } bank
            ? Group("FinancialInstitutionBranch", Field("ID", bank))
            : null);

    private object?[] Header() =>
    [
        Field("CustomizationID", invoice.IsPeppol ? $"{En16931}#compliant#{Peppol}3.0" : En16931),
        Field("ProfileID", invoice.IsPeppol ? $"{Peppol}01:1.0" : null),
        Field("ID", invoice.IssuedOn is null ? $"DRAFT-{invoice.Number}" : invoice.Number),
        Field("IssueDate", Day(invoice.IssuedOn ?? invoice.Charges.Until)),
        Field("DueDate", Day(DueOn())),
        Field($"{_kind}TypeCode", invoice.IsCreditNote ? "381" : "380"),
        Field("Note", string.Join(' ', _texts.Notes(invoice))),
        Field("DocumentCurrencyCode", invoice.Currency.Code),
        Field("BuyerReference", invoice.Buyer.Company.Value),
        Group(
            "InvoicePeriod",
            Field("StartDate", Day(invoice.Charges.From)),
            Field("EndDate", Day(invoice.Charges.Until))),
        new[] { invoice.Cancels, invoice.Replaces }.OfType<InvoiceAnswer>()
            .Concat(invoice.Corrected.Values)
            .Select(each => Group("BillingReference", Group(
                "InvoiceDocumentReference",
                Field("ID", each.Number),
                Field("IssueDate", each.IssuedOn)))),
        Group(
            "AdditionalDocumentReference",
            Field("ID", invoice.Files.Annex),
            Field("DocumentDescription", _texts.Annex()),
            Attachment()),
    ];

    /// <summary>A netted invoice has none, so that no program schedules a payment for it.</summary>
    private DateOnly? DueOn() =>
        invoice.AsksForTransfer ? new[] { invoice.PayBy, invoice.IssuedOn }.Max() : null;

    private XElement PaymentMeans()
    {
        InvoiceKey key = invoice.Charges.Key;
        PaymentAccount? account = invoice.AsksForTransfer ? invoice.PayTo : null;
        bool isPaidAlone = invoice.AsksForTransfer || (key.IsRebate && invoice.Cancels is null);

        // BR-61 needs an account for a transfer. DK-R-005 and NL-R-008 allow only some codes.
        string code = key switch
        {
            _ when account is not null && !invoice.IsWithin("DK") => CreditTransfer,
            _ when invoice.IsWithin("NL") => StandingAgreement,
            { IsRebate: true } or { IsOutside: true } => NotDefined,
            _ => ClearingBetweenPartners,
        };
        return Group(
            "PaymentMeans",
            Field("PaymentMeansCode", code),
            Field("PaymentID", isPaidAlone ? invoice.Charges.Reference : null),
            account is null ? null : Account(account));
    }

    /// <summary>Embeds the annex, because Peppol carries only this one file.</summary>
    private XElement? Attachment()
    {
        if (!invoice.IsPeppol || invoice.Charges.Rows > InvoiceLimits.EmbeddedRowsMax)
        {
            return null;
        }

        using MemoryStream annex = new();
        invoice.Charges.WriteAnnex(annex);
        return Group("Attachment", new XElement(
            s_cbc + "EmbeddedDocumentBinaryObject",
            new XAttribute("mimeCode", "text/csv"),
            new XAttribute("filename", invoice.Files.Annex),
            Convert.ToBase64String(annex.ToArray())));
    }

    private XElement Party(InvoiceParty party)
    {
        bool isSeller = party == invoice.Seller;

        // BR-O-02 forbids VAT IDs on an invoice that is not subject to VAT.
        string? vatId = invoice.Charges.Key.IsUntaxed ? null : party.VatId;

        // Only a seller has a field for another tax ID, so a CNPJ also serves as the legal ID.
        string? otherTaxId = party.VatId is null ? party.TaxId : null;
        string? legalId = party.Registration.Id ?? otherTaxId;
        return Group(
            "Party",
            Field("EndpointID", party.Endpoint.Id, "schemeID", party.Endpoint.Scheme),
            isSeller && vatId is null && legalId is null
                ? Group("PartyIdentification", Field("ID", party.Company.Value))
                : null,
            Group(
                "PostalAddress",
                Field("StreetName", party.Address),
                Field("CityName", party.Town),
                Field("PostalZone", party.Postcode),
                Field("CountrySubentity", party.State),
                Group("Country", Field("IdentificationCode", party.Country))),
            vatId is null
                ? null
                : Group("PartyTaxScheme", Field("CompanyID", vatId), Scheme("VAT")),
            isSeller && otherTaxId is not null
                ? Group("PartyTaxScheme", Field("CompanyID", otherTaxId), Scheme("TAX"))
                : null,
            Group(
                "PartyLegalEntity",
                Field("RegistrationName", party.Name),
                Field("CompanyID", legalId, "schemeID", party.Registration.Scheme)),
            Group(
                "Contact",
                Field("Name", party.Name),
                Field("Telephone", party.Phone),
                Field("ElectronicMail", party.Email)));
    }

    private XElement[] Totals(InvoiceAmountsAnswer amounts) =>
    [
        Group(
            "TaxTotal",
            Amount("TaxAmount", amounts.Tax),
            invoice.Charges.Taxes.Select(Subtotal)),
        Group(
            "LegalMonetaryTotal",
            Amount("LineExtensionAmount", amounts.Net),
            Amount("TaxExclusiveAmount", amounts.Net),
            Amount("TaxInclusiveAmount", amounts.Net + amounts.Tax),
            amounts.Rounding.Amount == 0 ? null : Amount("PayableRoundingAmount", amounts.Rounding),
            Amount("PayableAmount", amounts.Total)),
    ];

    private XElement Subtotal(InvoiceTax tax)
    {
        bool isExempt = tax.Category.Code is "AE" or "O";
        return Group(
            "TaxSubtotal",
            Amount("TaxableAmount", tax.Net),
            Amount("TaxAmount", tax.Tax),
            Group(
                "TaxCategory",
                Field("ID", tax.Category.Code),
                Field("Percent", Number(tax.Category.Percent)),
                Field("TaxExemptionReasonCode", isExempt ? $"VATEX-EU-{tax.Category.Code}" : null),
                Field("TaxExemptionReason", isExempt ? _texts.Category(tax.Category) : null),
                Scheme("VAT")));
    }

    private XElement Line(InvoiceLine line, int index) => Group(
        $"{_kind}Line",
        Field("ID", Number(index + 1)),
        Field(
            invoice.IsCreditNote ? "CreditedQuantity" : "InvoicedQuantity",
            Number(invoice.Sign * line.Quantity), "unitCode", line.IsInKwh ? "KWH" : "C62"),
        Amount("LineExtensionAmount", line.Net),
        Group(
            "Item",
            Field("Name", invoice.NameOf(line)),
            Group(
                "ClassifiedTaxCategory",
                Field("ID", line.Category.Code),
                Field(
                    "Percent",
                    line.Category == TaxCategory.Untaxed ? null : Number(line.Category.Percent)),
                Scheme("VAT"))),
        Group(
            "Price",
            Field("PriceAmount", Number(line.Price), "currencyID", invoice.Currency.Code)));

    private XElement? Amount(string name, Money money) => Field(
        name, invoice.Shown(money).ToString(CultureInfo.InvariantCulture), "currencyID",
        invoice.Currency.Code);
}
