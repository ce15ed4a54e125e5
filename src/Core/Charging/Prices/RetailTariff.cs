using System.Collections.Immutable;
using System.Numerics;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>
/// A list tariff under a plan's rule. It splits the list amounts that have no CDR into energy, fees
/// and tax, so that <see cref="RetailPrice.Of"/> can reprice them.
/// </summary>
/// <param name="rule">The plan's rule, if any.</param>
/// <param name="tariff">The list tariff.</param>
/// <param name="agreed">The eMSP's agreed discount. It affects only <see cref="IsAllowed"/>.
/// </param>
public sealed class RetailTariff(PriceRule? rule, TariffContent tariff, PriceRule? agreed = null)
{
    private const long Million = 1_000_000;

    private readonly OcpiTariff _list = tariff.Ocpi ?? new(
        tariff.Currency, TaxIncluded.NotApplicable,
        [new([.. tariff.Simple!.Elements.SelectMany(x => x.Components).DistinctBy(x => x.Type)
            .Select(x => new OcpiPrice((PriceDimension)x.Type, x.PriceMicros, null, x.StepSize))])],
        null, null, ZoneData.Newest);

    /// <summary>False if a kWh can cost more than the rule's ceiling. A discount counts only for a
    /// fixed price, because a percentage passes the list price on to the driver.</summary>
    public bool IsAllowed => rule?.ListMaxPerKwhMicros is not { } ceiling
        || (rule.EnergyPriceMicros is null ? HighestPerKwhMicros : CostPerKwhMicros) <= ceiling;

    /// <summary>The eMSP's own fees with tax, in millionths.</summary>
    public (long PerKwh, long PerSession) Fees =>
        (WithTax(rule?.PlusPerKwhMicros ?? 0), WithTax(rule?.PlusPerSessionMicros ?? 0));

    /// <summary>The tax rate of energy and of the eMSP's fees, in millionths.</summary>
    public int? EnergyRate => RateOf(Prices.Where(IsEnergy)) ?? RateOf(Prices);

    private IEnumerable<OcpiPrice> Prices => _list.Elements.SelectMany(each => each.Components);

    private long CostPerKwhMicros => Math.Min(
        agreed?.EnergyPriceMicros ?? long.MaxValue,
        Scale(HighestPerKwhMicros, agreed?.EnergyBasisPoints ?? PriceRule.Whole));

    private long HighestPerKwhMicros => Prices.Where(IsEnergy)
        .Select(each => _list.TaxIncluded == TaxIncluded.Yes
            ? WithoutTax(each.PriceMicros, each.VatMicros)
            : each.PriceMicros)
        .DefaultIfEmpty().Max();

    /// <summary>Prices energy that is charged evenly over a window.</summary>
    public Money Estimate(string timeZone, TimeWindow charging, long energyWh) => RetailPrice.Of(
        rule,
        Split(timeZone, new([new(charging.From, Activity.Charging, energyWh)], charging.Until)))
        .Total;

    /// <summary>Reprices a list maximum, which has all its energy at the highest price.</summary>
    public Money Maximum(Money list, long energyWh)
    {
        long energyNet = TaxSplit.Share(
            HighestPerKwhMicros, energyWh * BigInteger.Pow(10, list.Currency.Exponent),
            1_000 * Million);
        return RetailPrice.Of(rule, OnePart(list, RateOf(Prices), energyWh, energyNet)).Total;
    }

    public Money Maximum(LegRequest leg) => Maximum(leg.PriceCap, leg.EnergyWh);

    /// <summary>Reprices the fee for a no-show or a late cancellation.</summary>
    public RetailPrice Fee(LegRequest leg, Money list, Money? remaining = null)
    {
        int? rate = RateOf(_list.Elements.Where(each => each.Restrictions?.Reservation is not null)
            .SelectMany(each => each.Components));
        return RetailPrice.Of(
            rule is null ? null : rule with { PlusPerSessionMicros = null },
            OnePart(list, rate, 0, 0), Maximum(leg), remaining);
    }

