namespace Tomada.Import.Osm;

/// <summary>Limits of the road import from OpenStreetMap.</summary>
internal static class OsmLimits
{
    /// <summary>
    /// Maximum number of nodes on all roads for cars. Other nodes are not limited. A larger file is
    /// rejected.
    /// </summary>
    public const int NodesMax = 1_000_000_000;

    /// <summary>Maximum number of ways that are open to cars. A larger file is rejected.</summary>
    public const int WaysMax = 200_000_000;

    /// <summary>Maximum number of nodes in the graph. A larger map is rejected.</summary>
    public const int JunctionsMax = 250_000_000;

    /// <summary>Maximum number of edges in the graph, counting each direction.</summary>
    public const int EdgesMax = 700_000_000;

    /// <summary>A larger graph file is mapped into memory instead of being read.</summary>
    public const long UnmappedBytesMax = 16L << 20;

    /// <summary>Writing a large graph fails instead of leaving less on the disk.</summary>
    public const long FreeBytesMin = 1L << 30;

    /// <summary>
    /// Maximum number of turn restrictions. Further ones are counted but not applied.
    /// </summary>
    public const int RestrictionsMax = 5_000_000;

    /// <summary>Ways on each side of a turn restriction. One with more is ignored.</summary>
    public const int RestrictionWaysMax = 16;

    /// <summary>
    /// Maximum distance between two graph nodes. A longer road section gets extra nodes, so that
    /// locations along it can be attached.
    /// </summary>
    public const double NodeSpacingMaxM = 2_000;

    /// <summary>Largest distance between a road and its simplified shape on the map.</summary>
    public const double ShapeToleranceM = 2;
}
