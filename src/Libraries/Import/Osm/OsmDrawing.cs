using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using Tomada.Routing;

namespace Tomada.Import.Osm;

/// <summary>Collects what the web apps' map draws: the classes of roads, and towns.</summary>
internal static class OsmDrawing
{
    /// <summary>Returns the class for a value of OSM's <c>highway</c> tag.</summary>
    public static RoadKind KindOf(string highway) => highway switch
    {
        "motorway" or "trunk" => RoadKind.Highway,
        "primary" => RoadKind.Primary,
        "secondary" or "tertiary" or "motorway_link" or "trunk_link" or "primary_link" =>
            RoadKind.Secondary,
        _ => RoadKind.Street,
    };

    /// <summary>Returns the town that a node stands for, or null.</summary>
    public static Town? TownOf(GeoPoint at, OsmTags tags)
    {
        if (!tags.TryGetValue("place", out string? place)
            || TypicalPopulation(place) is not { } typical)
        {
            return null;
        }

        if (!tags.TryGetValue("name", out string? name) || !IsName(name))
        {
            return null;
        }

        return tags.TryGetValue("population", out string? text)
            && int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int stated)
            ? new Town(name.Trim(), at, stated)
            : new Town(name.Trim(), at, typical);
    }

    /// <summary>Returns the towns that a graph keeps, the largest first.</summary>
    public static ImmutableArray<Town> Largest(IEnumerable<Town> towns) =>
    [
        .. towns.OrderByDescending(town => town.Population)
            .ThenBy(town => town.Name, StringComparer.Ordinal)
            .Take(RoutingLimits.TownsMax),
    ];

    private static bool IsName(string name) => !string.IsNullOrWhiteSpace(name)
        && !name.Any(char.IsControl)
        && Encoding.UTF8.GetByteCount(name) <= RoutingLimits.TownNameBytesMax;

    private static int? TypicalPopulation(string place) => place switch
    {
        "city" => 100_000,
        "town" => 10_000,
        "suburb" => 2_000,
        "village" => 1_000,
        _ => null,
    };
}
