using System.Text.Json;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Tariffs;

/// <summary>
/// A company's price lists as OCPI 2.3.0 writes them (<c>price-lists.json</c>), and what sessions
/// cost by them. Each total was added up by hand.
/// </summary>
public sealed class PriceListTests
{
    private const string Zone = "America/Maceio";
    private const string Monday = "2026-11-23";
    private const string Saturday = "2026-11-28";

    private static readonly Dictionary<string, JsonElement> s_lists = Read();

    [Theory]
    [InlineData("dc", "09:00 charge 30 25000", 53_000_000, 62_150_000)]
    [InlineData("dc", "09:00 charge 2 700", 5_000_000, 5_900_000)] // 4.40 is less than the least
    [InlineData("dc", "09:00 charge 60 45000", 80_000_000, 94_400_000)] // 93.00 is too much
    [InlineData("trucks", "09:00 charge 60 20450", 38_950_000, 45_961_000)] // billed: 20.5 kWh
    [InlineData("ac", "09:00 charge 150 0", 22_500_000, 23_625_000)]
    [InlineData("ac", "09:00 charge 150 0 park 42", 33_750_000, 35_437_500)] // parked: 45 min
    [InlineData("hotel", "09:00 charge 150 0", 22_500_000, 24_750_000)]
    [InlineData("town-hall", "09:00 charge 60 20000", 0, 0)]
    [InlineData("booked", "09:00 keep 13 charge 30 25000", 60_000_000, 69_500_000)] // kept: 15 min
    [InlineData("booked", "09:00 keep 60", 26_000_000, 27_300_000)] // and nobody came
    public void A_session_costs_what_its_list_says(
        string id, string story, long beforeMicros, long afterMicros) =>
        AssertCosts(id, Monday, story, beforeMicros, afterMicros);

    /// <summary>The last price of time alone is billed by its step.</summary>
    [Theory]
    [InlineData("17:50 charge 15 0 park 4", 3_000_000)] // 10 and 5 min, and 15 parked
    [InlineData("17:35 charge 35 0", 6_500_000)] // 25 and 20 min
    [InlineData("21:40 charge 12 0 park 20", 3_400_000)] // parking is free from 22:00 on
    public void Prices_change_by_the_hour_of_the_place(string story, long micros) =>
        AssertCosts("mall", Monday, story, micros, micros);

    [Theory]
    [InlineData(Monday, "09:30 charge 165 9000 16000 park 42", 18_500_000, 19_425_000)]
    [InlineData(Monday, "09:30 charge 60 40000 43000", 14_000_000, 14_700_000)]
    [InlineData(Saturday, "13:30 charge 114 60000 43000 park 71", 41_600_000, 43_680_000)]
    public void Prices_depend_on_the_current_and_the_day(
        string date, string story, long beforeMicros, long afterMicros) =>
        AssertCosts("depot", date, story, beforeMicros, afterMicros);

    [Fact]
    public void A_sum_is_exact_until_it_is_rounded_once()
    {
        // 8.74 for 2.5 h with 5.2 % is 22.9862.
        SessionPrice price = Price("kiosk", Monday, "09:00 charge 150 0");

        Assert.Equal(22_986_200, price.AfterTaxesMicros);
        Assert.Equal(new Money(2_299, Currency.Brl), price.AfterTaxes);
        Assert.Equal(new Money(114, Currency.Brl), price.Taxes);
    }

    /// <summary>The first version of a tariff knows neither taxes nor limits nor hours.</summary>
    [Theory]
    [InlineData("dc", 25_000, 30, 5_300)]
    [InlineData("trucks", 20_450, 60, 3_895)]
    [InlineData("kiosk", 0, 150, 2_185)]
    [InlineData("town-hall", 20_000, 60, 0)]
    public void Plain_lists_cost_the_same_by_the_first_version_of_a_tariff(
        string id, long energyWh, int minutes, long cents)
    {
        OcpiTariff list = Tariff(id);
        Tariff first = new(list.Currency, [.. list.Elements.Select(element =>
            new TariffElement([.. element.Components.Select(price => new PriceComponent(
                Enum.Parse<TariffDimension>(price.Type.ToString()),
                price.PriceMicros,
                price.StepSize))]))]);
        Timestamp start = Timestamp.Parse("2026-11-23T12:00:00Z");

        Assert.Equal(
            new Money(cents, Currency.Brl),
            TariffEngine.Price(
                first,
                new TimeWindow(start, start.Plus(TimeSpan.FromMinutes(minutes))),
                energyWh).Total);
    }

    private static void AssertCosts(
        string id, string date, string story, long beforeMicros, long afterMicros)
    {
        SessionPrice price = Price(id, date, story);
        Assert.Equal(
            (beforeMicros, afterMicros), (price.BeforeTaxesMicros, price.AfterTaxesMicros));
    }

    private static SessionPrice Price(string id, string date, string story) =>
        OcpiPricing.Price(Tariff(id), Stories.Of(date, story, Zone));

    private static OcpiTariff Tariff(string id)
    {
        Assert.True(
            OcpiTariffJson.TryRead(s_lists[id], out OcpiTariff? tariff, out string? why), why);
        return tariff;
    }

    private static Dictionary<string, JsonElement> Read()
    {
        using Stream file = typeof(PriceListTests).Assembly
            .GetManifestResourceStream("price-lists.json")!;
        using JsonDocument lists = JsonDocument.Parse(file);
        return lists.RootElement.Clone().EnumerateArray()
            .ToDictionary(each => each.GetProperty("id").GetString()!);
    }
}
