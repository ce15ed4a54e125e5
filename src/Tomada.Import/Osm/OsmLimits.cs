namespace Tomada.Import.Osm;

/// <summary>Limits of the road import from OpenStreetMap.</summary>
internal static class OsmLimits
{
    /// <summary>
    /// Maximum number of nodes in a file. Each takes 16 bytes of memory. A larger file is rejected.
    /// </summary>
    public const int NodesMax = 100_000_000;

    /// <summary>Maximum number of ways that are open to cars. A larger file is rejected.</summary>
    public const int WaysMax = 20_000_000;

    /// <summary>
    /// Maximum number of turn restrictions. Further ones are counted but not applied.
    /// </summary>
    public const int RestrictionsMax = 500_000;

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
