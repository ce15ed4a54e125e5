using System.Text;
using System.Text.Json.Nodes;
using Tomada.Common;
using Tomada.Import.Ocm;
using Tomada.Import.Ocpi;
using Tomada.Primitives;

namespace Tomada.Fuzz.Tests;

/// <summary>
/// Station feeds, which strangers write: each is refused whole, or every record of it is counted
/// and what comes out goes in again unchanged.
/// </summary>
internal static class FeedTargets
{
    private const string Station = """
        {"country_code":"BR","party_id":"AAA","id":"one","publish":true,"name":"Posto",
         "country":"BRA","time_zone":"America/Bahia","last_updated":"2026-11-23T12:00:00Z",
         "coordinates":{"latitude":"-12.970000","longitude":"-38.500000"},
         "evses":[{"uid":"1","status":"AVAILABLE","connectors":[{"id":"1","power_type":"DC",
           "standard":"IEC_62196_T2_COMBO","max_voltage":500,"max_electric_power":60000}]}]}
        """;

    private const string Tariff = """
        {"country_code":"BR","party_id":"AAA","id":"day","currency":"BRL","elements":[{
         "price_components":[{"type":"ENERGY","price":2.0,"step_size":1}]}]}
        """;

    private const string Point = """
        {"ID":7,"OperatorID":59,"StatusTypeID":50,"DateCreated":{"$date":"2026-04-06T04:01:00Z"},
         "AddressInfo":{"Title":"Posto","Country":{"ISOCode":"BR"},"Latitude":-8.05,
           "Longitude":-34.9},
         "Connections":[{"ConnectionTypeID":33,"CurrentTypeID":30,"PowerKW":60,"Quantity":2}]}
        """;

    public static IEnumerable<Target> All { get; } =
    [
        Of("OcpiFeed", () => new OcpiImport(null), $"[{Station},{Tariff}]", Station),
        Of("OcmFeed", () => new OcpiImport(null, new OcmTranslation(null).Translate), Point),
    ];

    private static Target Of(string name, Func<OcpiImport> create, params string[] seeds) => new(
        "Feeds",
        name,
        bytes =>
        {
            OcpiImport import = create();
            try
            {
                import.Add(OcpiFeed.Parse(bytes, name));
            }
            catch (UserException)
            {
                return false;
            }

            (JsonArray locations, JsonArray tariffs) = import.Finish();
            if (import.Report.Read != import.Report.Written + import.Report.Refused)
            {
                throw new FindingException("a record is not counted");
            }

            OcpiImport again = new(CompanyId.Parse("br-aaa"));
            again.Add(new OcpiFeed([.. locations, .. tariffs], null));
            if (!JsonNode.DeepEquals(again.Finish().Locations, locations))
            {
                throw new FindingException("what came out is changed when it goes in again");
            }

            return locations.Count + tariffs.Count > 0;
        })
    {
        Seeds = [.. seeds.Select(Encoding.UTF8.GetBytes)],
    };
}
