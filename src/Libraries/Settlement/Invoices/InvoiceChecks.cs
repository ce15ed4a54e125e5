using Tomada.Charging;
using Tomada.Primitives;
using Tomada.Settlement.Banks;

namespace Tomada.Settlement.Invoices;

/// <summary>Finds what a person must correct or check before an invoice is issued.</summary>
internal static class InvoiceChecks
{
    public static IEnumerable<string> Problems(Invoice invoice, Language t)
    {
        if (invoice.Charges.DiffersFromAgreed)
        {
            yield return t[
                "This node's history no longer gives the rebate that was agreed. Run 'tomada "
                + "rebuild'.",
                "O histórico deste nó não resulta mais no desconto acordado. Execute 'tomada "
                + "rebuild'."];
        }

        InvoiceParty[] parties = [invoice.Seller, invoice.Buyer];
        foreach (string problem in parties.SelectMany(each => Problems(invoice, each, t)))
        {
            yield return problem;
        }

        if (PdfPages.FindUnprintable(parties.SelectMany(x => x.Texts)) is { Length: > 0 } letters)
        {
            yield return t[
                $"The PDF cannot show '{letters}' in the company details. Write them in other "
                + "letters.",
                $"O PDF não consegue mostrar '{letters}' nos dados das empresas. Escreva-os com "
                + "outras letras."];
        }
    }

    public static IEnumerable<string> Warnings(Invoice invoice, Language t) =>
        (invoice.IssuedOn is null ? DraftWarnings(invoice, t).Concat(RateWarnings(invoice, t)) : [])
            .Concat(LastingWarnings(invoice, t));

    /// <summary>These matter for sending the document, so they stay after it is issued.</summary>
    private static IEnumerable<string> LastingWarnings(Invoice invoice, Language t)
    {
        if (!invoice.IsCreditNote && DescribeWrongTreatment(invoice, t) is { } wrong)
        {
            yield return wrong + t[" Ask your tax adviser. ", " Consulte seu contador. "]
                + (invoice.Charges.Key.IsOutside
                    ? t[
                        "To correct it, set the partner's tax treatment for this month.",
                        "Para corrigi-la, defina o tratamento fiscal do parceiro para este mês."]
                    : t[
                        "The network rule for reverse charge changes only later charges.",
                        "A regra de autoliquidação da rede só altera cobranças futuras."]);
        }

        if (invoice.HasEndpoints && PeppolRules.FindUnmet(invoice, t) is { } rule)
        {
            yield return t[
                $"Its UBL file follows EN 16931 but not Peppol, because {rule}.",
                $"O arquivo UBL segue a EN 16931, mas não o Peppol, pois {rule}."];
        }
    }

    /// <summary>A credit keeps the treatment of its charge, so only sales are checked.</summary>
    private static string? DescribeWrongTreatment(Invoice invoice, Language t)
    {
        (string seller, string buyer) = (invoice.Seller.Country, invoice.Buyer.Country);
        TaxCategory[] sales =
            [.. invoice.Charges.Lines.Where(x => x.Net.Amount > 0).Select(x => x.Category)];
        return TaxLaw.IsReverseCharged(seller, buyer) switch
        {
            true when sales.Any(each => each.Percent > 0) => t[
                $"It charges VAT on a sale from {seller} to {buyer}, where reverse charge applies.",
                $"Ela cobra IVA em uma venda de {seller} para {buyer}, em que vale a "
                + "autoliquidação."],
            false when sales.Contains(TaxCategory.ReverseCharge) => t[
                $"It has no tax on a sale from {seller} to {buyer}, although the seller owes it.",
                $"Ela não tem imposto em uma venda de {seller} para {buyer}, embora o vendedor o "
                + "deva."],
            _ => null,
        };
    }

    private static IEnumerable<string> RateWarnings(Invoice invoice, Language t)
    {
        InvoiceCharges charges = invoice.Charges;
        if (invoice.Seller.IsBrazilian && charges.Lines.Any(each =>
            each is { Net.Amount: > 0, Category.Rate: { Percent: > 0, IsOfTotal: false } }))
        {
            yield return t[
                "Its tax is a share of the price before tax, but ICMS is a share of the total. If "
                + "the tax is ICMS, change its base in your tariff.",
                "O imposto foi calculado por fora, mas o ICMS é calculado por dentro. Se ele for "
                + "ICMS, altere a base de cálculo na sua tarifa."];
        }

        if (TaxLaw.IsReverseCharged(invoice.Seller.Country, invoice.Buyer.Country) is null
            && charges.Taxes.Any(each => each.Category == TaxCategory.ReverseCharge))
        {
            yield return t[
                "It has no tax, because of reverse charge. Check that your country allows that.",
                "Ela não tem imposto, por autoliquidação. Confira se o seu país permite isso."];
        }

        if (charges.Key.IsUntaxed && charges.Lines.Any(each => each.Item != InvoiceItem.Penalty))
        {
            yield return t[
                "Your tariff names no tax rate for these charges, so the invoice shows no tax.",
                "Sua tarifa não informa alíquota para estas cobranças, por isso a fatura não "
                + "destaca imposto."];
        }
    }

