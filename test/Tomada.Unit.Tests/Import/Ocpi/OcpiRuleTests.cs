using System.Text;
using System.Text.Json.Nodes;
using Tomada.Common;
using Tomada.Import.Ocpi;
using Tomada.Primitives;

namespace Tomada.Import.Tests.Ocpi;

/// <summary>Each rule by a record that needs it.</summary>
public class OcpiRuleTests
{
    internal const string Sound = """
        {"country_code":"BR","party_id":"AAA","id":"one","publish":true,"name":"Posto",
         "address":"BR-101","city":"Salvador","country":"BRA","time_zone":"America/Bahia",
         "coordinates":{"latitude":"-12.970000","longitude":"-38.500000"},
         "last_updated":"2026-11-23T12:00:00Z",
         "evses":[{"uid":"1","status":"AVAILABLE","last_updated":"2026-11-23T12:00:00Z",
           "connectors":[{"id":"1","standard":"IEC_62196_T2_COMBO","format":"CABLE",
             "power_type":"DC","max_voltage":500,"max_amperage":120,"max_electric_power":60000,
             "last_updated":"2026-11-23T12:00:00Z"}]}]}
        """;

    internal const string Tariff = """
        {"country_code":"BR","party_id":"AAA","id":"day","currency":"BRL",
         "elements":[{"price_components":[{"type":"ENERGY","price":2.0,"step_size":1}]}],
         "last_updated":"2026-11-23T12:00:00Z"}
        """;

    [Fact]
    public void A_sound_record_is_left_as_it_is()
    {
        OcpiImport import = Import(Sound);
        (JsonArray locations, _) = import.Finish();
        Assert.True(JsonNode.DeepEquals(JsonNode.Parse(Sound), Assert.Single(locations)));
        Assert.Empty(import.Report.Corrections);
    }

    [Theory]
    [InlineData("\"power_type\":\"DC\"", "\"power_type\":\"AC_3_PHASE\"", "DC-only standard")]
    [InlineData("\"max_electric_power\":60000", "\"max_electric_power\":60", "read as kW")]
    [InlineData("\"max_electric_power\":60000,", "", "computed from voltage and current")]
    [InlineData("\"max_voltage\":500", "\"max_voltage\":5", "impossible voltage replaced")]
    [InlineData("\"max_voltage\":500", "\"voltage\":500", "OCPI 2.1.1 'voltage'")]
    [InlineData("\"format\":\"CABLE\",", "", "missing format")]
    [InlineData("\"status\":\"AVAILABLE\"", "\"status\":\"FREE\"", "replaced by UNKNOWN")]
    [InlineData("12:00:00Z\",\"evses\"", "12:00:00\",\"evses\"", "without Z")]
    [InlineData(
        "2026-11-23T12:00:00Z\",\"evses\"", "1026-11-23T12:00:00Z\",\"evses\"",
        "invalid timestamp")]
    [InlineData("\"Salvador\"", "\"Salvador  \"", "surrounding whitespace")]
    [InlineData("\"country\":\"BRA\"", "\"country\":\"Brasil\"", "three-letter code")]
    [InlineData("\"publish\":true,", "", "missing 'publish'")]
    [InlineData("America/Bahia", "Brasil/Bahia", "that of the city it names")]
    [InlineData("America/Bahia", "America/Bahai", "misspelled time zone")]
    [InlineData("America/Bahia", "Nowhere", "the country's nearest")]
    [InlineData("America/Bahia", "UTC", "the country's nearest")]
    [InlineData("\"BRA\",\"time_zone\":\"America/Bahia\"", "\"NLD\"", "country's only zone")]
    [InlineData("\"time_zone\"", "\"timeZone\"", "renamed to 'time_zone'")]
    [InlineData("\"format\"", "\"tariff_ids\":\"day\",\"format\"", "not an array")]
    [InlineData("\"-12.970000\"", "-12.97", "converted to a string")]
    [InlineData("\"uid\":\"1\",", "", "missing uid")]
    public void A_defect_is_corrected_and_counted(string sound, string dirty, string rule)
    {
        string compact = JsonNode.Parse(Sound)!.ToJsonString();
        Assert.Contains(sound, compact, StringComparison.Ordinal);
        OcpiImport import = Import(compact.Replace(sound, dirty, StringComparison.Ordinal));
        (JsonArray locations, _) = import.Finish();
        Assert.Single(locations);
        Assert.Contains(
            import.Report.Corrections,
            each => each.Rule.Contains(rule, StringComparison.Ordinal) && each.Count >= 1);
    }

