using Tomada.Routing;

namespace Tomada.Import.Osm;

/// <summary>The heights of a map's nodes, from a folder of elevation tiles.</summary>
internal static class NodeHeights
{
    /// <summary>
    /// Metres by the numbers of the nodes; NaN for all that were not asked for and where no tile
    /// knows one. One tile after the other is in memory, and only those that are needed.
    /// </summary>
    /// <exception cref="OsmUnreadableException">A tile is damaged.</exception>
    public static float[] Read(
        DirectoryInfo tiles, RoadNodes data, IEnumerable<int> nodes, ImportReport report)
    {
        float[] heights = new float[data.Count];
        Array.Fill(heights, float.NaN);
        foreach (IGrouping<(int South, int West), int> tile in nodes
            .GroupBy(node => TileOf(data.At(node))).OrderBy(tile => tile.Key))
        {
            string name = ElevationTile.NameOf(tile.Key.South, tile.Key.West);
            string path = Path.Combine(tiles.FullName, name);
            if (!File.Exists(path))
            {
                report.Correct("elevation tile missing", name);
                continue;
            }

            ElevationTile read = ElevationTile.Read(path, tile.Key.South, tile.Key.West);
            foreach (int node in tile)
            {
                heights[node] = read.HeightM(data.At(node));
                if (float.IsNaN(heights[node]))
                {
                    report.Correct(
                        "node without elevation: gap in its tile", "node", data.IdOf(node));
                }
            }
        }

        return heights;
    }

    private static (int South, int West) TileOf(GeoPoint at) => (
        (int)Math.Floor(at.LatitudeMicrodegrees / 1e6),
        (int)Math.Floor(at.LongitudeMicrodegrees / 1e6));
}
