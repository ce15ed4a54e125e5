using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Primitives;

namespace Tomada.Settlement.Statements;

/// <summary>Adds up a company's lines for each partner, direction and tax rate.</summary>
public sealed class PartnerTotals(CompanyId company)
{
    public const string Receivable = "RECEIVABLE";
    public const string Payable = "PAYABLE";
    public const string Own = "OWN";

    private readonly Dictionary<Group, (int Lines, TaxPart Sum)> _sums = [];

    public void Add(StatementLine line)
    {
        bool isSeller = line.Seller == company;
        string side = line.Debtor == line.Creditor ? Own : isSeller ? Receivable : Payable;
        foreach (TaxPart each in line.Taxes)
        {
            Group group = new(
                line.Total.Currency, isSeller ? line.Buyer : line.Seller, side, line.ChargeKind,
                line.IsCreditNote, line.IsReverseCharged, each.RateMicros);
            TaxPart part = line.IsCreditNote ? each.Negated() : each;
            _sums[group] = _sums.TryGetValue(group, out (int Lines, TaxPart Sum) before)
                ? (before.Lines + line.Count, before.Sum.Plus(part))
                : (line.Count, part);
        }
    }

    /// <summary>Lists the totals by currency and partner, with receivables first.</summary>
    public PartnerTotalAnswer[] List() =>
    [
        .. from each in _sums
           let key = each.Key
           let sum = each.Value.Sum
           orderby key.Currency, key.Partner, key.Side == Payable, key.Kind, key.IsCreditNote,
               key.IsReverseCharged, key.RateMicros
           select new PartnerTotalAnswer(
               key.Partner.Value, key.Side, StatementTables.NameOf(key.Kind), key.IsCreditNote,
               (double?)sum.RatePercent(), key.IsReverseCharged, each.Value.Lines, sum.EnergyWh,
               sum.EnergyNet, sum.Net, sum.Tax, sum.Total,
               key.Side switch
               {
                   Receivable => sum.Total,
                   Payable => -sum.Total,
                   _ => Money.Zero(key.Currency),
               }),
    ];

    private readonly record struct Group(
        Currency Currency, CompanyId Partner, string Side, LineKind Kind, bool IsCreditNote,
        bool IsReverseCharged, int? RateMicros);
}
