using System.Globalization;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Settlement.Invoices;

/// <summary>The texts of invoices.</summary>
internal static class InvoiceTexts
{
    public static Language For(string country) =>
        country is "BR" or "PT" ? Language.Portuguese : Language.English;

    public static string Title(this Language t, Invoice invoice) => invoice.IsCreditNote
        ? t["Credit note", "Nota de crédito"]
        : t["Invoice", "Fatura"];

    public static string ItemName(this Language t, InvoiceItem item) => item switch
    {
        InvoiceItem.Energy => t["Energy for EV charging", "Energia para recarga de veículos"],
        InvoiceItem.TimeAndFees => t["Time and session fees", "Tempo e taxas de recarga"],
        InvoiceItem.NoShow => t["No-show fees", "Taxas de não comparecimento"],
        InvoiceItem.Rebate => t["Agreed roaming discount", "Desconto de roaming acordado"],
        _ => t["Penalties for reservations not honored", "Multas por reservas não cumpridas"],
    };

    public static string Credit(this Language t, string item, int period, string? invoice) =>
        invoice is null
            ? t[$"Credit for period {period}: {item}", $"Crédito do período {period}: {item}"]
            : t[$"Credit for invoice {invoice}: {item}", $"Crédito da fatura {invoice}: {item}"];

    /// <summary>Names a tax category. VAT law prescribes the words for reverse charge.</summary>
    public static string Category(this Language t, TaxCategory category) => category.Code switch
    {
        "AE" => t["Reverse charge", "Autoliquidação"],
        "O" => t["Not subject to VAT", "Sem imposto destacado"],
        _ => $"{t.Number(category.Rate.Percent, "0.####")}%",
    };

    public static string Terms(this Language t, Invoice invoice) => invoice switch
    {
        { Cancels.Number: var old } => t[
            $"This document cancels {old} in full. A new one replaces it, and no payment changes.",
            $"Este documento cancela {old}. Outro o substitui, e nenhum pagamento muda."],
        { Charges.Key.IsOutside: true, IsCreditNote: true } => t[
            "This amount is set off against your unpaid invoices, or else refunded.",
            "Este valor é abatido das suas faturas em aberto ou, se não houver, devolvido."],
        { Charges.Key.IsOutside: true } => Transfer(t, invoice),
        { Charges.Key.Credit: { } credit } => t[
            "This amount is not netted. It is refunded by a separate transfer with the reference "
            + $"{credit}.",
            "Este valor não é compensado. Ele é devolvido em uma transferência separada, com a "
            + $"referência {credit}."],
        { Charges.Reference: { } reference } => t[
            "This amount is not netted. It is paid by a separate transfer with the reference "
            + $"{reference}, under the roaming agreement.",
            "Este valor não é compensado. Ele é pago em uma transferência separada, com a "
            + $"referência {reference}, conforme o acordo de roaming."],
        _ => t[
            $"This amount is settled by netting in Tomada settlement period {invoice.Period}. Do "
            + "not pay it separately. Make only the payments that the period lists.",
            $"Este valor é liquidado por compensação no período {invoice.Period} do Tomada. Não o "
            + "pague separadamente. Faça apenas os pagamentos listados no período."]
            + Deadlines(t, invoice),
    };

    public static string Annex(this Language t) => t["List of charges", "Relação das cobranças"];

    public static IEnumerable<string> Notes(this Language t, Invoice invoice)
    {
        if (invoice.Replaces is { Number: var old })
        {
            yield return t[
                $"This document replaces {old}, which was canceled.",
                $"Este documento substitui {old}, que foi cancelado."];
        }

        if (invoice.Charges.Taxes.Any(each => each.Category == TaxCategory.ReverseCharge))
        {
            yield return t[
                "Reverse charge: the sale is taxed in the buyer's country, and the buyer accounts "
                + "for the VAT.",
                "Autoliquidação: a venda é tributada no país do adquirente, e o IVA é devido por "
                + "ele."];
        }

        if (invoice.Charges.Taxes.Any(each => each.Category.Rate.IsOfTotal))
        {
            yield return t[
                "The tax is part of its own base.",
                "O imposto integra a própria base de cálculo (cálculo por dentro)."];
        }

        yield return t[
            $"Unit prices are averages. The annex {invoice.Files.Annex} lists each charge.",
            $"Os preços unitários são médias. O anexo {invoice.Files.Annex} lista cada cobrança."];
        if (invoice.Seller.IsBrazilian)
        {
            yield return t[
                "This document is not a nota fiscal.", "Este documento não é uma nota fiscal."];
        }
    }

    public static string Day(this Language t, DateOnly day) =>
        day.ToString(t["yyyy-MM-dd", "dd/MM/yyyy"], CultureInfo.InvariantCulture);

    private static string Transfer(Language t, Invoice invoice)
    {
        string? reference = invoice.Charges.Reference;
        string due = invoice.PayBy is { } day && !(day < invoice.IssuedOn)
            ? t[$"by {t.Day(day)}", $"até {t.Day(day)}"]
            : t["on receipt", "à vista"];
        string? to = InvoiceParty.Clean(invoice.PayTo switch
        {
            null => null,
            { Iban: { } iban } => $"IBAN {iban}",
            var x => $"{x.Bic ?? x.BankCode} {x.Branch} {x.Number}",
        });
        string account = to is null ? "" : t[$" Our account is {to}.", $" Nossa conta é {to}."];
        return t[
            $"Pay {due}, by transfer with the reference {reference}.",
            $"Pague {due}, por transferência com a referência {reference}."] + account;
    }

    /// <summary>A draft has none, because a later vote on the rules would change it.</summary>
    private static string Deadlines(Language t, Invoice invoice)
    {
        if (invoice is not { IssuedOn: not null, DisputeBy: { } last })
        {
            return "";
        }

        string due = invoice.PayBy is { } day
            ? t[$" Make and report them by {t.Day(day)}.", $" Pague e informe até {t.Day(day)}."]
            : "";
        return due + t[$" Dispute any charge by {t.Day(last)}.", $" Conteste até {t.Day(last)}."];
    }
}
