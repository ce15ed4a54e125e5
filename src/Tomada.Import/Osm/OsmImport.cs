using Tomada.Common;
using Tomada.Routing;

namespace Tomada.Import.Osm;

/// <summary>Converts an OpenStreetMap extract to a road graph.</summary>
public static class OsmImport
{
    /// <summary>Ends the progress message after the file has been read.</summary>
    public const string Building = "Building the graph.";

    /// <summary>The error for a map that does not fit in memory.</summary>
    public const string OutOfMemory = "the map does not fit in memory. Extract a smaller region.";

    /// <summary>Reads a map and writes its graph. Nothing is written if reading fails.</summary>
    /// <exception cref="UserException">The map cannot be read, or the write failed.</exception>
    public static ImportReport Run(
        FileInfo map, FileInfo target, bool isBrazil, DirectoryInfo? tiles,
        Action<string> progress)
    {
        if (tiles is { Exists: false })
        {
            throw new UserException(
                ExitCodes.Usage,
                $"--heights: {tiles} is not a directory. Pass a directory of SRTM .hgt files.");
        }

        if (!map.Exists)
        {
            throw UserException.Failed($"the file {map} does not exist. Check the path.");
        }

        ImportReport report = new("ways");
        try
        {
            using FileStream stream = map.OpenRead();
            RoadGraph graph = Read(map.Name, stream, isBrazil, report, progress, tiles);
            OutputFile.Write(target.FullName, RoadGraphFile.Write(graph).Span);
            return report;
        }
        catch (Exception unreadable) when (unreadable
            is OsmUnreadableException or IOException or UnauthorizedAccessException)
        {
            throw UserException.Failed(unreadable.Message);
        }
        catch (Exception full) when (full.GetBaseException() is OutOfMemoryException)
        {
            throw UserException.Failed(OutOfMemory);
        }
    }

    /// <param name="name">The file's name, whose extension selects the format.</param>
    /// <param name="file">The file's content.</param>
    /// <param name="isBrazil">Whether default speed limits are Brazil's or Europe's.</param>
    /// <param name="report">Receives the counts.</param>
    /// <param name="progress">Receives progress messages.</param>
    /// <param name="tiles">A directory of elevation tiles, or null.</param>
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
        progress?.Invoke($"Read {Display.Count(data.NodeCount, "node")} and "
            + $"{Display.Count(data.Roads.Count, "road")}. {Building}");
        return RoadNetwork.Build(data, report, tiles);
    }
}