    /// <summary>
    /// Splits a session's list price. If the CPO reports another total, the difference counts as
    /// time and fees, because the periods of a running session do not show parking.
    /// </summary>
    public ImmutableArray<TaxPart> Split(
        string timeZone, ReportedPeriods session, Money? reported = null)
    {
        (ImmutableArray<CdrLine> lines, SessionPrice? price, Money total) =
            ReportPricing.PriceInDetail(tariff, timeZone, session);
        ImmutableArray<TaxPart> parts = price is null
            ? TaxSplit.Of(total, session.EnergyWh, lines)
            : TaxSplit.Split(
                total, session.EnergyWh, ClearUnusedRates(price.Lines, tariff), price.BeforeTaxes,
                price.AfterTaxes, false);
        return reported is { } other && other != total
            ? OnePart(other, EnergyRate, session.EnergyWh, parts.Sum(x => x.EnergyNet.Amount))
            : parts;
    }

    /// <summary>Returns the unit prices that a driver sees, without <see cref="Fees"/>.</summary>
    public OcpiTariff Show()
    {
        if (rule is null)
        {
            return _list;
        }

        (int energy, int other) = (rule.EnergyBasisPoints ?? 0, rule.OtherBasisPoints);
        IEnumerable<OcpiElement> elements = _list.Elements.Select(element => element with
        {
            Components =
            [
                .. from each in element.Components
                   where !IsEnergy(each) || rule.EnergyPriceMicros is null
                   let share = IsEnergy(each) ? energy : other
                   select each with { PriceMicros = Scale(each.PriceMicros, share) },
            ],
        });
        if (rule.EnergyPriceMicros is { } net)
        {
            long micros = _list.TaxIncluded == TaxIncluded.Yes ? WithTax(net) : net;
            elements = elements.Prepend(new([new(PriceDimension.Energy, micros, EnergyRate, 1)]));
        }

        // The list's price cap does not limit a fixed price or the eMSP's fees.
        bool isCapped = rule.EnergyPriceMicros is null && Fees == (0, 0);
        int most = Prices.All(IsEnergy) ? energy : Math.Max(energy, other);
        return _list with
        {
            Elements = [.. elements.Where(each => !each.Components.IsEmpty)],
            MinPrice = most > 0 ? Scale(_list.MinPrice, most) : null,
            MaxPrice = isCapped ? Scale(_list.MaxPrice, most) : null,
        };
    }

    /// <summary>
    /// A tariff can name rates and also state that no tax applies. The amounts of a free session do
    /// not show that, so a plan's fee would be taxed.
    /// </summary>
    internal static ImmutableArray<PriceLine> ClearUnusedRates(
        ImmutableArray<PriceLine> lines, TariffContent? tariff) =>
        tariff?.Ocpi?.TaxIncluded == TaxIncluded.NotApplicable
            ? [.. lines.Select(each => each with { VatMicros = null })]
            : lines;

    private static bool IsEnergy(OcpiPrice price) => price.Type == PriceDimension.Energy;

    private static long WithoutTax(long amount, int? rate) =>
        TaxSplit.Share(amount, Million, Million + (rate ?? 0));

    private static long Scale(long micros, int basisPoints) =>
        TaxSplit.Share(micros, basisPoints, PriceRule.Whole);

    private static PriceLimit? Scale(PriceLimit? limit, int share) => limit is null ? null : new(
        Scale(limit.BeforeTaxesMicros, share),
        limit.AfterTaxesMicros is { } after ? Scale(after, share) : null);

    private long WithTax(long net) => TaxSplit.Share(net, Million + (EnergyRate ?? 0), Million);

    private int? RateOf(IEnumerable<OcpiPrice> prices) =>
        _list.TaxIncluded == TaxIncluded.NotApplicable ? null : prices.Max(each => each.VatMicros);

    private ImmutableArray<TaxPart> OnePart(Money total, int? rate, long energyWh, long energyNet)
    {
        Money net = total with { Amount = WithoutTax(total.Amount, rate) };
        long energy = Prices.All(IsEnergy) ? net.Amount : Math.Min(energyNet, net.Amount);
        return [new(rate, energyWh, net with { Amount = energy }, net, total - net)];
    }
}
