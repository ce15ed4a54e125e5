using CsCheck;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging.Tests;

/// <summary>What a driver pays under a retail plan.</summary>
public sealed class RetailPriceTests
{
    private const string Zone = "UTC";

    private static readonly EvseId s_evse = EvseId.Parse("br-bbb/dc-1");
    private static readonly TimeWindow s_hour = new(new(3_600_000), new(7_200_000));

    private static readonly PriceRule s_fixed =
        new(Currency.Brl, null, null, 2_200_000, PriceRule.Whole, ListMaxPerKwhMicros: 2_000_000);

    private static readonly Gen<PriceRule> s_rules = Gen.Select(
        Gen.Bool, Gen.Int[0, 20_000], Gen.Long[0, 3_000_000], Gen.Int[0, 20_000],
        Gen.Long[0, 200_000], Gen.Long[0, 2_000_000],
        (isFixed, share, price, other, perKwh, perSession) => new PriceRule(
            Currency.Brl, null, isFixed ? null : share, isFixed ? price : null, other, perKwh,
            perSession));

    private static readonly Gen<TariffContent> s_tariffs = Gen.Select(
        Gen.Enum<TaxIncluded>(), Gen.Long[500_000, 3_000_000], Gen.Long[0, 30_000_000],
        (tax, energy, hour) => Tariff(tax, energy, new OcpiPrice(
            PriceDimension.Time, hour, 170_000, 1)));

    [Theory]
    [InlineData(false, null, 7_722, 600)]
    [InlineData(true, null, 7_722, 600)]
    [InlineData(false, 3_510L, 3_861, 300)]
    [InlineData(true, 3_510L, 3_861, 300)]
    [InlineData(false, 0L, 0, 0)]
    public void A_CDR_is_repriced_with_tax_also_under_reverse_charge(
        bool isReversed, long? remaining, long total, long margin)
    {
        (Cdr cdr, CdrPrice lines) = Billed(Tariff(), 30_000);

        RetailPrice price = Pinned(s_fixed).Price(
            ReverseCharging.Apply(cdr, lines, isReversed), lines, Tariff(), most: null,
            remaining is { } left ? Brl(left) : null);

        Assert.Equal(
            (Brl(7_722), Brl(total), Brl(margin)), (price.Original, price.Total, price.Margin));
    }

    [Theory]
    [InlineData(3_510, 3_510L, null, 3_861, 300)]
    [InlineData(3_510, 3_510L, 3_800L, 3_800, 248)]
    [InlineData(0, 0L, null, 0, 0)]
    [InlineData(3_510, null, null, 7_722, 3_600)]
    [InlineData(3_510, 5_000L, null, 5_500, 1_701)]
    [InlineData(7_020, 9_000L, null, 7_722, 600)]
    public void An_amount_that_the_CPO_lowers_reduces_a_fixed_price_but_a_cap_does_not(
        long billed, long? most, long? maximum, long total, long margin)
    {
        (Cdr cdr, CdrPrice lines) = Billed(Tariff(), 30_000);
        PinnedPlan plan = Pinned(s_fixed) with { Maximum = maximum is { } cap ? Brl(cap) : null };

        RetailPrice price = plan.Price(
            cdr with { Total = Brl(billed) }, lines, Tariff(),
            most is { } asked ? Brl(asked) : null);

        Assert.Equal((Brl(total), Brl(margin)), (price.Total, price.Margin));
    }

    [Fact]
    public void A_driver_pays_the_same_whether_the_CPO_lowers_its_report_or_credits_it_later() =>
        Gen.Select(s_rules, s_tariffs, Gen.Long[1_000, 90_000], Gen.Int[0, 99]).Sample(
            (rule, tariff, wh, percent) =>
            {
                (Cdr cdr, CdrPrice lines) = Billed(tariff, wh);
                Money less = Brl(cdr.Total.Amount * percent / 100);

                Assert.Equal(
                    Pinned(rule).Price(cdr, lines, tariff, most: null, remaining: less).Total,
                    Pinned(rule).Price(cdr with { Total = less }, lines, tariff, less).Total);
            });

    [Fact]
    public void A_tariff_without_tax_adds_none_however_little_it_costs() =>
        Gen.Select(s_rules, Gen.Long[0, 2], Gen.Long[1_000, 90_000]).Sample((rule, cents, wh) =>
        {
            TariffContent tariff = Tariff(TaxIncluded.NotApplicable, cents * 1_000);
            (Cdr cdr, CdrPrice lines) = Billed(tariff, wh);

            RetailPrice billed = Pinned(rule).Price(cdr, lines, tariff, most: null);

            Assert.Equal(Brl(0), billed.Owed.Tax);
            Assert.Equal(billed.Total, new RetailTariff(rule, tariff).Estimate(Zone, s_hour, wh));
        });

