using System.Globalization;
using System.Text;
using Tomada.Routing;

namespace Tomada.Import.Osm;

/// <summary>Collects what the web apps' map draws: the shapes of roads, and towns.</summary>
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

    /// <summary>Returns the shapes of the sections that are in the graph, and the towns.</summary>
    public static RoadDrawing Of(
        OsmData data, IEnumerable<RoadSegment> segments, IEnumerable<Place> nodes)
    {
        HashSet<GeoPoint> kept = [.. nodes.Select(node => node.At)];
        IEnumerable<RoadShape> shapes = segments
            .Where(each => kept.Contains(data.At(each.From)) && kept.Contains(data.At(each.To)))
            .Select(each => ShapeOf(data, each))
            .OfType<RoadShape>();
        return new RoadDrawing(
            [.. shapes.DistinctBy(shape => shape.Key).OrderBy(shape => shape.Key)],
            [
                .. data.Towns.OrderByDescending(town => town.Population)
                    .ThenBy(town => town.Name, StringComparer.Ordinal)
                    .Take(RoutingLimits.TownsMax),
            ]);
    }

    /// <summary>Returns null for a straight section whose class follows from its speeds.</summary>
    private static RoadShape? ShapeOf(OsmData data, RoadSegment segment)
    {
        List<GeoPoint> points = Polyline.Simplify(
            [data.At(segment.From), .. segment.Bends.Select(data.At), data.At(segment.To)],
            OsmLimits.ShapeToleranceM);
        bool isImplied = points.Count == 2
            && IsImplied(segment.ForwardKmh) && IsImplied(segment.BackwardKmh);
        return isImplied ? null : new RoadShape(segment.WholeLengthM, segment.Kind, [.. points]);

        bool IsImplied(int kmh) =>
            kmh == 0 || RoadShape.KindOf(kmh, segment.Traits) == segment.Kind;
    }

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
