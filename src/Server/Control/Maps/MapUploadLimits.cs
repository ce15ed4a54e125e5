namespace Tomada.Node.Control.Maps;

/// <summary>Limits of map files that staff upload. The node takes one upload at a time.</summary>
public static class MapUploadLimits
{
    /// <summary>The size of a PMTiles file. Use <c>map.file</c> for a larger one.</summary>
    public const long ArchiveBytesMax = 16L << 30;

    /// <summary>
    /// The size of an OpenStreetMap extract. Use <c>tomada import osm</c> for a larger one.
    /// </summary>
    public const long ExtractBytesMax = 16L << 30;

    /// <summary>An upload fails instead of leaving less than this on the data directory's disk.
    /// </summary>
    public const long FreeBytesMin = 1L << 30;

    /// <summary>The share of the free memory that an import may use. One that needs more fails.
    /// </summary>
    public const int MemoryPercentMax = 50;

    /// <summary>An upload that sends nothing for this long is discarded.</summary>
    public static readonly TimeSpan SilenceMax = TimeSpan.FromMinutes(2);

    /// <summary>An import that takes longer fails.</summary>
    public static readonly TimeSpan ImportTimeMax = TimeSpan.FromHours(6);
}
