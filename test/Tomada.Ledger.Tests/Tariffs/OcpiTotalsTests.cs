using System.Text.Json;
using Tomada.Primitives;
using Xunit;

namespace Tomada.Ledger.Tests.Tariffs;

/// <summary>
/// Every total that OCPI 2.3.0 (module Tariffs) prints for its example tariffs, before and after
/// taxes and before the last rounding.
/// </summary>
public sealed class OcpiTotalsTests
{
    private const string Berlin = "Europe/Berlin";

    // For 3_alt_url the specification's text bills the step of 100 Wh, and its table does not.
    [Theory]
    [InlineData("8_simple_025kwh", "09:00 charge 60 20000", 5_000_000, 5_500_000)]
    [InlineData("9_025kwh_start", "09:00 charge 60 20000", 5_500_000, 6_100_000)]
    [InlineData("12_025kwh_min_price", "09:00 charge 60 20000", 5_000_000, 5_500_000)]
    [InlineData("12_025kwh_min_price", "09:00 charge 10 1999", 500_000, 550_000)]
    [InlineData(
        "10_025kwh_parking_start", "09:00 charge 60 20000 park 40", 7_000_000, 7_900_000)]
    [InlineData("6_025kwh_start_max_price", "09:00 charge 60 50000", 10_000_000, 11_000_000)]
    [InlineData("6_025kwh_start_max_price", "09:00 charge 60 30000", 8_000_000, 8_850_000)]
    [InlineData("1_simple_2hour", "09:00 charge 150 0", 5_000_000, 5_500_000)]
    [InlineData("19_simple_north_american_exclusive", "09:00 charge 150 0", 5_000_000, 5_000_000)]
    [InlineData("20_simple_north_american_inclusive", "09:00 charge 150 0", 5_250_000, 5_250_000)]
    [InlineData("13_simple_3hour_5parking", "09:00 charge 150 0 park 42", 11_250_000, 12_750_000)]
    [InlineData("2_alt_text", "09:00 charge 150 0", 4_750_000, 4_997_000)]
    [InlineData("3_alt_url", "09:00 charge 60 20450", 5_625_000, 6_237_500)]
    [InlineData("5_free_of_charge", "09:00 charge 60 20000", 0, 0)]
    [InlineData("4_complex", "09:30 charge 165 9000 16000 park 42", 9_000_000, 10_300_000)]
    [InlineData(
        "15_reservation_5_euro_per_hour", "09:00 keep 15 charge 60 20000", 6_750_000, 7_600_000)]
    [InlineData(
        "16_reservation_2_euro_fee_5_euro_per_hour",
        "09:00 keep 13 charge 60 20000",
        8_750_000,
        10_000_000)]
    [InlineData(
        "17_reservation_with_expire_fee", "09:00 keep 22 charge 60 20000", 6_500_000, 7_300_000)]
    [InlineData("17_reservation_with_expire_fee", "09:00 keep 60", 6_000_000, 7_200_000)]
    [InlineData(
        "18_reservation_with_expire_time", "09:00 keep 22 charge 60 20000", 7_000_000, 7_900_000)]
    [InlineData("18_reservation_with_expire_time", "09:00 keep 90", 9_000_000, 10_800_000)]
    [InlineData("14_step_size", "16:55 charge 10 0 park 2", 550_000, 550_000)]
    [InlineData("14_step_size", "16:35 charge 35 0", 1_300_000, 1_300_000)]
    [InlineData("14_step_size", "19:40 charge 12 0 park 20", 730_000, 730_000)]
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
        SessionPrice price = OcpiPricing.Price(Read("2_alt_text"), Monday("09:00 charge 150 0"));

        Assert.Equal(new Money(500, Currency.Eur), price.AfterTaxes);
        Assert.Equal(new Money(25, Currency.Eur), price.Taxes);
    }

    [Fact]
    public void The_complex_Saturday_costs_what_its_tariff_says()
    {
        // The specification prints 12.28: its table has 2.28 for 114 minutes at 1.25 an hour,
        // which is 2.375.
        SessionPrice price = OcpiPricing.Price(
            Read("4_complex"),
            Stories.Of("2026-11-28", "13:30 charge 114 60000 43000 park 71", Berlin));

        Assert.Equal((12_375_000, 13_975_000), (price.BeforeTaxesMicros, price.AfterTaxesMicros));
        Assert.Equal(1398, price.AfterTaxes.Amount);
    }

    [Fact]
    public void Every_example_file_is_read()
    {
        string[] files = Directory.GetFiles(Folder(), "ocpi_spec_tariff_*.json");

        Assert.Equal(19, files.Length);
        Assert.All(files, file => Assert.True(
            OcpiTariffJson.TryRead(Json(file), out _, out string? why), $"{file}: {why}"));
    }

    // 23 November 2026 is a Monday.
    private static PricedSession Monday(string story) => Stories.Of("2026-11-23", story, Berlin);

    private static OcpiTariff Read(string name)
    {
        string file = Path.Combine(Folder(), $"ocpi_spec_tariff_{name}.json");
        Assert.True(
            OcpiTariffJson.TryRead(Json(file), out OcpiTariff? tariff, out string? why), why);
        return tariff!;
    }

    private static JsonElement Json(string file)
    {
        using JsonDocument json = JsonDocument.Parse(File.ReadAllBytes(file));
        return json.RootElement.Clone();
    }

    private static string Folder()
    {
        for (DirectoryInfo? at = new(AppContext.BaseDirectory); at is not null; at = at.Parent)
        {
            string folder = Path.Combine(at.FullName, "shared", "data", "tariffs");
            if (Directory.Exists(folder))
            {
                return folder;
            }
        }

        Assert.Skip("the examples in ../shared/data/tariffs are missing");
        return string.Empty;
    }
}
