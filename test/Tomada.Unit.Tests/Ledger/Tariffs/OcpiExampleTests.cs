using System.Collections.Immutable;
using System.Text.Json;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Tariffs;

/// <summary>
/// The specification's example prices (OCPI 2.3.0, module Tariffs), as far as they use nothing
/// but ENERGY, TIME and FLAT, against the totals before tax that the specification prints.
/// </summary>
public sealed class OcpiExampleTests
{
    private static readonly Timestamp s_start = Timestamp.Parse("2026-11-23T09:00:00Z");

    [Theory]
    [InlineData("8 energy", 20_000, 60, 500)]
    [InlineData("9 start fee", 20_000, 60, 550)]
    [InlineData("1 hourly", 0, 150, 500)]
    [InlineData("19 tax excluded", 0, 150, 500)]
    [InlineData("2 hourly with a text", 0, 150, 475)]
    [InlineData("5 free", 20_000, 60, 0)]
    public void An_example_tariff_costs_what_the_specification_prints(
        string name, long energyWh, int minutes, long cents)
    {
        Assert.Equal(cents, Price(Read(name), energyWh, minutes).Amount);
    }

    [Fact]
    public void The_example_with_a_step_of_100_Wh_is_billed_with_its_step()
    {
        // The specification bills 20.45 kWh as 20.5 kWh in its text: 5.625, half-even 5.62. Its
        // table has 5.61, the price without the step.
        Tariff tariff = Read("3 energy in steps");

        Assert.Equal(562, Price(tariff, 20_450, 60).Amount);
        Assert.Equal(561, Price(WithoutSteps(tariff), 20_450, 60).Amount);
    }

    private static Money Price(Tariff tariff, long energyWh, int minutes) => TariffEngine.Price(
        tariff,
        new TimeWindow(s_start, s_start.Plus(TimeSpan.FromMinutes(minutes))),
        energyWh).Total;

    private static Tariff WithoutSteps(Tariff tariff) => tariff with
    {
        Elements = [.. tariff.Elements.Select(element => new TariffElement(
            [.. element.Components.Select(component => component with { StepSize = 1 })]))],
    };

    private static Tariff Read(string name)
    {
        JsonElement json = StandardTariffs.All[name];
        ImmutableArray<TariffElement> elements = [.. json.GetProperty("elements")
            .EnumerateArray()
            .Select(element => new TariffElement([.. element.GetProperty("price_components")
                .EnumerateArray()
                .Select(Component)]))];
        string currency = json.GetProperty("currency").GetString()!;
        return new Tariff(Currency.Parse(currency), elements);
    }

    private static PriceComponent Component(JsonElement json) => new(
        json.GetProperty("type").GetString() switch
        {
            "ENERGY" => TariffDimension.Energy,
            "TIME" => TariffDimension.Time,
            "FLAT" => TariffDimension.Flat,
            string other => throw new InvalidOperationException($"{other} is not priced here"),
            null => throw new InvalidOperationException("a component has no type"),
        },
        (long)(json.GetProperty("price").GetDecimal() * 1_000_000m),
        Math.Max(1, json.GetProperty("step_size").GetInt32()));
}
