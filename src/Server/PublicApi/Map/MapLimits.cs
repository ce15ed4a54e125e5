namespace Tomada.Node.PublicApi.Map;

/// <summary>Limits of the map that a node serves to the web apps.</summary>
public static class MapLimits
{
    /// <summary>Highest zoom level of a tile. A higher one gets status 400.</summary>
    public const int ZoomMax = 14;

    /// <summary>Road points in one tile. The smallest roads beyond it are left out.</summary>
    public const int PointsPerTileMax = 30_000;

    /// <summary>Towns in one tile. The smallest ones beyond it are left out.</summary>
    public const int TownsPerTileMax = 60;

    /// <summary>Approximate size of the tile cache. It is emptied when it is full.</summary>
    public const int CacheBytesMax = 32 << 20;

    /// <summary>How long a browser reuses a tile, in seconds.</summary>
    public const int TileAgeSeconds = 300;

    /// <summary>Maximum number of results of a search.</summary>
    public const int ResultsMax = 8;

    /// <summary>
    /// A location's city is taken for the known town of that name within this distance.
    /// </summary>
    public const int CityM = 75_000;

    /// <summary>
    /// Requests for tiles and searches that wait or run at once. Further ones get status 503.
    /// </summary>
    public const int RequestsMax = 256;
}
