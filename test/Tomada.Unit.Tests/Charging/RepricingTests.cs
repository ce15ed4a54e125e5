using System.Collections.Immutable;
using CsCheck;
using Tomada.Primitives;

namespace Tomada.Charging.Tests;

/// <summary>Agreed and retail prices that derive from a list price.</summary>
public sealed class RepricingTests
{
    // 30 kWh at 2.00, plus 17% tax.
    private static readonly ImmutableArray<TaxPart> s_list = [Part(170_000, 30_000, 6_000, 0)];

    private static readonly Gen<ImmutableArray<TaxPart>> s_lists = Gen.Select(
            Gen.Int[0, 3].Select(at => at == 3 ? null : (int?)(at * 95_000)), Gen.Long[0, 90_000],
            Gen.Long[1, 9_000], Gen.Long[0, 900], Part)
        .Array[1, 3].Select(ImmutableArray.Create);

    private static readonly Gen<PriceRule> s_rules = Gen.Select(
        Gen.Bool, Gen.Int[0, PriceRule.Whole], Gen.Long[0, 3_000_000], Gen.Int[0, PriceRule.Whole],
        (isFixed, share, price, other) => new PriceRule(
            Currency.Brl, null, isFixed ? null : share, isFixed ? price : null, other));

    [Theory]
    [InlineData(1_700_000, 5_100, 867, 2_984)]
    [InlineData(2_200_000, 6_600, 1_122, 3_861)]
    public void A_fixed_price_keeps_the_tax_rate(long price, long net, long tax, long ofHalf)
    {
        ImmutableArray<TaxPart> priced = Repricing.Apply(Fixed(price), s_list);

        Assert.Equal((Brl(net), Brl(tax)), (priced.Single().Net, priced.Single().Tax));
        Assert.Equal(
            Brl(ofHalf), Repricing.TotalOf(Repricing.Scaled(priced, Brl(7_020), Brl(3_510))));
    }

    [Theory]
    [InlineData(1_700_000, 7_020, 1_053)]
    [InlineData(1_700_000, 3_510, 526)]
    [InlineData(1_700_000, 0, 0)]
    [InlineData(2_200_000, 7_020, 0)]
    public void A_rebate_is_the_list_amount_minus_the_agreed_one(
        long price, long standing, long rebate) => Assert.Equal(
        Brl(rebate), Repricing.TotalOf(Repricing.Rebate(Fixed(price), s_list, Brl(standing))));

    [Fact]
    public void A_session_fee_is_added_once_and_time_has_its_own_share()
    {
        PriceRule rule = new(Currency.Brl, null, 11_000, null, 5_000, 50_000, 1_000_000);

        ImmutableArray<TaxPart> priced =
            Repricing.Apply(rule, [Part(0, 0, 0, 400), Part(100_000, 10_000, 2_000, 0)]);

        // 22.00 for the energy, 0.50 for its 10 kWh, and 1.00 for the session.
        Assert.Equal(
            [(200, 0), (2_350, 235)], priced.Select(each => (each.Net.Amount, each.Tax.Amount)));
    }

    [Fact]
    public void The_list_price_changes_nothing() => s_lists.Sample(list => Assert.Equal(
        list,
        Repricing.Apply(new(Currency.Brl, null, PriceRule.Whole, null, PriceRule.Whole), list),
        EqualityComparer<TaxPart>.Default));

    [Fact]
    public void A_rebate_is_never_negative_and_never_more_than_was_paid() =>
        Gen.Select(s_lists, s_rules, Gen.Int[0, 100]).Sample(
            (list, rule, percent) =>
            {
                Money standing = Brl(Repricing.TotalOf(list).Amount * percent / 100);
                Money rebate = Repricing.TotalOf(Repricing.Rebate(rule, list, standing));
                Assert.InRange(rebate.Amount, 0, standing.Amount);
            },
            iter: 2_000);

    [Fact]
    public void The_first_matching_rule_applies_and_an_unknown_current_matches_only_both()
    {
        CompanyId cpo = CompanyId.Parse("br-aaa");
        PriceRule[] rules =
        [
            Fixed(1) with { Currency = Currency.Parse("EUR") },
            Fixed(2) with { Cpo = CompanyId.Parse("br-bbb") },
            Fixed(3) with { Current = CurrentKind.Dc },
            Fixed(4),
        ];

        Assert.Equal(
            [3, 4, 4],
            new CurrentKind?[] { CurrentKind.Dc, CurrentKind.Ac, null }
                .Select(each => PriceRule.Find(rules, cpo, Currency.Brl, each)!)
                .Select(each => each.EnergyPriceMicros!.Value));
    }

    private static Money Brl(long amount) => new(amount, Currency.Brl);

    private static PriceRule Fixed(long micros) =>
        new(Currency.Brl, null, null, micros, PriceRule.Whole);

    private static TaxPart Part(int? rate, long energyWh, long energy, long other) => new(
        rate, energyWh, Brl(energy), Brl(energy + other),
        Brl((energy + other) * (rate ?? 0) / 1_000_000));
}
