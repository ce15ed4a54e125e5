using System.Collections.Immutable;
using System.Numerics;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>The part of a claim that has one tax rate.</summary>
/// <param name="RateMicros">The rate in millionths, so 19 % is 190,000. Null if the tariff has no
/// rate, for a penalty, and under reverse charge.</param>
/// <param name="EnergyWh">The energy that was sold at this rate.</param>
/// <param name="EnergyNet">The part of the net amount that pays for energy. The rest pays for time
/// and fees.</param>
/// <param name="Net">The amount without tax.</param>
/// <param name="Tax">The tax.</param>
public sealed record TaxPart(int? RateMicros, long EnergyWh, Money EnergyNet, Money Net, Money Tax)
{
    public static Codec<TaxPart> Codec { get; } = RecordCodec<TaxPart>.Part()
        .OptionalValue(1, "rateMicros", x => x.RateMicros, Codecs.Int(0, int.MaxValue))
        .Field(2, "energyWh", x => x.EnergyWh, Codecs.Long(0, int.MaxValue))
        .Field(3, "energyNet", x => x.EnergyNet, Money.Codec)
        .Field(4, "net", x => x.Net, Money.Codec)
        .Field(5, "tax", x => x.Tax, Money.Codec);

    public Money Total => Net + Tax;

    public TaxPart Plus(TaxPart other) => new(
        RateMicros, EnergyWh + other.EnergyWh, EnergyNet + other.EnergyNet, Net + other.Net,
        Tax + other.Tax);

    public TaxPart Minus(TaxPart other) => Plus(other.Negated());

    public TaxPart Negated() => new(RateMicros, -EnergyWh, -EnergyNet, -Net, -Tax);
}

/// <summary>
/// Splits the amount that the ledger rounded once into parts by tax rate. The parts always add up
/// to that amount, also if a price cap or a dispute reduced it.
/// </summary>
public static class TaxSplit
{
    private const int Million = 1_000_000;

    public static ImmutableArray<TaxPart> Of(Cdr cdr, CdrPrice? price)
    {
        if (price is not null)
        {
            return Split(
                cdr.Total, cdr.EnergyWh, price.Lines, price.BeforeTaxes, price.AfterTaxes,
                isReverseCharged: cdr.ReverseChargedTax is not null);
        }

        return Of(cdr.Total, cdr.EnergyWh, cdr.Lines);
    }

    /// <summary>Splits a total by the lines of a simple tariff, which has no tax.</summary>
    public static ImmutableArray<TaxPart> Of(
        Money total, long energyWh, ImmutableArray<CdrLine> lines)
    {
        long energy = Share(
            total.Amount,
            Sum(lines.Where(each => each.Type == TariffDimension.Energy), x => x.CostMicros),
            Sum(lines, each => each.CostMicros));
        return [Part(null, energyWh, energy, total.Amount, 0, total.Currency)];
    }

    /// <summary>Returns what the lines of a simple tariff cost before any cap.</summary>
    internal static Money Sum(ImmutableArray<CdrLine> lines, Currency currency) => new(
        Share(1, Sum(lines, each => each.CostMicros), BigInteger.Pow(10, 6 - currency.Exponent)),
        currency);

    /// <summary>Splits a penalty or a fee that has no tariff lines.</summary>
    public static ImmutableArray<TaxPart> Of(Money untaxed) =>
        [Part(null, 0, 0, untaxed.Amount, 0, untaxed.Currency)];

    /// <summary>Scales the parts down to a smaller total.</summary>
    public static ImmutableArray<TaxPart> Reduce(ImmutableArray<TaxPart> parts, Money total)
    {
        BigInteger[] weights = [.. parts.Select(each => (BigInteger)each.Total.Amount)];
        long[] totals = Allocate(total.Amount, weights);
        long whole = parts.Sum(each => each.Total.Amount);
        return
        [
            .. parts.Select((part, i) =>
            {
                long net = Share(totals[i], part.Net.Amount, part.Total.Amount);
                return Part(
                    part.RateMicros, Share(part.EnergyWh, total.Amount, whole),
                    Share(net, part.EnergyNet.Amount, part.Net.Amount), net, totals[i] - net,
                    total.Currency);
            }),
        ];
    }

