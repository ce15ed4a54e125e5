using System.Text.Json;
using System.Text.Json.Nodes;

namespace Tomada.Ledger.Tests.Tariffs;

/// <summary>
/// Tariffs with the prices of the worked examples in OCPI 2.3.0, module Tariffs, by the EVRoaming
/// Foundation. Each number is that of the example's file there. Only the figures come from the
/// standard. The tariffs are built as OCPI JSON, so that the tests also cover the reader.
/// </summary>
internal static class StandardTariffs
{
    public static IReadOnlyDictionary<string, JsonElement> All { get; } =
        Unrestricted().Concat(Restricted()).ToDictionary(
            each => each.Key, each => JsonElement.Parse(each.Value.ToJsonString()));

    private static JsonArray Weekdays =>
        new("MONDAY", "TUESDAY", "WEDNESDAY", "THURSDAY", "FRIDAY");

    public static OcpiTariff Read(string name)
    {
        Assert.True(
            OcpiTariffJson.TryRead(All[name], out OcpiTariff? tariff, out string? why), why);
        return tariff;
    }

    private static Dictionary<string, JsonObject> Unrestricted() => new()
    {
        ["1 hourly"] = Euros(Charge(Hour(2m, stepS: 60, vat: 10))),
        ["2 hourly with a text"] = Euros(Charge(Hour(1.9m, stepS: 300, vat: 5.2m))).Described(),
        ["3 energy in steps"] = Euros(Charge(StartFee(), Energy(stepWh: 100)))
            .With("type", "PROFILE_CHEAP").With("tariff_alt_url", "https://aratu.example/prices"),
        ["5 free"] = Euros(Charge(Component("FLAT", 0m, step: 0, vat: null))),
        ["6 maximum"] = Euros(Charge(StartFee(), Energy()))
            .With("max_price", Limit(10m, 11m)).With("end_date_time", "2020-01-01T00:00:00Z"),
        ["8 energy"] = Euros(Charge(Energy())),
        ["9 start fee"] = Euros(Charge(StartFee(), Energy())),
        ["10 energy and parking"] =
            Euros(Charge(StartFee(), Energy(), Parking(2m, stepS: 900, vat: 20))),
        ["11 card fee"] =
            Euros(Charge(Fee(0.4m, vat: 25), Hour(1.9m, stepS: 300, vat: 5.2m))).Described(),
        ["12 minimum"] = Euros(Charge(Energy())).With("min_price", Limit(0.5m, 0.55m)),
        ["13 hourly and parking"] =
            Euros(Charge(Hour(3m, stepS: 60, vat: 10), Parking(5m, stepS: 300, vat: 20))),
        ["19 tax excluded"] = Priced("CAD", Charge(Hour(2m, stepS: 1))),
        ["20 tax included"] =
            Priced("CAD", Charge(Hour(2.1m, stepS: 1))).With("tax_included", "YES"),
    };

    private static Dictionary<string, JsonObject> Restricted() => new()
    {
        ["4 by current and day"] = Euros(
            Charge(Fee(2.5m, vat: 15)),
            Charge(Hour(1m, stepS: 900, vat: 20)).When("max_current", 32.00m),
            Charge(Hour(2m, stepS: 600, vat: 20)).When("min_current", 32.00m).On(Weekdays),
            Charge(Hour(1.25m, stepS: 600, vat: 20)).When("min_current", 32.00m)
                .On(new("SATURDAY", "SUNDAY")),
            Charge(Parking(5m, stepS: 300, vat: 10)).Between("09:00", "18:00").On(Weekdays),
            Charge(Parking(6m, stepS: 300, vat: 10)).Between("10:00", "17:00").On(new("SATURDAY")))
            .With("type", "REGULAR"),
        ["14 by time of day"] = Euros(
            Charge(Hour(1.2m, stepS: 1_800), Parking(1m, stepS: 900)).Between("00:00", "17:00"),
            Charge(Hour(2.4m, stepS: 900), Parking(1m, stepS: 900)).Between("17:00", "20:00"),
            Charge(Hour(2.4m, stepS: 900)).Between("20:00", "00:00")),
        ["15 reserved time"] = Euros(
            Charge(Hour(5m, stepS: 60, vat: 20)).WhileReserved(),
            Charge(StartFee(), Energy())),
        ["16 reservation fee"] = Euros(
            Charge(Fee(2m, vat: 20), Hour(5m, stepS: 300, vat: 20)).WhileReserved(),
            Charge(StartFee(), Energy())),
        ["17 no-show fee"] = Euros(
            Charge(Fee(4m, vat: 20)).AfterNoShow(),
            Charge(Hour(2m, stepS: 600, vat: 20)).WhileReserved(),
            Charge(StartFee(), Energy())),
        ["18 no-show time"] = Euros(
            Charge(Hour(6m, stepS: 600, vat: 20)).AfterNoShow(),
            Charge(Hour(3m, stepS: 600, vat: 20)).WhileReserved(),
            Charge(StartFee(), Energy())),
    };

    private static JsonObject Euros(params JsonNode[] elements) => Priced("EUR", elements);

    private static JsonObject Priced(string currency, params JsonNode[] elements) => new()
    {
        ["country_code"] = "PT",
        ["party_id"] = "CCC",
        ["id"] = "example",
        ["last_updated"] = "2026-01-01T00:00:00Z",
        ["currency"] = currency,
        ["tax_included"] = "NO",
        ["elements"] = new JsonArray(elements),
    };

    private static JsonObject Charge(params JsonNode[] components) =>
        new() { ["price_components"] = new JsonArray(components) };

    private static JsonObject Energy(int stepWh = 1) => Component("ENERGY", 0.25m, stepWh, vat: 10);

    private static JsonObject StartFee() => Fee(0.5m, vat: 20);

    private static JsonObject Fee(decimal price, decimal vat) => Component("FLAT", price, 1, vat);

    private static JsonObject Hour(decimal price, int stepS, decimal? vat = null) =>
        Component("TIME", price, stepS, vat);

    private static JsonObject Parking(decimal price, int stepS, decimal? vat = null) =>
        Component("PARKING_TIME", price, stepS, vat);

    private static JsonObject Component(string type, decimal price, int step, decimal? vat)
    {
        JsonObject component = new() { ["type"] = type, ["price"] = price, ["step_size"] = step };
        return vat is { } percent ? component.With("vat", percent) : component;
    }

    private static JsonObject Limit(decimal net, decimal gross) =>
        new() { ["before_taxes"] = net, ["after_taxes"] = gross };

    /// <summary>Adds fields that must not affect the price.</summary>
    private static JsonObject Described(this JsonObject tariff) =>
        tariff.With("type", "AD_HOC_PAYMENT").With(
            "tariff_alt_text",
            new JsonArray(new JsonObject { ["language"] = "pt", ["text"] = "Cobrado por hora" }));

    private static JsonObject Between(this JsonObject element, string start, string end) =>
        element.When("start_time", start).When("end_time", end);

    private static JsonObject On(this JsonObject element, JsonArray days) =>
        element.When("day_of_week", days);

    private static JsonObject WhileReserved(this JsonObject element) =>
        element.When("reservation", "RESERVATION");

    private static JsonObject AfterNoShow(this JsonObject element) =>
        element.When("reservation", "RESERVATION_EXPIRES");

    private static JsonObject When(this JsonObject element, string restriction, JsonNode value)
    {
        (element["restrictions"] ??= new JsonObject())[restriction] = value;
        return element;
    }

    private static JsonObject With(this JsonObject json, string field, JsonNode value)
    {
        json[field] = value;
        return json;
    }
}
