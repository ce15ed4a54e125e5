namespace Tomada.Import.Osm;

/// <summary>The counts that determine how much memory an import needs.</summary>
/// <param name="Roads">Ways that are open to cars.</param>
/// <param name="Points">Their nodes, counted once for each use.</param>
/// <param name="Nodes">Their distinct nodes.</param>
/// <param name="Junctions">Nodes where they meet or end.</param>
internal readonly record struct MapSize(long Roads, long Points, long Nodes, long Junctions)
{
    private const long BaseBytes = 8 << 20;

    /// <summary>The garbage of a smaller map is not worth a collection.</summary>
    private const int CollectFromPoints = 500_000;

    /// <summary>The memory that it takes to keep the ways and to number their nodes.</summary>
    public long NumberingBytes => BaseBytes + (32 * Roads) + (24 * Points);

    /// <summary>Assumes the proportions of real maps, if the nodes cannot be counted.</summary>
    public static MapSize Guess(long roads, long points) =>
        new(roads, points, points - roads, roads * 4 / 3);

    /// <summary>Adds up the arrays of each step, and returns the largest sum.</summary>
    public long PeakBytes(bool hasHeights)
    {
        long bends = Math.Max(0, Nodes - Junctions);
        long sections = Points - Roads - bends;
        long read = (32 * Roads) + (13 * Points) + (8 * Nodes);
        long heights = hasHeights ? read + (20 * Nodes) + (16 * Points) : 0;
        long connecting = read + (4 * Nodes) + (8 * bends) + (64 * sections) + (72 * Junctions);
        long routes = (8 * bends) + (44 * sections) + (232 * Junctions);
        return Math.Max(
            NumberingBytes, BaseBytes + Math.Max(heights, Math.Max(connecting, routes)));
    }

    /// <inheritdoc cref="Collect(long)"/>
    public void Collect() => Collect(Points);

    /// <summary>
    /// Returns the arrays of a finished step to the system. The runtime would keep them while the
    /// next step allocates its own.
    /// </summary>
    public static void Collect(long points)
    {
        if (points >= CollectFromPoints)
        {
            GC.Collect(
                GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        }
    }
}
