using CsCheck;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging.Tests;

/// <summary>The tariff that a payment provider shows, compared with what the guest pays.</summary>
public sealed class GuestTariffTests
{
    private const string Zone = "UTC";
    private const int Vat = 170_000;

    /// <summary>The bill rounds the list amounts to cents, and a rule can double that error.
    /// </summary>
    private const int RoundingCentsMax = 4;

    private static readonly PriceRule s_same =
        new(Currency.Brl, null, PriceRule.Whole, null, PriceRule.Whole);

    private static readonly Gen<PriceRule> s_rules = Gen.Select(
        Gen.Bool, Gen.Int[0, 20_000], Gen.Long[0, 3_000_000], Gen.Int[0, 20_000].Nullable(0.5),
        Gen.Long[0, 500_000].Nullable(0.5), Gen.Long[0, 2_000_000].Nullable(0.5),
        (isFixed, share, price, other, perKwh, perSession) => new PriceRule(
            Currency.Brl, null, isFixed ? null : share, isFixed ? price : null, other ?? share,
            perKwh, perSession));

    private static readonly Gen<OcpiElement> s_elements = Gen.Select(
        Gen.Enum<PriceDimension>(), Gen.OneOf(Gen.Const(0L), Gen.Long[500_000, 9_000_000]),
        Gen.Int[0, 4], Gen.Int[0, 2], Gen.Int[0, 3],
        (type, price, vat, step, kind) => new OcpiElement(
            [new(type, price, vat == 0 ? 50_000 : Vat, step == 0 ? 1_000 : 1)],
            kind switch
            {
                0 => new PriceRestrictions { MinDurationS = 1_200 },
                1 => new PriceRestrictions { MaxWh = 10_000 },
                _ => null,
            }));

    private static readonly Gen<OcpiTariff> s_tariffs = Gen.Select(
        Gen.Enum<TaxIncluded>(), s_elements.Array[1, 4], Gen.Int[0, 7],
        (tax, elements, limit) => new OcpiTariff(
            Currency.Brl, tax, [.. elements], limit == 0 ? new(20_000_000, null) : null,
            limit == 1 ? new(30_000_000, null) : null, ZoneData.Newest));

    [Fact]
    public void A_tariff_that_is_shown_gives_the_amount_that_is_billed()
    {
        int shownCount = 0;
        Gen.Select(s_rules, s_tariffs, Gen.Long[1_000, 60_000], Gen.Int[1, 90]).Sample(
            (rule, list, energyWh, parkedMinutes) =>
            {
                TariffContent tariff = new(null, list);
                if (new GuestTariff(rule, tariff).Show() is not { } shown)
                {
                    return;
                }

                Interlocked.Increment(ref shownCount);
                Timestamp full = new(7_200_000);
                Timestamp end = full.Plus(TimeSpan.FromMinutes(parkedMinutes));
                ReportedPeriods session = ReportedPeriods.Of(
                    new(3_600_000), [new(full, energyWh), new(end, energyWh)]);
                Money billed =
                    RetailPrice.Of(rule, new RetailTariff(rule, tariff).Split(Zone, session)).Total;
                Assert.InRange(
                    ReportPricing.Price(shown, Zone, session).Amount - billed.Amount,
                    -RoundingCentsMax, RoundingCentsMax);
            },
            iter: 20_000);
        Assert.True(shownCount > 3_000, $"Only {shownCount} tariffs were shown.");
    }

    [Fact]
    public void Only_a_tariff_of_both_currents_cannot_show_a_rule_for_one()
    {
        TariffContent tariff = new(null, new OcpiTariff(
            Currency.Brl, TaxIncluded.No, [new([new(PriceDimension.Energy, 2_000_000, Vat, 1)])],
            null, null, ZoneData.Newest));
        CompanyId own = CompanyId.Parse("br-aaa");
        PriceRule direct = s_same with { Current = CurrentKind.Dc };
        PriceRule half = direct with { EnergyBasisPoints = 5_000 };
        CurrentKind[] both = [CurrentKind.Ac, CurrentKind.Dc];

        Assert.Equal(GuestFault.ByCurrent, Apply(both, half, s_same).FindFault());
        Assert.Equal(GuestFault.ByCurrent, Apply(both, half).FindFault());
        Assert.Equal(1_000_000, PerKwh([CurrentKind.Dc, CurrentKind.Dc], half, s_same));
        Assert.Equal(2_000_000, PerKwh([CurrentKind.Ac], half));
        Assert.Equal(2_000_000, PerKwh([], half));
        Assert.Equal(2_000_000, PerKwh(both, direct, s_same));
        Assert.Equal(2_000_000, PerKwh(both, s_same with { ListMaxPerKwhMicros = 1_999_999 }));
        Assert.Equal(2_000_000, PerKwh(both, half with { Cpo = CompanyId.Parse("br-bbb") }));

        GuestTariff Apply(CurrentKind[] currents, params PriceRule[] rules) =>
            GuestTariff.Of(new RetailPlan("Guests", [.. rules]), own, tariff, currents);

        long PerKwh(CurrentKind[] currents, params PriceRule[] rules) =>
            Apply(currents, rules).Show()!.Ocpi!.Elements[0].Components[0].PriceMicros;
    }
}
