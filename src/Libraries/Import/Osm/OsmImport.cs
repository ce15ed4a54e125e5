using System.Runtime.CompilerServices;
using Tomada.Common;
using Tomada.Routing;

namespace Tomada.Import.Osm;

/// <summary>Converts an OpenStreetMap extract to a road graph.</summary>
public static class OsmImport
{
    /// <summary>Begins the error for a map that does not fit in memory.</summary>
    public const string OutOfMemory = "the map does not fit in memory.";

    /// <summary>The machine's memory, or the runtime's share of a container's limit.</summary>
    private static long MemoryBytes => GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;

    /// <summary>Reads a map and writes its graph. Nothing is written if reading fails.</summary>
    /// <exception cref="UserException">The map cannot be read, or the write failed.</exception>
    public static ImportReport Run(
        FileInfo map, FileInfo target, bool? isBrazil, DirectoryInfo? tiles,
        Action<string> progress, bool keepsSeasonal = false)
    {
        if (tiles is { Exists: false })
        {
            throw UserException.Usage(
                $"--heights: {tiles} is not a directory. Pass a directory of SRTM .hgt files.");
        }

        if (!map.Exists)
        {
            throw UserException.Failed($"the file {map} does not exist. Check the path.");
        }

        ImportReport report = new("ways");
        try
        {
            using Stream stream = Open(map);
            RoadGraph graph =
                Read(map.Name, stream, isBrazil, report, progress, tiles, keepsSeasonal);
            OsmProgress steps = new(progress);
            MapSize.Collect(graph.EdgeCount);
            graph.Prepare(steps.Begin(OsmStep.Routes));
            MapSize.Collect(graph.EdgeCount);
            steps.Begin(OsmStep.Writing);
            OutputFile.WriteLarge(
                target.FullName, OsmLimits.FreeBytesMin,
                write => RoadGraphFile.Write(graph, write));
            return report;
        }
        catch (Exception unreadable) when (unreadable
            is OsmUnreadableException or IOException or UnauthorizedAccessException)
        {
            throw UserException.Failed(unreadable.Message);
        }
        catch (Exception full) when (full.GetBaseException() is OutOfMemoryException)
        {
            throw UserException.Failed(NeedsMemory($"more than {MemoryBytes >> 20:N0} MiB"));
        }
    }

    /// <param name="name">The file's name, whose extension selects the format.</param>
    /// <param name="file">The file's content, which is read twice.</param>
    /// <param name="isBrazil">Whether default speed limits are Brazil's or Europe's. If null, the
    /// map's location decides.</param>
    /// <param name="report">Receives the counts.</param>
    /// <param name="progress">Receives progress messages.</param>
    /// <param name="tiles">A directory of elevation tiles, or null.</param>
    /// <param name="keepsSeasonal">Whether to keep the roads that close for months.</param>
    /// <exception cref="OsmUnreadableException">It cannot be read, or is too large.</exception>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public static RoadGraph Read(
        string name,
        Stream file,
        bool? isBrazil,
        ImportReport report,
        Action<string>? progress = null,
        DirectoryInfo? tiles = null,
        bool keepsSeasonal = false)
    {
        RoadArrays map = ReadArrays(
            name, file, isBrazil, report, new OsmProgress(progress), tiles, keepsSeasonal);
        MapSize.Collect(map.Edges.Length);
        if (!RoadGraph.TryBuild(map, out RoadGraph? graph, out string? why))
        {
            throw new OsmUnreadableException($"{name}: {why}. Check the extract.");
        }

        if (!graph.StopPlaces.Any())
        {
            throw new OsmUnreadableException($"{name}: there is no node to stop at");
        }

        report.Result("nodes", graph.Places.Length);
        report.Result("edges, one for each direction", graph.EdgeCount);
        report.Result(
            "nodes left out because they do not lead to the rest and back",
            map.Junctions.Length - graph.Places.Length);
        return graph;
    }

    internal static string NeedsMemory(string amount) =>
        $"{OutOfMemory} The import needs {amount}. Run 'tomada import osm' on a machine with more "
        + "memory, and copy the graph to the node.";

    // Each stage is a method of its own, so that its data is garbage when it returns.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static RoadArrays ReadArrays(
        string name, Stream file, bool? isBrazil, ImportReport report, OsmProgress steps,
        DirectoryInfo? tiles, bool keepsSeasonal)
    {
        OsmData data = new OsmReader(isBrazil, report, MemoryBytes, keepsSeasonal)
            .Read(name, file, steps, hasHeights: tiles is not null);
        return RoadNetwork.Build(data, report, tiles, steps.Begin(OsmStep.Junctions));
    }

    private static Stream Open(FileInfo map)
    {
        try
        {
            return Files.OpenSeekable(map, long.MaxValue);
        }
        catch (UserException unreadable)
        {
            throw UserException.Failed(unreadable.Message);
        }
    }
}
