using System.IO.Compression;
using System.Text;
using System.Text.Json.Nodes;
using Tomada.Import.Ocm;
using Tomada.Import.Ocpi;
using Tomada.Import.Tests.Ocpi;
using Tomada.Primitives;

namespace Tomada.Import.Tests.Ocm;

/// <summary>Points of interest of OpenChargeMap: whole exports, and each rule by one that needs it.
/// </summary>
public class OcmTests
{
    internal const string Sound = """
        {"ID":7,"OperatorID":59,"OperatorInfo":{"Title":"Green"},"UsageTypeID":1,
         "StatusTypeID":50,"SubmissionStatus":{"IsLive":true},
         "DateLastStatusUpdate":{"$date":"2026-04-06T04:01:00Z"},
         "AddressInfo":{"Title":"Posto","AddressLine1":"BR-101","Town":"Recife",
           "Country":{"ISOCode":"BR"},"Latitude":-8.05,"Longitude":-34.9},
         "Connections":[{"ConnectionTypeID":33,"CurrentTypeID":30,"PowerKW":60.0,"Quantity":2},
           {"ConnectionTypeID":25,"LevelID":2,"PowerKW":22}]}
        """;

    [Theory]
    [InlineData("export.jsonl", 5, 3)]
    [InlineData("ocm_2020-11-20_open_licensed.jsonl.gz", 3_834, 2_401)]
    public void An_export_comes_out_clean_and_every_record_is_counted(
        string name, int records, int least)
    {
        (ImportReport report, JsonArray locations) = Import(Export(name));
        Assert.Equal(records, report.Read);
        Assert.Equal(report.Read, report.Written + report.Refused);
        Assert.Equal(report.Refused, report.Refusals.Sum(each => each.Count));
        Assert.True(report.Written >= least, $"{report.Written} locations");
        Assert.All(locations, each => OcpiFeedTests.AssertClean(each!.AsObject()));

        OcpiImport again = new(null);
        again.Add(OcpiFeed.Parse(Encoding.UTF8.GetBytes(locations.ToJsonString()), "again"));
        Assert.True(JsonNode.DeepEquals(locations, again.Finish().Locations));
        Assert.Empty(again.Report.Corrections);
    }

    [Fact]
    public void A_sound_point_is_said_in_the_words_of_OCPI()
    {
        JsonObject location = Assert.Single(Import(Sound).Locations)!.AsObject();
        Assert.Equal("BR 01N ocm-7", string.Join(
            ' ', location.Text("country_code"), location.Text("party_id"), location.Text("id")));
        Assert.Equal("America/Recife", location.Text("time_zone"));
        Assert.Equal("Green", location["operator"]!.AsObject().Text("name"));
        JsonObject[] evses = [.. location["evses"]!.AsArray().Select(each => each!.AsObject())];
        Assert.Equal(["ocm-7-1", "ocm-7-2", "ocm-7-3"], evses.Select(each => each.Text("uid")));
        Assert.Equal(
            ["60000 DC", "60000 DC", "22000 AC_3_PHASE"],
            evses.Select(each => each["connectors"]![0]!.AsObject())
                .Select(each => $"{each.Text("max_electric_power")} {each.Text("power_type")}"));
    }

    [Fact]
    public void A_company_that_owns_them_all_is_named_once()
    {
        (ImportReport _, JsonArray locations) = Import(Encoding.UTF8.GetBytes(Sound), "br-aaa");
        Assert.Equal("AAA", locations[0]!.AsObject().Text("party_id"));
    }

