using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Statements;
using static Tomada.Ledger.PriceDimension;
using static Tomada.Settlement.Tests.Clearing.Claims;

namespace Tomada.Settlement.Tests.Clearing;

/// <summary>A line's amounts are split by tax rate, and a credit has its share of each.</summary>
public class StatementTaxTests
{
    private static readonly StatementItemAnswer s_charge =
        Taxed('a', 10_000, 11_900, Priced(Energy, 10_000, 19));

    [Theory]
    [InlineData(null, "br-aaa", 2_000, 380, 4_000)]
    [InlineData(2, "br-bbb", 8_000, 1_520, 16_000)]
    public void A_credit_has_its_share_of_tax_and_energy_and_names_the_charge(
        int? corrects, string debtor, long net, long tax, long energyWh)
    {
        StatementLine line = StatementLine.Of(Credit(s_charge, 2_380, corrects));
        Assert.Equal(
            (debtor, Eur(net), Eur(tax), energyWh, "br-bbb/dc-1"),
            (line.Debtor.Value, line.Net, line.Tax, line.EnergyWh, $"{line.Evse}"));
        Assert.Equal(
            new TaxPart(190_000, energyWh, Eur(net), Eur(net), Eur(tax)), line.Taxes.Single());
        Assert.Equal(
            new CorrectedCharge(LineKind.Cdr, s_charge.Cdr!.Period.Until, Eur(11_900), corrects),
            line.Corrects);
        Assert.Equal((corrects is not null, "br-bbb"), (line.IsCreditNote, line.Seller.Value));
    }

    [Theory]
    [InlineData(10_000, 2_000)]
    [InlineData(10_700, 2_380)]
    public void Rates_stay_apart_whether_or_not_prices_include_tax(long energy, long parking)
    {
        StatementLine line = StatementLine.Of(Taxed(
            'a', 12_000, 13_080, Priced(ParkingTime, parking, 19), Priced(Energy, energy, 7)));
        Assert.Equal(
            [
                new TaxPart(70_000, 20_000, Eur(10_000), Eur(10_000), Eur(700)),
                new TaxPart(190_000, 0, Eur(0), Eur(2_000), Eur(380)),
            ],
            line.Taxes);
        Assert.Equal("7+19", StatementTables.RatesOf(line));
    }

    [Theory]
    [InlineData(10_000, 10_000)] // Prices without tax, and a maximum price.
    [InlineData(1_070, 1_190)] // Prices with tax, and a minimum price.
    public void A_price_limit_changes_every_rate_in_proportion(long energy, long parking) =>
        Assert.Equal(
            [(Eur(5_000), Eur(350)), (Eur(5_000), Eur(950))],
            StatementLine.Of(Taxed(
                'a', 10_000, 11_300, Priced(ParkingTime, parking, 19), Priced(Energy, energy, 7)))
                .Taxes.Select(each => (each.Net, each.Tax)));

    [Fact]
    public void A_maximum_price_never_makes_the_tax_negative()
    {
        StatementLine line = StatementLine.Of(Taxed('a', 5_000, 4_000, Priced(Energy, 9_000, 19)));
        Assert.Equal((Eur(4_000), Eur(0)), (line.Net, line.Tax));
        Assert.Null(line.Taxes.Single().RateMicros);
    }

    [Theory]
    [InlineData(42, 50, 190_000)]
    [InlineData(1_000, 1_055, 55_000)]
    [InlineData(50, 50, null)]
    public void A_minimum_price_without_priced_lines_has_the_rate_of_its_amounts(
        long before, long after, int? rate) => Assert.Equal(
        rate, StatementLine.Of(Taxed('a', before, after)).Taxes.Single().RateMicros);

    [Fact]
    public void A_minimum_price_without_tax_shows_no_rate() => Assert.Null(
        StatementLine.Of(Taxed('a', 50, 50, Priced(Energy, 0, 19))).Taxes.Single().RateMicros);

    [Fact]
    public void A_rate_that_the_tariff_does_not_apply_is_not_shown() => Assert.Null(
        StatementLine.Of(Taxed('a', 500, 500, Priced(Energy, 500, 19))).Taxes.Single().RateMicros);

    [Fact]
    public void A_reverse_charged_cdr_and_its_credit_have_no_tax()
    {
        StatementItemAnswer charge = s_charge with
        {
            Cdr = s_charge.Cdr! with { Total = Eur(10_000), ReverseChargedTax = Eur(1_900) },
        };
        StatementLine[] lines =
            [StatementLine.Of(charge), StatementLine.Of(Credit(charge, 4_000, 2))];
        Assert.Equal([Eur(10_000), Eur(6_000)], lines.Select(each => each.Net));
        Assert.All(lines, each => Assert.Equal(
            (true, Eur(0), null), (each.IsReverseCharged, each.Tax, each.Taxes[0].RateMicros)));
    }

    [Fact]
    public void A_no_show_fee_and_its_credit_have_the_tariffs_tax()
    {
        BrokenLeg missed = new(
            LegId.Parse(PeriodOfThree.Id('f', "1")), CompanyId.Parse("br-bbb"),
            PeriodOfThree.Company, BreakReason.NotUsed, false, default, 0, Eur(1_190), 2, "UTC");
        StatementItemAnswer fee =
            new(Broken: missed, Fee: new([Priced(Flat, 1_000, 19)], Eur(1_000), Eur(1_190)));
        Assert.Equal(Eur(190), StatementLine.Of(fee).Tax);
        StatementLine credit = StatementLine.Of(Credit(fee, 595, 2));
        Assert.Equal(
            (Eur(95), Eur(0), LineKind.NoShow), (credit.Tax, credit.EnergyNet, credit.ChargeKind));
    }

    [Fact]
    public void A_charge_minus_its_credit_note_is_the_reduced_charge_at_every_rate()
    {
        Random dice = new(11);
        for (int i = 0; i < 2_000; i++)
        {
            PriceLine[] lines =
            [
                .. new[] { Energy, Time, Flat }.Select(
                    type => Priced(type, dice.Next(1, i + 2), dice.Next(4) * 7)),
            ];
            long before = lines.Sum(each => each.CostMicros) / 10_000;
            long after = before + (long)Math.Round(
                lines.Sum(each => each.CostMicros * each.VatMicros!.Value / 1e10m));
            long capped = dice.NextInt64(1, after + 1);
            StatementItemAnswer charge = Taxed('a', before, after, lines);
            charge = charge with { Cdr = charge.Cdr! with { Total = Eur(capped) } };
            long admitted = dice.NextInt64(capped);
            StatementLine whole = StatementLine.Of(charge);
            StatementLine note = StatementLine.Of(Credit(charge, admitted, 2));
            StatementLine reduced = StatementLine.Of(Credit(charge, admitted, null));

            Assert.Equal(whole.Taxes, note.Taxes.Zip(reduced.Taxes, (a, b) => a.Plus(b)));
            foreach (StatementLine line in (StatementLine[])[whole, note, reduced])
            {
                TaxPart sum = line.Taxes.Aggregate((a, b) => a.Plus(b))!;
                Assert.Equal((line.Total, line.EnergyWh), (sum.Total, sum.EnergyWh));
                Assert.All(line.Taxes, each => Assert.True(each.Net.Amount >= 0));
                Assert.All(line.Taxes, each => Assert.InRange(
                    each.Tax.Amount - (each.Net.Amount * (each.RatePercent() ?? 0) / 100), -3, 3));
                Assert.All(line.Taxes, each => Assert.True(each.Tax.Amount >= 0));
            }
        }
    }
}
