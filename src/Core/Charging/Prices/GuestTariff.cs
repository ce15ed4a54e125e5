using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>Why no OCPI tariff gives the amounts of a rule.</summary>
public enum GuestFault
{
    /// <summary>AC and DC EVSEs share the tariff, so it cannot have a price for each.</summary>
    ByCurrent = 1,
    PriceLimit,
    TaxRates,
    EnergyStep,
    RestrictedFee,
}

/// <summary>
/// A list tariff under a plan's rule, as one tariff that a payment provider can show to guests. It
/// only describes the prices. <see cref="RetailPrice.Of"/> computes the amounts.
/// </summary>
public sealed class GuestTariff
{
    private readonly PriceRule? _rule;
    private readonly OcpiTariff _list;

    /// <param name="rule">The plan's rule; null for the list price.</param>
    /// <param name="tariff">The list tariff.</param>
    public GuestTariff(PriceRule? rule, TariffContent tariff)
    {
        // Guests cannot reserve.
        OcpiTariff list = new RetailTariff(null, tariff).Show();
        ImmutableArray<OcpiElement> elements =
            list.Elements.RemoveAll(each => each.Restrictions?.Reservation is not null);
        OcpiElement free = new([new(PriceDimension.Flat, 0, null, 1)]);
        (_rule, _list) = (rule, list with { Elements = elements.IsEmpty ? [free] : elements });
    }

    private bool IsMixed { get; init; }

    private RetailTariff Retail => new(_rule, new TariffContent(null, _list));

    private IEnumerable<OcpiPrice> Prices => _list.Elements.SelectMany(each => each.Components);

    /// <summary>Applies a plan to one of a CPO's tariffs.</summary>
    /// <param name="plan">The plan; null for the list price.</param>
    /// <param name="cpo">The CPO.</param>
    /// <param name="tariff">The list tariff.</param>
    /// <param name="currents">The current of each EVSE that uses the tariff. It is read only if the
    /// plan has different rules for AC and DC.</param>
    public static GuestTariff Of(
        RetailPlan? plan, CompanyId cpo, TariffContent tariff, IEnumerable<CurrentKind> currents)
    {
        CurrentKind[] used = RuleFor(CurrentKind.Ac) == RuleFor(CurrentKind.Dc)
            ? [CurrentKind.Ac]
            : [.. currents.Distinct()];
        return new(RuleFor(used is [var only] ? only : null), tariff) { IsMixed = used.Length > 1 };

        PriceRule? RuleFor(CurrentKind? current) =>
            PriceRule.Find(plan?.Rules ?? [], cpo, tariff.Currency, current) is { } rule
                ? rule with { Current = null, ListMaxPerKwhMicros = null }
                : null;
    }

    /// <summary>Returns why the tariff would differ from the bill by more than rounding, or null.
    /// </summary>
    public GuestFault? FindFault()
    {
        if (IsMixed)
        {
            return GuestFault.ByCurrent;
        }

        if (_rule is not { } rule)
        {
            return null;
        }

        bool hasOwnPrice = rule.EnergyPriceMicros is not null || rule.PlusPerKwhMicros > 0
            || rule.PlusPerSessionMicros > 0;
        bool isUniform = !hasOwnPrice && rule.EnergyBasisPoints == rule.OtherBasisPoints;
        (GuestFault Fault, bool IsWrong)[] checks =
        [
            (GuestFault.PriceLimit, !isUniform && (_list.MinPrice ?? _list.MaxPrice) is not null),
            (GuestFault.TaxRates, hasOwnPrice && !HasOneRate()),
            (GuestFault.EnergyStep, rule is { EnergyPriceMicros: null, PlusPerKwhMicros: > 0 }
                && Prices.Any(each => each is { Type: PriceDimension.Energy, StepSize: > 1 })),
            (GuestFault.RestrictedFee, rule.PlusPerSessionMicros > 0
                && _list.Elements.Any(each => each.Restrictions is not null
                    && each.Components.Any(price => price.Type == PriceDimension.Flat))),
        ];
        return Array.Find(checks, each => each.IsWrong) is (var fault, true) ? fault : null;
    }

    /// <summary>Returns the tariff with the plan's fees in its prices; null if it has a fault.
    /// </summary>
    public TariffContent? Show()
    {
        if (FindFault() is not null)
        {
            return null;
        }

        (long perKwh, long perSession) = _list.TaxIncluded == TaxIncluded.Yes
            ? Retail.Fees
            : (_rule?.PlusPerKwhMicros ?? 0, _rule?.PlusPerSessionMicros ?? 0);
        OcpiTariff shown = Add(Retail.Show(), PriceDimension.Energy, perKwh);
        return new(null, Add(shown, PriceDimension.Flat, perSession));
    }

    /// <summary>A session takes its tax rate from a price that applied, so one must always apply.
    /// </summary>
    private bool HasOneRate()
    {
        int[] rates = [.. Prices.Select(each => each.VatMicros ?? 0).Distinct()];
        if (rates is [0] || _list.TaxIncluded == TaxIncluded.NotApplicable)
        {
            return true;
        }

        return rates.Length == 1 && _list.Elements.Any(each => each.Restrictions is null
            && each.Components.Any(price => price.Type != PriceDimension.ParkingTime));
    }

    private OcpiTariff Add(OcpiTariff tariff, PriceDimension type, long micros)
    {
        if (micros == 0)
        {
            return tariff;
        }

        ImmutableArray<OcpiElement> elements =
        [
            .. tariff.Elements.Select(x => x with { Components = [.. x.Components.Select(Plus)] }),
        ];
        bool isAlwaysPriced = elements.Any(each =>
            each.Restrictions is null && each.Components.Any(price => price.Type == type));
        OcpiElement otherwise = new([new(type, micros, Prices.Max(each => each.VatMicros), 1)]);
        return tariff with { Elements = isAlwaysPriced ? elements : elements.Add(otherwise) };

        OcpiPrice Plus(OcpiPrice price) =>
            price.Type == type ? price with { PriceMicros = price.PriceMicros + micros } : price;
    }
}
