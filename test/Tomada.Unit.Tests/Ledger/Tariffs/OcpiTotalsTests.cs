using Tomada.Primitives;
using static Tomada.Ledger.Tests.Tariffs.StandardTariffs;

namespace Tomada.Ledger.Tests.Tariffs;

/// <summary>
/// Every total that OCPI 2.3.0 (module Tariffs) prints for its example tariffs, before and after
/// taxes and before the last rounding.
/// </summary>
public sealed class OcpiTotalsTests
{
    private const string Berlin = "Europe/Berlin";

    // For example 3 the specification's text bills the step of 100 Wh, and its table does not.
    [Theory]
    [InlineData("8 energy", "09:00 charge 60 20000", 5_000_000, 5_500_000)]
    [InlineData("9 start fee", "09:00 charge 60 20000", 5_500_000, 6_100_000)]
    [InlineData("12 minimum", "09:00 charge 60 20000", 5_000_000, 5_500_000)]
    [InlineData("12 minimum", "09:00 charge 10 1999", 500_000, 550_000)]
    [InlineData("10 energy and parking", "09:00 charge 60 20000 park 40", 7_000_000, 7_900_000)]
    [InlineData("6 maximum", "09:00 charge 60 50000", 10_000_000, 11_000_000)]
    [InlineData("6 maximum", "09:00 charge 60 30000", 8_000_000, 8_850_000)]
    [InlineData("1 hourly", "09:00 charge 150 0", 5_000_000, 5_500_000)]
    [InlineData("19 tax excluded", "09:00 charge 150 0", 5_000_000, 5_000_000)]
    [InlineData("20 tax included", "09:00 charge 150 0", 5_250_000, 5_250_000)]
    [InlineData("13 hourly and parking", "09:00 charge 150 0 park 42", 11_250_000, 12_750_000)]
    [InlineData("2 hourly with a text", "09:00 charge 150 0", 4_750_000, 4_997_000)]
    [InlineData("3 energy in steps", "09:00 charge 60 20450", 5_625_000, 6_237_500)]
    [InlineData("5 free", "09:00 charge 60 20000", 0, 0)]
    [InlineData(
        "4 by current and day", "09:30 charge 165 9000 16000 park 42", 9_000_000, 10_300_000)]
    [InlineData("15 reserved time", "09:00 keep 15 charge 60 20000", 6_750_000, 7_600_000)]
    [InlineData("16 reservation fee", "09:00 keep 13 charge 60 20000", 8_750_000, 10_000_000)]
    [InlineData("17 no-show fee", "09:00 keep 22 charge 60 20000", 6_500_000, 7_300_000)]
    [InlineData("17 no-show fee", "09:00 keep 60", 6_000_000, 7_200_000)]
    [InlineData("18 no-show time", "09:00 keep 22 charge 60 20000", 7_000_000, 7_900_000)]
    [InlineData("18 no-show time", "09:00 keep 90", 9_000_000, 10_800_000)]
    [InlineData("14 by time of day", "16:55 charge 10 0 park 2", 550_000, 550_000)]
    [InlineData("14 by time of day", "16:35 charge 35 0", 1_300_000, 1_300_000)]
    [InlineData("14 by time of day", "19:40 charge 12 0 park 20", 730_000, 730_000)]
    public void An_example_costs_what_the_specification_prints(
        string name, string story, long beforeMicros, long afterMicros)
    {
        SessionPrice price = OcpiPricing.Price(Read(name), Monday(story));

        Assert.Equal(beforeMicros, price.BeforeTaxesMicros);
        Assert.Equal(afterMicros, price.AfterTaxesMicros);
    }

    [Fact]
    public void The_printed_4_75_after_taxes_is_the_exact_sum_rounded()
    {
        // 1.90 for 2.5 h with 5.2 % is 4.997; the specification prints 5.00.
        SessionPrice price =
            OcpiPricing.Price(Read("2 hourly with a text"), Monday("09:00 charge 150 0"));

        Assert.Equal(new Money(500, Currency.Eur), price.AfterTaxes);
        Assert.Equal(new Money(25, Currency.Eur), price.Taxes);
    }

    [Fact]
    public void The_complex_Saturday_costs_what_its_tariff_says()
    {
        // The specification prints 12.28: its table has 2.28 for 114 minutes at 1.25 an hour,
        // which is 2.375.
        SessionPrice price = OcpiPricing.Price(
            Read("4 by current and day"),
            Stories.Of("2026-11-28", "13:30 charge 114 60000 43000 park 71", Berlin));

        Assert.Equal((12_375_000, 13_975_000), (price.BeforeTaxesMicros, price.AfterTaxesMicros));
        Assert.Equal(1398, price.AfterTaxes.Amount);
    }

    [Fact]
    public void Every_example_tariff_is_read()
    {
        Assert.Equal(19, All.Count);
        Assert.All(All.Keys, name => Assert.NotEmpty(Read(name).Elements));
    }

    // 23 November 2026 is a Monday.
    private static PricedSession Monday(string story) => Stories.Of("2026-11-23", story, Berlin);
}
