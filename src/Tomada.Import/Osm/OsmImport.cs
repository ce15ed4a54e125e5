using Tomada.Routing;

namespace Tomada.Import.Osm;

/// <summary><c>tomada import osm</c>: a map file becomes a road graph.</summary>
public static class OsmImport
{
    /// <param name="name">What the file is called.</param>
    /// <param name="file">The file.</param>
    /// <param name="isBrazil">Whose speed limits hold where none is stated.</param>
    /// <param name="report">Where everything is counted.</param>
    /// <param name="progress">Is told from time to time how far it is.</param>
    /// <param name="tiles">A folder of elevation tiles, or null.</param>
    /// <exception cref="OsmUnreadableException">It cannot be read, or is too large.</exception>
    public static RoadGraph Read(
        string name,
        Stream file,
        bool isBrazil,
        ImportReport report,
        Action<string>? progress = null,
        DirectoryInfo? tiles = null)
    {
        OsmData data = new OsmReader(isBrazil, report) { Progress = progress }.Read(name, file);
        progress?.Invoke(FormattableString.Invariant(
            $"{data.NodeCount} nodes and {data.Roads.Count} roads read; building the graph"));
        return RoadNetwork.Build(data, report, tiles);
    }
}
