using NodaTime;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Banks;
using Tomada.Settlement.Statements;

namespace Tomada.Settlement.Invoices;

/// <summary>A rebate as its CPO has signed it.</summary>
/// <param name="Rebate">The rebate.</param>
/// <param name="Recompute">Begins to compute its lines again.</param>
public sealed record AgreedRebate(Rebate Rebate, Func<RebateLines> Recompute);

/// <summary>Sums a statement for each invoice that its company sends or receives.</summary>
internal sealed class InvoiceSums(
    Digest network, CompanyId company, DateTimeZone zone, Spool? spool)
{
    private readonly Dictionary<InvoiceKey, InvoiceCharges> _sums = [];

    /// <summary>The earliest time of the statement's lines that were read.</summary>
    public Timestamp? FirstAt { get; private set; }

    public static DateTimeZone ZoneOf(string name) =>
        ZoneData.Of(ZoneData.Newest).GetZoneOrNull(name) ?? DateTimeZone.Utc;

    public static DateOnly DayOf(Timestamp time, DateTimeZone zone) =>
        Instant.FromUnixTimeMilliseconds(time.UnixMs).InZone(zone).Date.ToDateOnly();

    /// <summary>Lists the documents that some rebates need.</summary>
    public static IEnumerable<InvoiceKey> KeysOf(IEnumerable<AgreedRebate> rebates) =>
        rebates.SelectMany(each => RebateLines.SumsOf(each.Rebate))
            .Select(line => KeyOf(line, line.Taxes[0], isRebate: true))
            .Distinct();

    /// <summary>Sums each credit for a document of its own. It needs no statement.</summary>
    public IEnumerable<InvoiceCharges> SumCredits(IEnumerable<IssuedCredit> credits)
    {
        foreach (IssuedCredit credit in credits)
        {
            StatementLine line = StatementLine.OfCredit(credit);
            string reference = PaymentReference.OfCredit(network, credit).ToString();
            foreach (IGrouping<InvoiceKey, TaxPart> parts in line.Taxes
                .Where(part => part.Total.Amount != 0)
                .GroupBy(part => KeyOf(line, part, isRebate: true) with { Credit = reference }))
            {
                InvoiceCharges sum =
                    new(parts.Key, line.Seller == company ? spool : null) { Reference = reference };
                foreach (TaxPart part in parts)
                {
                    sum.Add(
                        line, part, TaxCategory.Of(part, line.IsReverseCharged),
                        DayOf(credit.At, zone));
                }

                yield return sum;
            }
        }
    }

    public async Task<InvoiceCharges[]> ReadAsync(
        Statement statement, IReadOnlyList<AgreedRebate> rebates, CancellationToken stop)
    {
        // Only an annex needs a rebate's lines. Everything else uses the sums that were signed.
        (Rebate Agreed, RebateLines Lines)[] annexed =
        [
            .. rebates.Where(each => spool is not null && each.Rebate.Cpo == company)
                .Select(each => (each.Rebate, each.Recompute())),
        ];
        await foreach (StatementLine line in statement.LinesAsync(stop))
        {
            Add(line, null, statement.IsOutside);
            FirstAt = FirstAt < line.Time ? FirstAt : line.Time;
            foreach ((Rebate agreed, RebateLines lines) in annexed)
            {
                Add(lines.Add(line), agreed);
            }
        }

        statement.RequireWhole();
        Rebate[] differing =
            [.. annexed.Where(x => x.Lines.Result.Hash() != x.Agreed.Hash()).Select(x => x.Agreed)];
        Array.ForEach(differing, Replace);
        foreach (Rebate rebate in rebates.Select(x => x.Rebate)
            .Except(annexed.Select(x => x.Agreed)))
        {
            AddSums(rebate);
        }

        return
        [
            .. _sums.Values.OrderBy(x =>
                (x.Key.IsRebate, x.Key.Seller, x.Key.Buyer, x.Key.Currency, x.Key.IsUntaxed)),
        ];
    }

    private static InvoiceKey KeyOf(StatementLine line, TaxPart part, bool isRebate) => new(
        line.Seller, line.Buyer, line.Total.Currency,
        TaxCategory.Of(part, line.IsReverseCharged) == TaxCategory.Untaxed, isRebate);

    /// <summary>Keeps the signed amounts in a draft that cannot be issued.</summary>
    private void Replace(Rebate agreed)
    {
        Array.ForEach([.. _sums.Keys.Where(IsPart)], each => _sums.Remove(each));
        AddSums(agreed);
        Array.ForEach([.. _sums.Keys.Where(IsPart)], each => _sums[each].DiffersFromAgreed = true);

        bool IsPart(InvoiceKey key) => key.IsRebate && key.Buyer == agreed.Emsp;
    }

    private void AddSums(Rebate rebate)
    {
        foreach (StatementLine sum in RebateLines.SumsOf(rebate))
        {
            Add(sum, rebate);
        }
    }

    private PaymentReference? FindReference(InvoiceKey key, StatementLine line, Rebate? rebate)
    {
        if (key.IsOutside)
        {
            return PaymentReference.OfOutside(
                network, line.Period!.Value, company, key.Buyer, key.Currency);
        }

        return rebate is null ? null : PaymentReference.OfRebate(network, rebate, key.Currency);
    }

    private void Add(StatementLine? line, Rebate? rebate, bool isOutside = false)
    {
        if (line is null || line.Seller == line.Buyer)
        {
            return;
        }

        foreach (TaxPart part in line.Taxes.Where(x => rebate is not null || x.Total.Amount != 0))
        {
            InvoiceKey key = KeyOf(line, part, rebate is not null) with { IsOutside = isOutside };
            if (!_sums.TryGetValue(key, out InvoiceCharges? sum))
            {
                _sums[key] = sum = new(key, line.Seller == company ? spool : null)
                {
                    Reference = FindReference(key, line, rebate)?.ToString(),
                };
            }

            // A sale that was reduced before netting keeps the day of its session.
            Timestamp time = line.IsCreditNote ? line.Time : line.Corrects?.Time ?? line.Time;
            TaxCategory category = TaxCategory.Of(part, line.IsReverseCharged);
            sum.Add(line, part, category, DayOf(time, zone));
        }
    }
}