    [Fact]
    public void Every_field_without_a_say_is_counted_by_its_name()
    {
        OcpiImport import = Import(JsonNode.Parse(Sound)!.ToJsonString().Replace(
            "\"evses\"", "\"directions\":[],\"mood\":1,\"owner\":null,\"evses\"",
            StringComparison.Ordinal));
        Assert.Single(import.Finish().Locations);
        Assert.Equal(
            ["location: directions", "location: mood"],
            import.Report.NotApplied.Select(each => each.Rule).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Ids_that_differ_in_case_are_one_and_the_second_is_counted()
    {
        OcpiImport import = Import(
            $"[{Sound},{Sound.Replace("\"one\"", "\"ONE\"", StringComparison.Ordinal)}]");
        Assert.Single(import.Finish().Locations);
        Assert.Equal(1, import.Report.Refused);
    }

    [Theory]
    [InlineData("\"coordinates\"", "\"where\"", "no coordinates")]
    [InlineData("\"-12.970000\"", "\"97.1\"", "invalid coordinates")]
    [InlineData("\"id\":\"one\"", "\"id\":\"\"", "no id")]
    [InlineData("\"party_id\":\"AAA\"", "\"party_id\":\"\"", "pass --party")]
    [InlineData("\"standard\":\"IEC_62196_T2_COMBO\"", "\"standard\":\"HOSE\"", "no usable EVSE")]
    [InlineData("\"max_electric_power\":60000", "\"max_electric_power\":9e9", "no usable EVSE")]
    [InlineData(
        "\"max_amperage\":120,\"max_electric_power\":60000", "\"max_amperage\":7e28",
        "no usable EVSE")]
    [InlineData("\"status\":\"AVAILABLE\"", "\"status\":\"REMOVED\"", "no usable EVSE")]
    [InlineData("\"BRA\",\"time_zone\":\"America/Bahia\"", "\"XKX\"", "no valid time zone")]
    [InlineData("\"publish\":true", "\"publish\":\"false\"", "'publish' is not true")]
    [InlineData("\"evses\"", "\"opening_times\":\"daily\",\"evses\"", "opening_times is not")]
    [InlineData("\"id\":\"one\"", "\"id\":\"one\",\"id\":\"two\"", "duplicate field")]
    [InlineData("\"Posto\"", "\"\\ud800\"", "invalid string")]
    public void What_no_rule_can_correct_is_refused_with_its_reason(
        string sound, string dirty, string reason)
    {
        string compact = JsonNode.Parse(Sound)!.ToJsonString();
        Assert.Contains(sound, compact, StringComparison.Ordinal);
        OcpiImport import = Import($"[{compact.Replace(sound, dirty, StringComparison.Ordinal)}]");
        (JsonArray locations, _) = import.Finish();
        Assert.Empty(locations);
        Assert.Contains(
            reason, Assert.Single(import.Report.Refusals).Rule, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("\"country_code\":\"BR\",", "")]
    [InlineData("\"country_code\":\"BR\"", "\"country_code\":\"\"")]
    [InlineData("\"party_id\":\"AAA\"", "\"party_id\":\" \"")]
    [InlineData("\"party_id\":\"AAA\"", "\"party_id\":\"A\"")]
    public void What_does_not_say_whose_it_is_belongs_to_the_party(string sound, string dirty)
    {
        string compact = JsonNode.Parse(Sound)!.ToJsonString();
        OcpiImport import = new(CompanyId.Parse("de-xyz"));
        import.Add(OcpiFeed.Parse(
            Encoding.UTF8.GetBytes(compact.Replace(sound, dirty, StringComparison.Ordinal)),
            "feed"));
        JsonNode location = Assert.Single(import.Finish().Locations)!;
        Assert.Equal("DE", location["country_code"]!.ToString());
        Assert.Equal("XYZ", location["party_id"]!.ToString());
    }

    [Fact]
    public void Of_two_records_with_one_id_the_newer_counts()
    {
        string newer = Sound.Replace("Posto", "New", StringComparison.Ordinal)
            .Replace("23T12:00:00Z", "24T12:00:00Z", StringComparison.Ordinal);
        foreach (string feed in (string[])[$"[{Sound},{newer}]", $"[{newer},{Sound}]"])
        {
            OcpiImport import = Import(feed);
            (JsonArray locations, _) = import.Finish();
            Assert.Equal("New", Assert.Single(locations)!["name"]!.GetValue<string>());
            Assert.Equal(1, import.Report.Refused);
        }
    }

    [Fact]
    public void A_zone_that_is_none_becomes_that_of_the_nearest_location()
    {
        string near = Sound.Replace("\"one\"", "\"two\"", StringComparison.Ordinal)
            .Replace("America/Bahia", "", StringComparison.Ordinal);
        string far = Sound.Replace("\"one\"", "\"three\"", StringComparison.Ordinal)
            .Replace("America/Bahia", "America/Manaus", StringComparison.Ordinal)
            .Replace("-38.5", "-60.0", StringComparison.Ordinal);
        (JsonArray locations, _) = Import($"[{far},{near},{Sound}]").Finish();
        Assert.Equal(
            "America/Bahia",
            locations.Single(each => each!["id"]!.GetValue<string>() == "two")!["time_zone"]!
                .GetValue<string>());
    }

    [Fact]
    public void A_location_across_a_border_does_not_lend_its_zone()
    {
        string goiania = At("two", "", "-16.680000", "-49.250000");
        string cuiaba = At("three", "America/Cuiaba", "-15.600000", "-56.100000");
        (JsonArray locations, _) = Import($"[{goiania},{cuiaba}]").Finish();
        Assert.Equal(
            "America/Sao_Paulo",
            locations.Single(each => $"{each!["id"]}" == "two")!["time_zone"]!.ToString());

        static string At(string id, string zone, string latitude, string longitude) => Sound
            .Replace("\"one\"", $"\"{id}\"", StringComparison.Ordinal)
            .Replace("America/Bahia", zone, StringComparison.Ordinal)
            .Replace("-12.970000", latitude, StringComparison.Ordinal)
            .Replace("-38.500000", longitude, StringComparison.Ordinal);
    }

    [Fact]
    public void Tariffs_and_locations_may_come_in_one_call_and_envelopes_of_every_shape()
    {
        OcpiImport import = new(null);
        foreach (string feed in (string[])[
            $$"""{"status_code":1000,"timestamp":"2026-11-23T12:00:00Z","data":[{{Sound}}]}""",
            $$"""{"status_code":1000,"data":{{Tariff}}}""",
            "\uFEFF[7, \"text\", null]",
        ])
        {
            import.Add(OcpiFeed.Parse(Encoding.UTF8.GetBytes(feed), "feed"));
        }

        (JsonArray locations, JsonArray tariffs) = import.Finish();
        Assert.Single(locations);
        Assert.Single(tariffs);
        Assert.Equal(3, import.Report.Refused);
        Assert.Equal(5, import.Report.Read);
    }

    [Fact]
    public void A_tariff_that_cannot_be_priced_is_refused()
    {
        OcpiImport import = Import(Tariff.Replace("ENERGY", "MOOD", StringComparison.Ordinal));
        (_, JsonArray tariffs) = import.Finish();
        Assert.Empty(tariffs);
        Assert.Equal(1, import.Report.Refused);
    }

    [Theory]
    [InlineData("")]
    [InlineData("hello")]
    [InlineData("7")]
    [InlineData("{\"data\":7}")]
    [InlineData("{\"error\":\"no\"}")]
    [InlineData("[1,")]
    public void What_is_no_feed_is_refused_whole(string text) => Assert.Throws<UserException>(
        () => OcpiFeed.Parse(Encoding.UTF8.GetBytes(text), "feed"));

    [Theory]
    [InlineData("IEC_62196_T2", "AC_3_PHASE", "\"voltage\":11,\"amperage\":0", "11000 230 16")]
    [InlineData("IEC_62196_T2", "AC_1_PHASE", "\"max_voltage\":\"7,4\"", "7400 230 33")]
    [InlineData("IEC_62196_T2", "", "\"max_voltage\":22000", "22000 230 32")]
    [InlineData("CHADEMO", "DC", "\"max_voltage\":50,\"max_electric_power\":0", "50000 400 125")]
    [InlineData("IEC_62196_T2_COMBO", "", "\"max_voltage\":150", "150000 400 375")]
    [InlineData("IEC_62196_T2", "AC_3_PHASE", "\"voltage\":22,\"amperage\":16", "11040 230 16")]
    [InlineData("IEC_62196_T2", "AC_3_PHASE", "\"max_voltage\":230", null)]
    [InlineData("IEC_62196_T2", "AC_3_PHASE", "\"max_voltage\":60", null)]
    [InlineData("CHADEMO", "DC", "\"max_voltage\":500", null)]
    [InlineData("CHADEMO", "DC", "\"max_voltage\":0.4", null)]
    public void An_impossible_voltage_is_the_power_if_nothing_else_gives_one(
        string standard, string type, string fields, string? wattsVoltsAmperes)
    {
        JsonNode location = JsonNode.Parse(Sound)!;
        location["evses"]![0]!["connectors"]![0] =
            JsonNode.Parse($$"""{"standard":"{{standard}}","power_type":"{{type}}",{{fields}}}""");
        JsonNode? result = Import(location.ToJsonString()).Finish().Locations
            .SingleOrDefault()?["evses"]![0]!["connectors"]![0];
        Assert.Equal(wattsVoltsAmperes, result is null
            ? null
            : $"{result["max_electric_power"]} {result["max_voltage"]} {result["max_amperage"]}");
    }

    [Theory]
    [InlineData("\"status_code\":\" 1000 \"", 0)]
    [InlineData("\"status_code\":1000.0", 0)]
    [InlineData("\"status_code\":\"SUCCESS\"", 1)]
    [InlineData("\"status_code\":\"Ok\"", 1)]
    [InlineData("\"status_code\":\"1000 - Generic success\"", 1)]
    [InlineData("\"status_code\":true", 1)]
    [InlineData("\"statusCode\":200", 1)]
    public void A_status_that_clearly_means_success_is_accepted(string status, int warnings)
    {
        OcpiImport import = Import($$"""{{{status}},"data":[{{Sound}}]}""");
        Assert.Single(import.Finish().Locations);
        Assert.Equal(warnings, import.Report.Warnings.Count);
    }

    [Theory]
    [InlineData("\"status_code\":\"Unsuccessful\"")]
    [InlineData("\"status_code\":\"not ok\"")]
    [InlineData("\"status_code\":false")]
    [InlineData("\"status_code\":2000,\"status_message\":\"Success\"")]
    [InlineData("\"statusCode\":3000")]
    public void Any_other_status_rejects_the_feed(string status) => Assert.Contains(
        "reports OCPI status",
        Assert.Throws<UserException>(() => Import($$"""{{{status}},"data":[{{Sound}}]}""")).Message,
        StringComparison.Ordinal);

    private static OcpiImport Import(string json)
    {
        OcpiImport import = new(null);
        import.Add(OcpiFeed.Parse(Encoding.UTF8.GetBytes(json), "feed"));
        return import;
    }
}
