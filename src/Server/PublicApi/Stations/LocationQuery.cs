using System.Buffers.Text;
using System.Globalization;
using System.Text;
using Tomada.Ledger;
using Tomada.Node.Chain.Locations;
using Tomada.Node.PublicApi.Http;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Node.PublicApi.Stations;

/// <summary>The parameters with which a request selects locations. All are optional.</summary>
internal sealed record LocationQuery
{
    private const int NumbersLengthMax = 100;

    private const string BoxAllowed =
        "south,west,north,east in decimal degrees, such as -13.1,-38.6,-12.8,-38.2";

    private const string NearAllowed =
        "latitude,longitude in decimal degrees, such as -12.97,-38.5";

    public static ApiParameter[] Parameters { get; } =
    [
        new("bounds", typeof(string), $"Only locations in this rectangle: {BoxAllowed}."),
        new("near", typeof(string), $"Take the nearest locations first: {NearAllowed}."),
        new("text", typeof(string),
            "Only locations whose name, address, city and EVSE labels contain all of these words. "
                + "Case and accents are ignored."),
        new("code", typeof(string),
            "Only locations with an EVSE that has this label, name, id or eMI3 ID. Case and "
                + "punctuation are ignored."),
        new("id", typeof(string),
            "Only locations that have one of these comma-separated location ids or EVSE ids."),
        new("company", typeof(string), "Only locations of this CPO."),
        new("standard", typeof(string), "Only locations with this OCPI connector type."),
        new("minPowerW", typeof(int), "Only locations with a connector of at least this power.")
        {
            Min = 0,
        },
        new("limit", typeof(int), "The most locations on a page. Default: no limit.")
        {
            Min = 1,
            Max = PublicApiLimits.LocationPageMax,
        },
        ApiParameter.Before,
    ];

    public static ApiParameter ClustersParameter { get; } = new(
        "clusters", typeof(string),
        $"Also count the matches, and cluster those in this rectangle: {BoxAllowed}.");

    public GeoBox Bounds { get; init; } = GeoBox.World;

    public GeoPoint? Near { get; init; }

    public string[] Words { get; init; } = [];

    public string? Code { get; init; }

    /// <summary>Each is the id of a location, of an EVSE, or of both.</summary>
    public LocationId[]? Ids { get; init; }

    public CompanyId? Company { get; init; }

    public ConnectorStandard? Standard { get; init; }

    public long PowerMinW { get; init; }

    public int? Limit { get; init; }

    /// <summary>The rank of the previous page's last location.</summary>
    public (long Distance, LocationId Id)? After { get; init; }

    public GeoBox? Clusters { get; init; }

    public static LocationQuery Read(ApiQuery query) => new()
    {
        Bounds = ReadBox(query, "bounds") ?? GeoBox.World,
        Near = ReadDegreesE6(query, "near") switch
        {
            null => null,
            [>= -90e6 and <= 90e6 and var north, >= -180e6 and <= 180e6 and var east] =>
                new GeoPoint((int)north, (int)east),
            _ => throw query.Invalid("near", NearAllowed),
        },
        Words = SearchText.Fold(query.Text("text", PublicApiLimits.LocationTextMax) ?? "")
            .Split([' ', ','], StringSplitOptions.RemoveEmptyEntries),
        Code = query.Text("code", PublicApiLimits.LocationTextMax) is { } code
            ? IndexedLocation.CodeOf(code)
            : null,
        Ids = ReadList(query, "id", "company/name ids", LocationId.Parse),
        Company = query.Company(),
        Standard = query.Word("standard", ConnectorStandards.Names) is { } name
            ? ConnectorStandards.Find(name)
            : null,
        PowerMinW = query.Number("minPowerW", 0, int.MaxValue) ?? 0,
        Limit = (int?)query.Number("limit", 1, PublicApiLimits.LocationPageMax),
        After = query.Parse("before", ApiQuery.CursorAllowed, ParseCursor),
        Clusters = ReadBox(query, "clusters"),
    };

    public static string CursorOf((long Distance, LocationId Id) rank) => Base64Url.EncodeToString(
        Encoding.ASCII.GetBytes(
            string.Create(CultureInfo.InvariantCulture, $"{rank.Distance} {rank.Id}")));

    private static (long, LocationId)? ParseCursor(string text) =>
        Encoding.ASCII.GetString(Base64Url.DecodeFromChars(text)).Split(' ') is [var far, var id]
        && ApiQuery.TryReadNumber(far, out long distance)
            ? (distance, LocationId.Parse(id))
            : throw new FormatException();

    /// <summary>Reads a comma-separated parameter; null if the request omits it.</summary>
    public static T[]? ReadList<T>(
        ApiQuery query, string name, string what, Converter<string, T> parse) => query.Parse(
        name, $"1 to {PublicApiLimits.LocationIdsMax} comma-separated {what}",
        text => text.Split(',') is { Length: <= PublicApiLimits.LocationIdsMax } items
            ? Array.ConvertAll(items, parse)
            : throw new FormatException());

    private static GeoBox? ReadBox(ApiQuery query, string name)
    {
        return ReadDegreesE6(query, name) switch
        {
            null => null,
            [var south, var west, var north, var east] when south <= north && west <= east =>
                new GeoBox(Edge(south), Edge(west), Edge(north), Edge(east)),
            _ => throw query.Invalid(name, BoxAllowed),
        };

        // A map's view can reach beyond the world.
        static int Edge(double degreesE6) => (int)Math.Clamp(degreesE6, -200e6, 200e6);
    }

    private static double[]? ReadDegreesE6(ApiQuery query, string name) =>
        query.Text(name, NumbersLengthMax)?.Split(',').Select(each =>
            double.TryParse(each, NumberStyles.Float, CultureInfo.InvariantCulture, out double edge)
                ? Math.Round(edge * 1e6)
                : double.NaN).ToArray();
}