    private static IEnumerable<string> DraftWarnings(Invoice invoice, Language t)
    {
        InvoiceCharges charges = invoice.Charges;
        foreach (int period in charges.CorrectedPeriods.Except(invoice.Corrected.Keys)
            .Where(each => each != invoice.Period))
        {
            yield return t[
                $"It credits charges of period {period}, whose invoice is not issued. Issue that "
                + "first, so that this one can name it.",
                $"Ela credita cobranças do período {period}, cuja fatura não foi emitida. Emita "
                + "aquela primeiro, para que esta possa citá-la."];
        }

        if (invoice.MayDifferFromCdrs)
        {
            yield return t[
                "This node was restored or lost data, so sessions and corrections can be missing. "
                + "Compare the annex with the partner's CDRs.",
                "Este nó foi restaurado, e podem faltar sessões e correções. Compare o anexo com "
                + "os CDRs do parceiro."];
        }

        if (charges.Key.IsOutside && invoice is { PayTo: null, IsCreditNote: false })
        {
            yield return t[
                "It names no account to pay to. Add your own under Bank accounts.",
                "Ela não informa a conta para pagamento. Cadastre a sua em Contas bancárias."];
        }

        // Rounding moves each row by about one minor unit at most.
        Money rounding = charges.Amounts.Rounding;
        if (Math.Abs(rounding.Amount) > charges.Rows + 1)
        {
            yield return t[
                $"The tax on the ledger differs by {rounding} from the tax at the stated rates. "
                + "Check the tax in your tariff's minimum and maximum price.",
                $"O imposto cobrado difere em {rounding} do imposto pelas alíquotas informadas. "
                + "Confira o imposto nos preços mínimo e máximo da sua tarifa."];
        }

        if (!invoice.FitsUbl)
        {
            yield return t[
                $"It gets no UBL file, because {invoice.Currency} has more than two decimals.",
                $"Ela não terá arquivo UBL, pois {invoice.Currency} tem mais de duas decimais."];
        }
    }

    private static IEnumerable<string> Problems(Invoice invoice, InvoiceParty party, Language t)
    {
        CompanyId company = party.Company;
        if (string.Join(", ", Missing(invoice, party, t)) is { Length: > 0 } fields)
        {
            yield return t[
                $"The company details of {company} lack: {fields}.",
                $"Faltam nos dados da empresa {company}: {fields}."];
        }

        foreach ((string field, string value) in Invalid(party, t))
        {
            yield return t[
                $"The {field} of {company}, '{value}', is not valid. Check its digits.",
                $"O {field} de {company}, '{value}', não é válido. Confira os dígitos."];
        }

        if (NeededRegister(invoice, party) is { } register)
        {
            yield return t[
                $"Peppol needs the {register} number of {company}. Enter it as its registration.",
                $"O Peppol exige o número {register} de {company}. Informe-o como registro."];
        }
    }

    private static IEnumerable<(string Field, string Value)> Invalid(
        InvoiceParty party, Language t)
    {
        if (party is { IsBrazilian: true, TaxId: { } cnpj }
            && !PixKeys.IsTaxId(CompanyNumbers.Compact(cnpj)))
        {
            yield return ("CNPJ", cnpj);
        }

        if (party.VatId is { } vatId && !CompanyNumbers.IsVatId(vatId))
        {
            yield return (t["VAT ID", "número de IVA"], party.TaxId!);
        }

        if (party.Endpoint is (var scheme, { } endpoint)
            && !CompanyNumbers.IsValid(scheme, endpoint))
        {
            yield return (t["Peppol endpoint", "endereço Peppol"], $"{scheme}:{endpoint}");
        }

        if (party.Registration is (var register, { } id) && !CompanyNumbers.IsValid(register, id))
        {
            yield return (t["registration", "registro"], $"{register}:{id}");
        }
    }

    /// <summary>Applies Peppol's rules NL-R-003, NL-R-005, DK-R-002, DK-R-014 and DK-R-017.
    /// </summary>
    private static string? NeededRegister(Invoice invoice, InvoiceParty party)
    {
        if (!invoice.IsPeppol || party.Country != invoice.Seller.Country)
        {
            return null;
        }

        bool hasLegalId = party.Registration.Id is not null || party.VatId is null;
        return (party.Country, party.Registration.Scheme) switch
        {
            ("NL", not ("0106" or "0190")) when hasLegalId => "KVK",
            ("DK", not "0184") when party == invoice.Seller || hasLegalId => "CVR",
            _ => null,
        };
    }

    private static IEnumerable<string> Missing(Invoice invoice, InvoiceParty party, Language t)
    {
        // Elsewhere, the tax ID serves as the legal ID that BR-AE-02 accepts instead.
        bool needsVatId = (party == invoice.Seller || TaxLaw.TaxesAtBuyer(party.Country))
            && !party.IsBrazilian
            && invoice.Charges.Taxes.Any(each => each.Category == TaxCategory.ReverseCharge);

        // Peppol's rules for Germany (DE-R-006 and DE-R-007).
        bool needsContact = party == invoice.Seller && invoice.IsPeppol && invoice.IsWithin("DE");
        (bool IsMissing, string Name)[] fields =
        [
            (party.LegalName is null, t["legal name", "razão social"]),
            (party.TaxId is null, t["tax ID", "CNPJ ou número fiscal"]),
            (party.TaxId is not null && party.VatId is null && needsVatId,
                t["country prefix of the VAT ID", "prefixo do país no número de IVA"]),
            (party.Address is null, t["address", "endereço"]),
            (party.Postcode is null, t["postcode", "CEP"]),
            (party.Town is null, t["town", "cidade"]),
            (party.State is null && party.IsBrazilian, t["state", "estado"]),
            (party.Email is null && needsContact, "e-mail"),
            (party.Phone is null && needsContact, t["phone", "telefone"]),
        ];
        return fields.Where(each => each.IsMissing).Select(each => each.Name);
    }
}
