using System.Collections.Immutable;
using System.Text;
using Tomada.Charging;
using Tomada.Primitives;

namespace Tomada.Settlement.Statements;

/// <summary>Computes one rebate from the lines of a statement, in their order.</summary>
/// <param name="book">The two companies' agreements.</param>
/// <param name="cpo">The one that pays the rebate.</param>
/// <param name="period">The statement's period.</param>
/// <param name="spans">When each agreement applies.</param>
/// <param name="currentOf">Finds an EVSE's kind at a time.</param>
public sealed class RebateLines(
    AgreementBook book, CompanyId cpo, int period, ImmutableArray<AgreementSpan> spans,
    Func<EvseId, Timestamp, CurrentKind?> currentOf)
{
    private readonly CompanyId _emsp = cpo == book.Self ? book.Partner : book.Self;
    private readonly Dictionary<(Currency, int?, bool), RebateSum> _sums = [];
    private readonly HashSet<AgreementSpan> _used = [];
    private Digest _hash;

    /// <summary>It names only the agreements that matter, because a node may lack an old one.
    /// </summary>
    public Rebate Result => new(
        cpo, _emsp, period, [.. spans.Where(_used.Contains)],
        [.. _sums.OrderBy(each => each.Key).Select(each => each.Value)], _hash);

    /// <summary>Returns a rebate's sums as lines like those of <see cref="Add"/>.</summary>
    public static IEnumerable<StatementLine> SumsOf(Rebate rebate) =>
        from sum in rebate.Sums
        select new StatementLine(
            LineKind.Cdr, "", default, rebate.Emsp, rebate.Cpo, null, default, 0, -sum.Net,
            -(sum.Net + sum.Tax), null)
        {
            Taxes = [new(sum.RateMicros, 0, Money.Zero(sum.Net.Currency), -sum.Net, -sum.Tax)],
            IsReverseCharged = sum.IsReverseCharged,
            Period = rebate.Period,
            Count = sum.Lines,
        };

    /// <summary>Adds a line's rebate, and returns it as a sale with negative amounts.</summary>
    /// <returns>Null if the line has no rebate. Penalties and no-show fees never have one.
    /// </returns>
    public StatementLine? Add(StatementLine line)
    {
        if (line.ChargeKind != LineKind.Cdr || (line.Seller, line.Buyer) != (cpo, _emsp))
        {
            return null;
        }

        if (RuleOf(line) is not { } rule)
        {
            return null;
        }

        ImmutableArray<TaxPart> list = line.Corrects is null ? line.Taxes : line.CorrectedTaxes;
        Money before = line.Total with { Amount = line.NettedBefore };
        Money after = line.IsCreditNote ? before - line.Total : before + line.Total;
        ImmutableArray<TaxPart> change =
        [
            .. Repricing.Rebate(rule, list, after)
                .Zip(Repricing.Rebate(rule, list, before), (now, was) => now.Minus(was))
                .Where(each => each.Total.Amount != 0),
        ];
        if (change.IsEmpty)
        {
            return null;
        }

        foreach (TaxPart part in change)
        {
            Count(line, part);
        }

        Money total = -Repricing.TotalOf(change);
        return line with
        {
            Debtor = _emsp,
            Creditor = cpo,
            EnergyWh = 0,
            Net = total with { Amount = -change.Sum(each => each.Net.Amount) },
            Total = total,
            Taxes = [.. change.Select(each => each.Negated())],
            Corrects = null,
            Period = period,
        };
    }

    /// <summary>Finds the rule that applies to a CDR of the CPO, if any.</summary>
    public PriceRule? RuleOf(StatementLine line)
    {
        Timestamp ended = line.Corrects?.Time ?? line.Time;
        if (spans.LastOrDefault(each => each.From <= ended && ended < each.Until) is not { } span
            || book.Find(span.Agreement)?.Terms.Rules is not { } rules)
        {
            return null;
        }

        _used.Add(span);
        CurrentKind? current = rules.Any(each => each.Current is not null) && line.Evse is { } evse
            ? currentOf(evse, ended)
            : null;
        return PriceRule.Find(rules, cpo, line.Total.Currency, current);
    }

    private void Count(StatementLine line, TaxPart part)
    {
        (Currency, int?, bool) key = (part.Net.Currency, part.RateMicros, line.IsReverseCharged);
        _sums[key] = _sums.GetValueOrDefault(key) is { } sum
            ? sum with { Lines = sum.Lines + 1, Net = sum.Net + part.Net, Tax = sum.Tax + part.Tax }
            : new(part.RateMicros, line.IsReverseCharged, 1, part.Net, part.Tax);
        _hash = Digest.Of(_hash.ToArray(), Encoding.UTF8.GetBytes(
            FormattableString.Invariant($"{line.Id} {part.RateMicros} {part.Net} {part.Tax}")));
    }
}
