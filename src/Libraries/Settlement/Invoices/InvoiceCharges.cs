using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Common;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using Tomada.Settlement.Statements;

namespace Tomada.Settlement.Invoices;

/// <summary>Adds up the charges of one invoice.</summary>
/// <param name="key">The invoice.</param>
/// <param name="spool">Keeps the annex. Null to skip the annex and the sums by EVSE.</param>
internal sealed class InvoiceCharges(InvoiceKey key, Spool? spool)
{
    private readonly Dictionary<(InvoiceItem, TaxCategory, int?), InvoiceLine> _lines = [];
    private readonly Dictionary<EvseSale, (int Count, TaxPart Sum)> _sales = [];
    private readonly Spool.Rows? _annex = spool is null ? null : new(spool);

    public InvoiceKey Key => key;

    /// <summary>The reference with which an adjustment is paid.</summary>
    public string? Reference { get; init; }

    /// <summary>Whether this node's lines no longer give the rebate that was agreed.</summary>
    public bool DiffersFromAgreed { get; set; }

    /// <summary>The number of rows in the annex.</summary>
    public int Rows { get; private set; }

    /// <summary>What the buyer owes on the ledger.</summary>
    public Money Total { get; private set; } = Money.Zero(key.Currency);

    /// <summary>The day of the first charge.</summary>
    public DateOnly From { get; private set; } = DateOnly.MaxValue;

    /// <summary>The day of the last charge.</summary>
    public DateOnly Until { get; private set; } = DateOnly.MinValue;

    /// <summary>The sales, then the credits for each earlier period.</summary>
    public IEnumerable<InvoiceLine> Lines => _lines.Values
        .OrderBy(each => (each.Corrects ?? 0, each.Item, -each.Category.Percent))
        .ThenBy(each => each.Category.Code, StringComparer.Ordinal);

    public IEnumerable<InvoiceTax> Taxes => Lines
        .GroupBy(each => each.Category)
        .Select(each => new InvoiceTax(each.Key, Sum(each.Select(line => line.Net))));

    public IEnumerable<int> CorrectedPeriods =>
        Lines.Select(each => each.Corrects).OfType<int>().Distinct();

    public InvoiceAmountsAnswer Amounts
    {
        get
        {
            Money net = Sum(_lines.Values.Select(each => each.Net));
            Money tax = Sum(Taxes.Select(each => each.Tax));
            return new(net, tax, Total - net - tax, Total);
        }
    }

    public IReadOnlyDictionary<EvseSale, (int Count, TaxPart Sum)> Sales => _sales;

    /// <summary>Adds the part of a charge that has one tax rate.</summary>
    public void Add(StatementLine line, TaxPart part, TaxCategory category, DateOnly day)
    {
        TaxPart signed = line.IsCreditNote ? part.Negated() : part;
        int? corrects = key.IsDiscount ? line.Period : line.Corrects?.Period;
        InvoiceItem rest = line.ChargeKind switch
        {
            _ when key.IsDiscount => InvoiceItem.Rebate,
            LineKind.Penalty => InvoiceItem.Penalty,
            LineKind.NoShow => InvoiceItem.NoShow,
            _ => InvoiceItem.TimeAndFees,
        };
        int count = line.Count;

        // A rebate is one line, because it sells no energy. Only its sales keep the split.
        Money energy = key.IsDiscount ? Money.Zero(key.Currency) : signed.EnergyNet;
        Add(new(InvoiceItem.Energy, category, corrects, count, signed.EnergyWh, energy));
        Add(new(rest, category, corrects, count, 0, signed.Net - energy));
        Rows += count;
        Total += signed.Total;
        From = day < From ? day : From;
        Until = day > Until ? day : Until;
        if (_annex is null)
        {
            return;
        }

        EvseSale sale = new(line.ChargeKind, line.Evse, part.LegalRate(), corrects);
        _sales[sale] = _sales.TryGetValue(sale, out (int Count, TaxPart Sum) before)
            ? (before.Count + 1, before.Sum.Plus(signed))
            : (1, signed);
        object?[] row =
        [
            EnumNames.UpperSnake(line.Kind.ToString()), line.Id, line.Evse, line.Time,
            signed.EnergyWh, category.Code, category.Rate.Percent, signed.Net, signed.Tax,
            signed.Total, key.Currency, corrects, line.Entry,
        ];
        _annex.Add(Csv.Row(key.IsOutside ? [.. row, line.CdrId] : row));
    }

    /// <summary>Writes the list of charges as CSV.</summary>
    public void WriteAnnex(Stream to)
    {
        to.Write("kind,id,evse,time,energyWh,taxCategory,taxRate,net,tax,total,currency,"u8);
        to.Write("correctsPeriod,entry"u8);
        to.Write(key.IsOutside ? ",cdrId\r\n"u8 : "\r\n"u8);
        using StreamWriter text = new(to, leaveOpen: true);
        foreach (string?[] row in _annex!.Read())
        {
            text.Write(row[0]);
        }
    }

    private void Add(InvoiceLine line)
    {
        if (line is { EnergyWh: 0, Net.Amount: 0 })
        {
            return;
        }

        (InvoiceItem, TaxCategory, int?) group = (line.Item, line.Category, line.Corrects);
        _lines[group] = _lines.GetValueOrDefault(group) is { } sum
            ? sum with
            {
                Count = sum.Count + line.Count,
                EnergyWh = sum.EnergyWh + line.EnergyWh,
                Net = sum.Net + line.Net,
            }
            : line;
    }

    private Money Sum(IEnumerable<Money> amounts) =>
        new(amounts.Sum(each => each.Amount), key.Currency);
}

/// <summary>Groups the charges of an invoice for a nota fiscal.</summary>
internal readonly record struct EvseSale(
    LineKind Kind, EvseId? Evse, TaxRate? Rate, int? Corrects);
