using System.Globalization;
using System.IO.Compression;
using System.Text.Json;
using System.Text.RegularExpressions;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Import.Tests.Cars;

/// <summary>The project's own car models against what their sources say, and a public list.
/// </summary>
public partial class CarLibraryTests
{
    /// <summary>A plug that no car here fills.</summary>
    private const int StrongW = 400_000;

    /// <summary>Models as a public list calls them; many sources name that list.</summary>
    private static readonly (string Id, string Model, string Variant)[] s_listed =
    [
        ("byd-dolphin", "Dolphin", "Active"),
        ("byd-dolphin-plus", "Dolphin", "60.5 kWh"),
        ("byd-seal", "Seal", "82.5 kWh RWD Design"),
        ("byd-yuan-plus", "ATTO 3", ""),
        ("gwm-ora-03", "ORA 03", "48 kWh"),
        ("volvo-ex30", "EX30", "Single Motor ER"),
        ("bmw-i4-edrive40", "i4", "eDrive40"),
        ("bmw-ix1-edrive20", "iX1 eDrive20", ""),
        ("fiat-500e-42", "500e", "Berlina 42 kWh"),
        ("hyundai-kona-65", "Kona Electric 65 kWh", ""),
        ("kia-ev3-81", "EV3 Long Range", ""),
        ("kia-ev6-84", "EV6 Long Range AWD", ""),
        ("mg4-64", "MG4 EV", "Long Range"),
        ("mini-cooper-se", "Cooper", "SE"),
        ("peugeot-e-208-51", "e-208 51 kWh", ""),
        ("renault-5-52", "5 E-Tech", "52kWh 150hp"),
        ("skoda-elroq-85", "Elroq", "85"),
        ("skoda-enyaq-85", "Enyaq", "85"),
        ("tesla-model-3-rwd", "Model 3", "RWD"),
        ("tesla-model-y-lr", "Model Y", "Long Range Dual Motor"),
        ("vw-id3-pro", "ID.3", "Pro"),
        ("vw-id7-pro", "ID.7", "Pro"),
    ];

    [Fact]
    public void Every_model_is_named_once_and_says_what_its_figures_rest_on()
    {
        Assert.True(VehicleModels.All.Length >= 25, $"{VehicleModels.All.Length} models");
        Assert.Distinct(VehicleModels.All.Select(each => each.Id));
        Assert.All(VehicleModels.All, each => Assert.True(IdRules.IsName(each.Id), each.Id));
        Assert.All(VehicleModels.All, each => Assert.Contains(
            "our estimate", each.Source, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("kWh")]
    [InlineData("kW AC")]
    [InlineData("kW DC")]
    public void Battery_and_power_are_what_the_source_says(string unit)
    {
        (VehicleModel Car, int Said)[] told = [..
            from car in VehicleModels.All
            let said = Regex.Match(car.Source!, $@"([\d.]+) {unit}")
            where said.Success
            select (car, (int)(1_000 * decimal.Parse(
                said.Groups[1].ValueSpan, CultureInfo.InvariantCulture)))];
        Assert.True(told.Length >= 29, $"{told.Length} sources say it");
        Assert.All(told, each => Assert.Equal(
            (each.Car.Id, each.Said),
            (each.Car.Id, unit switch
            {
                "kWh" => each.Car.BatteryWh,
                "kW AC" => each.Car.AcPowerMaxW,
                _ => each.Car.DcCurve.Max(point => point.PowerW),
            })));
    }

    [Fact]
    public void A_charge_takes_as_long_as_the_source_says_where_it_says_so()
    {
        (VehicleModel Car, Match Said)[] told = [.. VehicleModels.All
            .Select(each => (each, Charge().Match(each.Source!)))
            .Where(each => each.Item2.Success)];
        Assert.True(told.Length >= 26, $"{told.Length} sources say it");
        foreach ((VehicleModel car, Match said) in told)
        {
            int[] numbers = [.. said.Groups.Values.Skip(1).Select(
                each => int.Parse(each.Value, CultureInfo.InvariantCulture))];
            double minutes = car.ChargingTime(
                car.WhAt(numbers[0] * 10), car.WhAt(numbers[1] * 10), PowerType.Dc, StrongW)
                .TotalMinutes;
            Assert.True(
                Math.Abs(minutes - numbers[2]) <= 0.05 * numbers[2],
                $"{car.Id}: {minutes:0.0} minutes, and its source says {numbers[2]}");
        }
    }

    /// <summary>A full battery lasts for as long on a highway as drivers of such cars know it.
    /// </summary>
    [Fact]
    public void Highway_consumption_is_that_of_cars() => Assert.All(
        VehicleModels.All, each => Assert.InRange(each.EnergyWh(1_000, 110), 140, 220));

    [Fact]
    public void Batteries_and_charging_power_are_those_of_a_public_list()
    {
        using FileStream packed = File.OpenRead(
            DataSets.Require("vehicles", "kilowatt-ev-data-v1.json.gz"));
        using GZipStream text = new(packed, CompressionMode.Decompress);
        using JsonDocument list = JsonDocument.Parse(text);
        ILookup<(string?, string?), JsonElement> cars = list.RootElement.GetProperty("data")
            .EnumerateArray().ToLookup(each => (
                each.GetProperty("model").GetString(),
                each.GetProperty("variant").GetString()));
        foreach ((string id, string model, string variant) in s_listed)
        {
            VehicleModel car = VehicleModels.All.Single(each => each.Id == id);
            Assert.True(
                cars[(model, variant)].Any(each => IsAlike(car, each)),
                $"{id} is unlike {string.Join("; ", cars[(model, variant)])}");
        }
    }

    [Fact]
    public void A_car_is_found_by_its_id_or_read_from_a_file()
    {
        VehicleModel known = CarLibrary.Find("--car", "vw-id4-pro");
        string file = Path.GetTempFileName();
        try
        {
            File.WriteAllBytes(file, VehicleModel.Codec.EncodeJson(known with { Id = "mine" }));
            VehicleModel read = CarLibrary.Find("--car", file);
            Assert.Equal(("mine", known.Source), (read.Id, read.Source));
        }
        finally
        {
            File.Delete(file);
        }

        UserException unknown = Assert.Throws<UserException>(
            () => CarLibrary.Find("--car", "tank"));
        Assert.Contains("vw-id4-pro", unknown.Message, StringComparison.Ordinal);
    }

    private static bool IsAlike(VehicleModel car, JsonElement other)
    {
        double batteryWh = other.GetProperty("usable_battery_size").GetDouble() * 1_000;
        double powerW =
            other.GetProperty("dc_charger").GetProperty("max_power").GetDouble() * 1_000;
        int strongestW = car.DcCurve.Max(each => each.PowerW);
        return Math.Abs(batteryWh - car.BatteryWh) <= 0.03 * batteryWh
            && Math.Abs(powerW - strongestW) <= 0.05 * powerW;
    }

    [GeneratedRegex(@"(\d+) to (\d+) % in (\d+) min")]
    private static partial Regex Charge();
}
