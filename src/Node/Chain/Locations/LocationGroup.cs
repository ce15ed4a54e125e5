namespace Tomada.Node.Chain.Locations;

/// <summary>A rectangle that includes its edges, in millionths of a degree.</summary>
internal readonly record struct GeoBox(int South, int West, int North, int East)
{
    public static GeoBox World { get; } = new(-90_000_000, -180_000_000, 90_000_000, 180_000_000);

    public int LongerSide => Math.Max(North - South, East - West);

    public bool Contains(GeoBox other) =>
        other.South >= South && other.North <= North && other.West >= West && other.East <= East;

    public bool Overlaps(GeoBox other) =>
        other.North >= South && other.South <= North && other.East >= West && other.West <= East;

    /// <summary>Returns the common part. If there is none, the result contains nothing.</summary>
    public GeoBox Intersect(GeoBox other) => new(
        Math.Max(South, other.South), Math.Max(West, other.West),
        Math.Min(North, other.North), Math.Min(East, other.East));

    public GeoBox Union(GeoBox other) => new(
        Math.Min(South, other.South), Math.Min(West, other.West),
        Math.Max(North, other.North), Math.Max(East, other.East));
}

/// <summary>The number of some locations, the sums of their coordinates, and their extent.
/// </summary>
internal readonly record struct LocationGroup(
    int Count, long LatitudeSum, long LongitudeSum, GeoBox Extent)
{
    public static LocationGroup Sum(IEnumerable<LocationGroup> groups) =>
        groups.Aggregate(default(LocationGroup), (sum, each) => sum.Plus(each));

    /// <summary>Returns the cell of the south-west corner, in a grid of 2^level units.</summary>
    public (int Row, int Column) CellAt(int level) =>
        ((Extent.South - GeoBox.World.South) >> level, (Extent.West - GeoBox.World.West) >> level);

    public LocationGroup Plus(LocationGroup other) => new(
        Count + other.Count, LatitudeSum + other.LatitudeSum, LongitudeSum + other.LongitudeSum,
        Count == 0 ? other.Extent : other.Count == 0 ? Extent : Extent.Union(other.Extent));
}
