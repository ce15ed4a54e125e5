using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>Applies a price rule to a session that was priced by its tariff.</summary>
public static class Repricing
{
    private const long Million = 1_000_000;
    private const long WhPerKwh = 1_000;

    // Exact amounts are counted in this fraction of a minor unit.
    private const long Scale = Million * WhPerKwh;

    /// <summary>Rounds each part once, and keeps its tax rate.</summary>
    public static ImmutableArray<TaxPart> Apply(PriceRule? rule, ImmutableArray<TaxPart> list)
    {
        if (rule is null)
        {
            return list;
        }

        // The fee for the session is taxed like most of its energy.
        int main = list.IndexOf(list.MaxBy(each => each.EnergyWh)!);
        return [.. list.Select((part, i) => Apply(rule, part, hasSessionFee: i == main))];
    }

    /// <summary>
    /// Returns what a repriced session costs while a part of its list total stands, as after a
    /// dispute. It depends only on that part, so the order of credits makes no difference.
    /// </summary>
    public static ImmutableArray<TaxPart> Scaled(
        ImmutableArray<TaxPart> priced, Money listTotal, Money standing)
    {
        if (standing == listTotal)
        {
            return priced;
        }

        Money total = TotalOf(priced);
        long share = TaxSplit.Share(total.Amount, standing.Amount, listTotal.Amount);
        return TaxSplit.Reduce(priced, total with { Amount = share });
    }

    /// <summary>Returns the list amounts minus the agreed ones. The sum is never negative.
    /// </summary>
    public static ImmutableArray<TaxPart> Rebate(
        PriceRule? rule, ImmutableArray<TaxPart> list, Money standing)
    {
        ImmutableArray<TaxPart> agreed = Apply(rule, list);
        Money total = TotalOf(list);
        agreed = TotalOf(agreed).Amount < total.Amount ? agreed : list;
        return
        [
            .. Scaled(list, total, standing).Zip(
                Scaled(agreed, total, standing),
                (listed, owed) => listed.Minus(owed) with { EnergyWh = 0 }),
        ];
    }

    public static Money TotalOf(ImmutableArray<TaxPart> parts) =>
        parts[0].Net with { Amount = parts.Sum(each => each.Total.Amount) };

    private static TaxPart Apply(PriceRule rule, TaxPart part, bool hasSessionFee)
    {
        Int128 minorPerUnit = (long)System.Numerics.BigInteger.Pow(10, part.Net.Currency.Exponent);
        Int128 perKwh = (rule.EnergyPriceMicros ?? 0) + (rule.PlusPerKwhMicros ?? 0);
        Int128 energy = ShareOf(part.EnergyNet, rule.EnergyBasisPoints ?? 0)
            + (perKwh * part.EnergyWh * minorPerUnit);
        Int128 other = ShareOf(part.Net - part.EnergyNet, rule.OtherBasisPoints)
            + (hasSessionFee ? (rule.PlusPerSessionMicros ?? 0) * WhPerKwh * minorPerUnit : 0);
        long net = Round(energy + other);
        if (net == part.Net.Amount)
        {
            return part;
        }

        long tax = part.RateMicros is { } rate
            ? TaxSplit.Share(net, rate, Million)
            : TaxSplit.Share(net, part.Tax.Amount, part.Net.Amount);
        return part with
        {
            EnergyNet = part.Net with { Amount = Round(energy) },
            Net = part.Net with { Amount = net },
            Tax = part.Net with { Amount = tax },
        };
    }

    private static Int128 ShareOf(Money amount, int basisPoints) =>
        (Int128)amount.Amount * basisPoints * (Scale / PriceRule.Whole);

    private static long Round(Int128 exact) =>
        (long)Int128.Min(TariffEngine.HalfEven(exact, Scale), Money.AmountMax);
}