    [Fact]
    public void The_shown_unit_prices_add_up_to_the_estimate_and_the_maximum_covers_it() =>
        Gen.Select(s_rules, s_tariffs, Gen.Long[1_000, 90_000]).Sample((rule, tariff, energyWh) =>
        {
            RetailTariff retail = new(rule, tariff);
            long estimate = retail.Estimate(Zone, s_hour, energyWh).Amount;
            long fees = ((retail.Fees.PerKwh * energyWh / 1_000) + retail.Fees.PerSession) / 10_000;
            long shown = fees
                + ReportPricing.Price(new(null, retail.Show()), Zone, Session(energyWh)).Amount;
            Money most = retail.Maximum(TariffBook.Most(tariff.Ocpi!, s_hour, energyWh), energyWh);

            // The list amounts are rounded before a share of up to 200% is taken.
            Assert.InRange(shown - estimate, -8, 8);
            Assert.InRange(most.Amount - estimate, -8, long.MaxValue);
        });

    [Fact]
    public void No_session_costs_more_than_the_shown_maximum() => Gen.Select(
        s_rules, s_tariffs, Gen.Long[0, 90_000], Gen.Long[0, 30_000], Gen.Long[0, 9_000]).Sample(
        (rule, tariff, energyWh, reported, most) => Assert.InRange(
            (Pinned(rule) with { Maximum = Brl(most) })
                .Price(s_evse, [tariff], Zone, Session(energyWh), Brl(reported))!.Total.Amount,
            0, most));

    [Theory]
    [InlineData(30_000, 7_020, 7_839)]
    [InlineData(30_000, 8_190, 9_009)]
    [InlineData(0, 0, 0)]
    public void A_live_cost_passes_parking_on_and_a_failed_attempt_is_free(
        long energyWh, long reported, long total)
    {
        TariffContent tariff =
            Tariff(more: new OcpiPrice(PriceDimension.ParkingTime, 30_000_000, 170_000, 1));
        PinnedPlan plan = Pinned(s_fixed with { PlusPerSessionMicros = 1_000_000 });
        ReportedPeriods session =
            new([new(s_hour.From, Activity.Charging, energyWh)], s_hour.Until);

        Assert.Equal(Brl(total), plan.Price(s_evse, [tariff], Zone, session, Brl(reported))!.Total);
    }

    [Theory]
    [InlineData(TaxIncluded.No, 2_000_000, true)]
    [InlineData(TaxIncluded.No, 2_000_001, false)]
    [InlineData(TaxIncluded.Yes, 2_340_000, true)]
    [InlineData(TaxIncluded.Yes, 2_350_000, false)]
    public void The_highest_list_price_is_without_tax(
        TaxIncluded tax, long price, bool isAllowed) =>
        Assert.Equal(isAllowed, new RetailTariff(s_fixed, Tariff(tax, price)).IsAllowed);

    private static Money Brl(long amount) => new(amount, Currency.Brl);

    private static (Cdr Cdr, CdrPrice Lines) Billed(TariffContent tariff, long wh)
    {
        SessionPrice list = ReportPricing.PriceInDetail(tariff, Zone, Session(wh)).Price!;
        Cdr cdr = new(
            default, default, s_evse, default, s_hour, wh, [], list.AfterTaxes, CdrState.Issued,
            s_hour.Until, null, null);
        return (cdr, new(default, list.Lines, list.BeforeTaxes, list.AfterTaxes, list.Limit));
    }

    private static PinnedPlan Pinned(PriceRule rule) =>
        new("Basic", default, [new(s_evse, Currency.Brl, rule)]);

    private static ReportedPeriods Session(long energyWh) =>
        ReportedPeriods.Of(s_hour.From, [new(s_hour.Until, energyWh)]);

    private static TariffContent Tariff(
        TaxIncluded tax = TaxIncluded.No, long energy = 2_000_000, params OcpiPrice[] more) => new(
        null,
        new OcpiTariff(
            Currency.Brl, tax, [new([new(PriceDimension.Energy, energy, 170_000, 1), .. more])],
            null, null, ZoneData.Newest));
}
