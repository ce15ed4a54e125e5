using Tomada.Api.Public;
using Tomada.Routing;

namespace Tomada.Node.PublicApi.Map;

/// <summary>A square of the Web Mercator grid.</summary>
internal readonly record struct Tile(int Zoom, int X, int Y)
{
    private const double EquatorM = 40_075_017;
    private const int Pixels = 512;

    /// <summary>The width of one pixel on the ground.</summary>
    public double PixelM =>
        EquatorM / Pixels / (1 << Zoom) * Math.Cos(Latitude(Y + 0.5) * Math.PI / 180e6);

    public MapBox Area() =>
        new((int)Latitude(Y + 1), (int)Longitude(X), (int)Latitude(Y), (int)Longitude(X + 1));

    private double Longitude(double x) => ((x / (1 << Zoom)) - 0.5) * 360e6;

    private double Latitude(double y) =>
        Math.Atan(Math.Sinh(Math.PI * (1 - (2 * y / (1 << Zoom))))) * 180e6 / Math.PI;
}

/// <summary>Cuts the roads into tiles and caches them. One caller at a time.</summary>
/// <param name="linesNear">See <see cref="RoadLines.Near"/>.</param>
internal sealed class RoadTiles(Func<RoadKind, MapBox, double, IEnumerable<RoadLine>> linesNear)
{
    /// <summary>The memory that a cached road or tile needs in addition to its texts.</summary>
    private const int OverheadBytes = 100;

    /// <summary>The most important first, each with the first zoom level that shows it.</summary>
    private static readonly (RoadKind Kind, string Name, int ZoomMin)[] s_layers =
    [
        (RoadKind.Highway, "highway", 3),
        (RoadKind.Primary, "primary", 6),
        (RoadKind.Ferry, "ferry", 7),
        (RoadKind.Secondary, "secondary", 8),
        (RoadKind.Street, "street", 11),
    ];

    private readonly Dictionary<Tile, List<MapRoadAnswer>> _cache = [];
    private long _cacheBytes;

    public IReadOnlyList<MapRoadAnswer> Of(Tile tile)
    {
        if (_cache.TryGetValue(tile, out List<MapRoadAnswer>? cached))
        {
            return cached;
        }

        if (_cacheBytes > MapLimits.CacheBytesMax)
        {
            _cache.Clear();
            _cacheBytes = 0;
        }

        List<MapRoadAnswer> roads = Cut(tile);
        _cacheBytes += OverheadBytes + roads.Sum(road =>
            OverheadBytes + (2 * (road.Path.Length + (road.Name?.Length ?? 0))));
        _cache.Add(tile, roads);
        return roads;
    }

    /// <summary>Returns the runs of consecutive segments that may touch the area.</summary>
    private static IEnumerable<List<GeoPoint>> Inside(RoadLine line, MapBox area)
    {
        List<GeoPoint> run = [];
        for (int i = 1; i <= line.Points.Length; i++)
        {
            if (i < line.Points.Length && Touches(area, line.Points[i - 1], line.Points[i]))
            {
                run.Add(line.Points[i - 1]);
            }
            else if (run.Count > 0)
            {
                run.Add(line.Points[i - 1]);
                yield return run;
                run = [];
            }
        }
    }

    private static bool Touches(MapBox area, GeoPoint one, GeoPoint other) =>
        area.Touches(MapBox.Of(one).With(MapBox.Of(other)));

    private List<MapRoadAnswer> Cut(Tile tile)
    {
        MapBox area = tile.Area();
        // Browsers enlarge the tiles of the last level, so these keep every point.
        double toleranceM = tile.Zoom == MapLimits.ZoomMax ? 0 : tile.PixelM / 2;
        IEnumerable<(string Kind, string? Name, List<GeoPoint> Points)> runs =
            from layer in s_layers
            where tile.Zoom >= layer.ZoomMin
            from line in linesNear(layer.Kind, area, toleranceM)
            from run in Inside(line, area)
            select (Kind: layer.Name, line.Name, Points: Polyline.Simplify(run, toleranceM));
        List<MapRoadAnswer> roads = [];
        int count = 0;
        foreach ((string kind, string? name, List<GeoPoint> points) in runs)
        {
            count += points.Count;
            if (count > MapLimits.PointsPerTileMax)
            {
                break;
            }

            roads.Add(new MapRoadAnswer(kind, name, Polyline.Encode(points)));
        }

        return roads;
    }
}
