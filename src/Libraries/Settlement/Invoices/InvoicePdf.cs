using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Settlement.Invoices;

/// <summary>Writes the readable form of an invoice or credit note.</summary>
internal sealed class InvoicePdf
{
    private const double Half = 240;
    private const double Middle = PdfPages.Width - Half;

    /// <summary>The height of the totals, which stay together on a page.</summary>
    private const double TotalsHeight = 90;

    private static readonly (double Left, double Width)[] s_columns =
        [(0, 185), (190, 90), (285, 55), (345, 68), (418, 77)];

    private readonly Invoice _invoice;
    private readonly Language _t;
    private readonly PdfPages _pages;

    private InvoicePdf(Invoice invoice, PdfPages pages) =>
        (_invoice, _t, _pages) = (invoice, invoice.Language, pages);

    public static byte[] Write(Invoice invoice)
    {
        Language t = invoice.Language;
        string title = $"{t.Title(invoice)} {invoice.Number}";
        using PdfPages pages = new(title);
        InvoicePdf pdf = new(invoice, pages);
        pdf.WriteHeader();
        pdf.WriteParties();
        pdf.WriteLines();
        pdf.WriteTotals(invoice.Charges.Amounts);
        pdf.WriteNotes();
        string draft = invoice.IssuedOn is null ? t["DRAFT, ", "RASCUNHO, "] : "";
        return pages.Finish((page, count) =>
            $"{draft}{title}, {t[$"page {page} of {count}", $"página {page} de {count}"]}");
    }

    private static PdfCell[] Columns(params string[] texts) =>
    [
        .. texts.Select((text, i) =>
            new PdfCell(text, s_columns[i].Left, s_columns[i].Width) { IsRight = i > 0 }),
    ];

    private static string Join(string separator, params string?[] parts) =>
        string.Join(separator, parts.Where(each => !string.IsNullOrEmpty(each)));

    private void WriteHeader()
    {
        string title = _t.Title(_invoice)
            + (_invoice.IssuedOn is null ? _t[" (draft)", " (rascunho)"] : "");
        _pages.Row(new PdfCell(title, 0, PdfPages.Width) { Size = 22, IsBold = true });
        _pages.Skip(8);
        Fact(_t["Number", "Número"], _invoice.Number);
        Fact(
            _t["Issue date", "Data de emissão"],
            _invoice.IssuedOn is { } day ? _t.Day(day) : _t["Not issued", "Não emitida"]);
        Fact(
            _t["Charges from", "Cobranças de"],
            $"{_t.Day(_invoice.Charges.From)} {_t["to", "a"]} {_t.Day(_invoice.Charges.Until)}");
        Fact(_t["Settlement period", "Período de acerto"], _invoice.Charges.Key.IsOutside
            ? $"{_invoice.Period:0000-00}"
            : $"{_invoice.Period}");
        if (!_invoice.Corrected.IsEmpty)
        {
            Fact(
                _t["Corrects", "Corrige"],
                string.Join(", ", _invoice.Corrected.Values.Select(each => each.Number)));
        }

        void Fact(string name, string value) => _pages.Row(
            new(name, 0, 95) { IsGray = true }, new(value, 100, PdfPages.Width - 100));
    }

    private void WriteParties()
    {
        _pages.Skip(20);
        _pages.Row(
            new(_t["From", "Emitente"], 0, Half) { IsGray = true },
            new(_t["To", "Destinatário"], Middle, Half) { IsGray = true });
        _pages.Row(
            new(_invoice.Seller.Name, 0, Half) { IsBold = true, Size = 10 },
            new(_invoice.Buyer.Name, Middle, Half) { IsBold = true, Size = 10 });
        _pages.Row(
            new(Details(_invoice.Seller), 0, Half), new(Details(_invoice.Buyer), Middle, Half));
    }

    private string Details(InvoiceParty party)
    {
        string taxName = party switch
        {
            { IsBrazilian: true } => "CNPJ",
            { VatId: not null } => _t["VAT ID", "Número de IVA"],
            _ => _t["Tax ID", "Número fiscal"],
        };
        return Join(
            "\n",
            party.Address,
            Join(", ", Join(" ", party.Postcode, party.Town), party.State, party.Country),
            party.TaxId is { } id ? $"{taxName}: {id}" : null,
            party.Registration.Id is { } number ? $"{_t["Register", "Registro"]}: {number}" : null,
            Join(", ", party.Email, party.Phone));
    }

    private void WriteLines()
    {
        _pages.Skip(24);
        _pages.OnNewPage = () =>
        {
            string[] names =
            [
                _t["Description", "Descrição"], _t["Quantity", "Quantidade"],
                _t["Unit price", "Preço unit."], _t["Tax", "Imposto"],
                $"{_t["Net", "Valor"]} ({_invoice.Currency})",
            ];
            _pages.Row([.. Columns(names).Select(each => each with { IsBold = true })]);
            _pages.Rule();
        };
        _pages.OnNewPage();
        foreach (InvoiceLine line in _invoice.Charges.Lines)
        {
            decimal quantity = _invoice.Sign * line.Quantity;
            _pages.Row(Columns(
                _invoice.NameOf(line),
                _t.Number(quantity, "#,0.###") + (line.IsInKwh ? " kWh" : ""),
                _t.Number(line.Price, "#,0.00##"),
                line.Category == TaxCategory.Untaxed ? "–" : _t.Category(line.Category),
                Amount(line.Net)));
            _pages.Rule();
        }

        _pages.OnNewPage = null;
    }

    private void WriteTotals(InvoiceAmountsAnswer amounts)
    {
        _pages.Skip(6);
        _pages.Reserve(TotalsHeight);
        Sum(_t["Total without tax", "Total sem impostos"], amounts.Net);
        foreach (InvoiceTax tax in _invoice.Charges.Taxes)
        {
            string name = _t.Category(tax.Category);
            Sum(
                tax.Category.Code is "S" or "Z"
                    ? $"{_t["Tax", "Imposto de"]} {name} {_t["on", "sobre"]} {Amount(tax.Base)}"
                    : $"{name}: {Amount(tax.Net)}",
                tax.Tax);
        }

        if (amounts.Rounding.Amount != 0)
        {
            Sum(_t["Rounding", "Arredondamento"], amounts.Rounding);
        }

        _pages.Rule(Middle - 30);
        string total = _invoice.IsCreditNote ? _t["Total credited", "Total creditado"] : "Total";
        _pages.Row(
            new(total, Middle - 30, 110) { IsBold = true, Size = 11 },
            new($"{Amount(amounts.Total)} {_invoice.Currency}", Middle + 80, Half - 80)
            {
                IsBold = true,
                IsRight = true,
                Size = 11,
            });

        void Sum(string name, Money amount) => _pages.Row(
            new(name, Middle - 30, 175),
            new(Amount(amount), Middle + 150, Half - 150) { IsRight = true });
    }

    private void WriteNotes()
    {
        _pages.Skip(24);
        _pages.Row(new PdfCell(_t.Terms(_invoice), 0, PdfPages.Width) { IsBold = true });
        foreach (string note in _t.Notes(_invoice))
        {
            _pages.Skip(4);
            _pages.Row(new PdfCell(note, 0, PdfPages.Width));
        }
    }

    private string Amount(Money money) =>
        _t.Number(_invoice.Shown(money), $"N{money.Currency.Exponent}");
}