    [Theory]
    [InlineData("\"UsageTypeID\":1", "\"UsageTypeID\":2", "private access")]
    [InlineData("\"UsageTypeID\":1", "\"UsageTypeID\":6", "private access")]
    [InlineData("\"UsageTypeID\":1", "\"UsageType\":{\"ID\":3}", "private access")]
    [InlineData("\"Green\"", "\"Green\",\"IsPrivateIndividual\":true", "private person")]
    [InlineData("\"OperatorID\":59", "\"OperatorID\":44", "private person")]
    [InlineData("\"Country\":{\"ISOCode\":\"BR\"}", "\"CountryID\":999", "unknown country")]
    [InlineData("{\"IsLive\":true}", "{\"ID\":1001}", "not published")]
    [InlineData(
        "\"SubmissionStatus\":{\"IsLive\":true}", "\"SubmissionStatusTypeID\":1001",
        "not published")]
    [InlineData("\"IsLive\":true", "\"IsLive\":false", "not published")]
    [InlineData("\"ID\":7,", "", "no ID")]
    [InlineData("{\"ISOCode\":\"BR\"}", "null", "without compact=true")]
    [InlineData("-8.05", "null", "no coordinates")]
    [InlineData("\"StatusTypeID\":50", "\"StatusTypeID\":200", "no usable EVSE")]
    public void What_is_no_station_for_drivers_is_refused_with_its_reason(
        string sound, string dirty, string reason)
    {
        (ImportReport report, JsonArray locations) = Import($"[{Changed(sound, dirty)}]");
        Assert.Empty(locations);
        Assert.Contains(reason, Assert.Single(report.Refusals).Rule, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("\"PowerKW\":22", "\"PowerKW\":null", "minimum of its level", 3)]
    [InlineData("\"PowerKW\":22", "\"PowerKW\":0.2", "less than 1 kW", 2)]
    [InlineData("\"ConnectionTypeID\":25", "\"ConnectionTypeID\":0", "unknown standard", 2)]
    [InlineData("\"Quantity\":2", "\"Quantity\":1e9", "quantity limited", 201)]
    public void A_defect_is_corrected_or_left_out_and_counted(
        string sound, string dirty, string rule, int evses)
    {
        (ImportReport report, JsonArray locations) = Import(Changed(sound, dirty));
        Assert.Equal(evses, Assert.Single(locations)!["evses"]!.AsArray().Count);
        Assert.Contains(
            report.Corrections, each => each.Rule.Contains(rule, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(100, "INOPERATIVE", "INOPERATIVE")]
    [InlineData(150, "PLANNED", "PLANNED")]
    [InlineData(0, "AVAILABLE", "UNKNOWN")]
    public void A_station_that_does_not_work_has_no_plug_that_does(
        int station, string said, string unsaid)
    {
        (_, JsonArray locations) = Import(Changed(
            "\"StatusTypeID\":50", $"\"StatusTypeID\":{station}").Replace(
                "\"Quantity\":2", "\"StatusTypeID\":50", StringComparison.Ordinal));
        Assert.Equal(
            [said, unsaid],
            locations[0]!["evses"]!.AsArray().Select(each => each!.AsObject().Text("status")));
    }

    [Theory]
    [InlineData("\"CountryID\":1", "GBR")]
    [InlineData("\"CountryID\":36", "BRA")]
    [InlineData("\"countryId\":180", "PRT")]
    [InlineData("\"Country\":{\"ID\":87}", "DEU")]
    [InlineData("\"CountryID\":248", "ZWE")]
    public void A_compact_point_gets_its_country_from_the_id(string field, string country)
    {
        (_, JsonArray locations) = Import(Changed("\"Country\":{\"ISOCode\":\"BR\"}", field));
        Assert.Equal(country, Assert.Single(locations)!.AsObject().Text("country"));
    }

    [Fact]
    public void Names_in_camel_case_mean_the_same()
    {
        string camel = System.Text.RegularExpressions.Regex.Replace(
            Sound, "\"([A-Z]+)([A-Za-z0-9]*)\":",
            each => $"\"{each.Groups[1].Value.ToLowerInvariant()}{each.Groups[2].Value}\":");
        Assert.True(JsonNode.DeepEquals(Import(Sound).Locations, Import(camel).Locations));
    }

    /// <summary>An export, packed as OpenChargeMap gives it.</summary>
    private static byte[] Export(string name)
    {
        if (!SmallData.Has($"ocm/{name}"))
        {
            return File.ReadAllBytes(DataSets.Require("stations", name));
        }

        using MemoryStream packed = new();
        using (GZipStream gzip = new(packed, CompressionLevel.Fastest))
        {
            gzip.Write(SmallData.Read($"ocm/{name}"));
        }

        return packed.ToArray();
    }

    private static string Changed(string sound, string dirty)
    {
        string compact = JsonNode.Parse(Sound)!.ToJsonString();
        Assert.Contains(sound, compact, StringComparison.Ordinal);
        return compact.Replace(sound, dirty, StringComparison.Ordinal);
    }

    private static (ImportReport Report, JsonArray Locations) Import(string json) =>
        Import(Encoding.UTF8.GetBytes(json));

    private static (ImportReport Report, JsonArray Locations) Import(
        byte[] bytes, string? company = null)
    {
        CompanyId? party = company is null ? null : CompanyId.Parse(company);
        OcpiImport import = new(party, new OcmTranslation(party).Translate);
        import.Add(OcpiFeed.Parse(bytes, "feed"));
        (JsonArray locations, _) = import.Finish();
        return (import.Report, locations);
    }
}