    /// <summary>Splits a total by the priced lines and their sums before and after tax.</summary>
    public static ImmutableArray<TaxPart> Split(
        Money total, long energyWh, ImmutableArray<PriceLine> lines, Money before, Money after,
        bool isReverseCharged)
    {
        // A maximum price can put the sum before tax above the sum after it. Tax is never negative.
        before = before.Amount > after.Amount ? after : before;
        long net = isReverseCharged || after.Amount == 0
            ? total.Amount
            : Share(total.Amount, before.Amount, after.Amount);
        long microsPerMinor = (long)BigInteger.Pow(10, 6 - total.Currency.Exponent);

        // A tariff can name rates and also state that no tax applies.
        bool isUntaxed = isReverseCharged || (before == after
            && Sum(lines, each => (BigInteger)each.CostMicros * (each.VatMicros ?? 0))
                > (BigInteger)microsPerMinor * Million);
        Rate[] rates =
        [
            .. lines.Where(each => each.CostMicros > 0)
                .GroupBy(each => isUntaxed ? null : each.VatMicros)
                .OrderBy(each => each.Key)
                .Select(each => Rate.Of(each.Key, [.. each]))
                .DefaultIfEmpty(
                    new Rate(isUntaxed ? null : RateWithoutCosts(lines, before, after), 0, 0, 0)),
        ];

        bool includesTax =
            rates.Length > 1 && IncludesTax(rates, before.Amount, after.Amount, microsPerMinor);
        BigInteger[] bases =
        [
            .. rates.Select(each =>
                each.Cost * Million * Million / (Million + (includesTax ? each.Micros ?? 0 : 0))),
        ];
        long[] nets = Allocate(net, bases);
        long[] taxes = Allocate(
            total.Amount - net, [.. rates.Select((each, i) => bases[i] * (each.Micros ?? 0))]);
        long[] energies = Allocate(energyWh, [.. rates.Select(each => each.EnergyWh)]);
        return
        [
            .. rates.Select((each, i) => Part(
                each.Micros, energies[i], Share(nets[i], each.EnergyCost, each.Cost), nets[i],
                taxes[i], total.Currency)),
        ];
    }

    /// <summary>Returns the rate of a free session, or of one that costs only the minimum price.
    /// </summary>
    private static int? RateWithoutCosts(ImmutableArray<PriceLine> lines, Money before, Money after)
    {
        int? named = lines.Max(each => each.VatMicros);
        long tax = after.Amount - before.Amount;
        if (tax == 0)
        {
            // A minimum price without an amount after tax is owed without tax.
            return before.Amount > 0 && named > 0 ? null : named;
        }

        if (named is not null || tax > before.Amount)
        {
            return named;
        }

        // Nothing was priced, so only the two amounts of the minimum price state the rate.
        int percent = (int)Share(100, tax, before.Amount);
        return Share(before.Amount, percent, 100) == tax
            ? percent * (Million / 100)
            : (int)Share(1_000, tax, before.Amount) * (Million / 1_000);
    }

    /// <summary>Finds out from the sums whether the tariff's prices include tax.</summary>
    private static bool IncludesTax(Rate[] rates, long before, long after, long microsPerMinor)
    {
        BigInteger cost = Sum(rates, each => each.Cost);
        BigInteger toBefore = BigInteger.Abs(cost - ((BigInteger)before * microsPerMinor));
        BigInteger toAfter = BigInteger.Abs(cost - ((BigInteger)after * microsPerMinor));
        if (BigInteger.Min(toBefore, toAfter) <= microsPerMinor)
        {
            return toAfter < toBefore;
        }

        // A minimum or maximum price replaced the sums, so only their ratio is left to compare.
        BigInteger ifIncluded = cost * Million * Million
            / Sum(rates, each => each.Cost * Million * Million / (Million + (each.Micros ?? 0)));
        BigInteger ifAdded = Sum(rates, each => each.Cost * (Million + (each.Micros ?? 0))) / cost;
        BigInteger scaled = (BigInteger)after * Million;
        return BigInteger.Abs((before * ifIncluded) - scaled)
            < BigInteger.Abs((before * ifAdded) - scaled);
    }

    /// <summary>Divides an amount by the largest remainder method.</summary>
    private static long[] Allocate(long amount, BigInteger[] weights)
    {
        long[] shares = new long[weights.Length];
        BigInteger whole = Sum(weights, each => each);
        if (whole <= 0 || weights.Length == 1)
        {
            shares[0] = amount;
            return shares;
        }

        BigInteger[] rests = new BigInteger[weights.Length];
        for (int i = 0; i < weights.Length; i++)
        {
            shares[i] = (long)BigInteger.DivRem(amount * weights[i], whole, out rests[i]);
        }

        long left = amount - shares.Sum();
        foreach (int i in Enumerable.Range(0, weights.Length)
            .OrderByDescending(i => BigInteger.Abs(rests[i])).Take((int)Math.Abs(left)))
        {
            shares[i] += Math.Sign(left);
        }

        return shares;
    }

    internal static long Share(long amount, BigInteger part, BigInteger whole) => whole.IsZero
        ? 0
        : (long)TariffEngine.HalfEven((Int128)(amount * part), (Int128)whole);

    private static BigInteger Sum<T>(IEnumerable<T> all, Func<T, BigInteger> value) =>
        all.Aggregate(BigInteger.Zero, (sum, each) => sum + value(each));

    private static TaxPart Part(
        int? rate, long energyWh, long energyNet, long net, long tax, Currency currency) =>
        new(rate, energyWh, new(energyNet, currency), new(net, currency), new(tax, currency));

    /// <summary>The priced lines that have one rate. Costs are in millionths.</summary>
    private sealed record Rate(
        int? Micros, BigInteger Cost, BigInteger EnergyCost, BigInteger EnergyWh)
    {
        public static Rate Of(int? micros, PriceLine[] lines)
        {
            PriceLine[] energy = Array.FindAll(lines, each => each.Type == PriceDimension.Energy);
            return new(
                micros, Sum(lines, each => each.CostMicros), Sum(energy, each => each.CostMicros),
                Sum(energy, each => each.Volume));
        }
    }
}
