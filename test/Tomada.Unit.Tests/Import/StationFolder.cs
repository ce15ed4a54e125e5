using System.Text.Json.Nodes;

namespace Tomada.Import.Tests;

/// <summary>
/// Three sites on the way from Salvador to Recife, none of which a small car can pass by, as a
/// company writes them: each test changes what it is about.
/// </summary>
internal sealed class StationFolder : IDisposable
{
    private readonly JsonArray _locations =
    [
        Location("P1", "-11.520000", "-37.510000"),
        Location("P2", "-10.210000", "-36.840000"),
        Location("P3", "-9.380000", "-35.840000"),
    ];

    private readonly JsonArray _tariffs = [Tariff("T1", 2)];

    public string Path { get; } = Directory.CreateTempSubdirectory("tomada-").FullName;

    public static JsonObject Tariff(string id, decimal pricePerKwh) => JsonNode.Parse($$"""
        {
          "country_code": "BR", "party_id": "AAA", "id": "{{id}}", "currency": "BRL",
          "elements": [{ "price_components": [
            { "type": "ENERGY", "price": {{pricePerKwh}}, "step_size": 1 }] }],
          "last_updated": "2026-01-01T00:00:00Z"
        }
        """)!.AsObject();

    public void Dispose() => Directory.Delete(Path, recursive: true);

    /// <summary>Changes every location.</summary>
    public StationFolder Each(Action<JsonObject> change)
    {
        foreach (JsonNode? each in _locations)
        {
            change(each!.AsObject());
        }

        return this;
    }

    /// <summary>Changes the EVSE of every location.</summary>
    public StationFolder EachEvse(Action<JsonObject> change) =>
        Each(location => change(location["evses"]![0]!.AsObject()));

    /// <summary>Has other price lists.</summary>
    public StationFolder Priced(params JsonObject[] tariffs)
    {
        _tariffs.Clear();
        foreach (JsonObject each in tariffs)
        {
            _tariffs.Add((JsonNode)each);
        }

        return this;
    }

    /// <summary>Writes the files.</summary>
    public StationFolder Save()
    {
        File.WriteAllText(System.IO.Path.Combine(Path, "locations.json"), $"{_locations}");
        File.WriteAllText(System.IO.Path.Combine(Path, "tariffs.json"), $"{_tariffs}");
        return this;
    }

    private static JsonObject Location(string id, string latitude, string longitude) =>
        JsonNode.Parse($$"""
        {
          "country_code": "BR", "party_id": "AAA", "id": "{{id}}", "publish": true,
          "name": "Posto {{id}}", "address": "BR-101", "city": "Cidade", "country": "BRA",
          "coordinates": { "latitude": "{{latitude}}", "longitude": "{{longitude}}" },
          "time_zone": "America/Bahia", "last_updated": "2026-01-01T00:00:00Z",
          "evses": [{
            "uid": "{{id}}-1", "status": "AVAILABLE", "last_updated": "2026-01-01T00:00:00Z",
            "connectors": [{{Plug("1", "IEC_62196_T2_COMBO", "DC", 60_000, "T1")}}]
          }]
        }
        """)!.AsObject();

    /// <summary>A connector in JSON.</summary>
    public static string Plug(
        string id, string standard, string type, int powerW, params string[] tariffs) => $$"""
        {
          "id": "{{id}}", "standard": "{{standard}}", "format": "CABLE", "power_type": "{{type}}",
          "max_voltage": 400, "max_amperage": 150, "max_electric_power": {{powerW}},
          "tariff_ids": [{{string.Join(", ", tariffs.Select(each => $"\"{each}\""))}}],
          "last_updated": "2026-01-01T00:00:00Z"
        }
        """;
}
