using Tomada.Common;
using Tomada.Routing;

namespace Tomada.Import.Osm;

/// <summary>Opens graph files. A small one is read, and a large one is mapped into memory.
/// </summary>
public static class MappedRoads
{
    /// <summary>The folder of a data directory that holds the copy of a large graph.</summary>
    public const string CacheName = "roads.cache";

    private const int BufferBytes = 1 << 20;

    /// <param name="path">The graph file.</param>
    /// <param name="dataDirectory">A server passes this, and then maps a copy that it keeps there.
    /// Overwriting a mapped file would kill the process, and Windows cannot replace one.</param>
    /// <exception cref="UserException">The file is damaged or cannot be read, or, with
    /// <see cref="ExitCodes.Disk"/>, the copy cannot be written.</exception>
    public static RoadGraph Open(string path, string? dataDirectory = null) =>
        Open(path, dataDirectory, OsmLimits.UnmappedBytesMax);

    /// <summary>Deletes the copies of graphs that are no longer used.</summary>
    public static void DeleteCopies(string dataDirectory, string? except = null)
    {
        string folder = Path.Combine(dataDirectory, CacheName);
        foreach (string copy in Directory.Exists(folder) ? Directory.GetFiles(folder) : [])
        {
            try
            {
                if (Path.GetFileName(copy) != Path.GetFileName(except))
                {
                    File.Delete(copy);
                }
            }
            catch (Exception failure) when (Files.IsFailure(failure))
            {
                // Windows keeps a mapped file. The next start or import deletes it.
            }
        }
    }

    internal static RoadGraph Open(string path, string? dataDirectory, long unmappedBytesMax)
    {
        MappedFile.CollectLater();
        try
        {
            using FileStream file = File.OpenRead(path);
            bool isLarge = file.CanSeek && file.Length > unmappedBytesMax;
            if (dataDirectory is null)
            {
                return isLarge ? Map(file) : Read(file);
            }

            string? copy = isLarge ? CopyPath(file, dataDirectory) : null;
            DeleteCopies(dataDirectory, except: copy);
            return copy is null ? Read(file) : MapCopy(file, copy);
        }
        catch (InvalidDataException damaged)
        {
            throw UserException.Configuration(
                $"{path}: {damaged.Message}; create it with 'tomada import osm'");
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw UserException.Configuration($"{path}: {failure.Message}");
        }
    }

    /// <summary>The name identifies the original, so that a restart copies nothing.</summary>
    private static string CopyPath(FileStream file, string dataDirectory) => Path.Combine(
        dataDirectory, CacheName,
        $"{file.Length}-{File.GetLastWriteTimeUtc(file.SafeFileHandle).Ticks}");

    private static RoadGraph MapCopy(FileStream original, string copy)
    {
        try
        {
            using FileStream kept = File.OpenRead(copy);
            if (kept.Length == original.Length)
            {
                return Map(kept);
            }
        }
        catch (Exception unusable) when (unusable is IOException or InvalidDataException)
        {
            // A missing or damaged copy is written again.
        }

        OutputFile.WriteLarge(copy, OsmLimits.FreeBytesMin, write =>
        {
            byte[] buffer = new byte[BufferBytes];
            while (original.Read(buffer) is > 0 and int count)
            {
                write(buffer.AsSpan(0, count));
            }
        });
        using FileStream written = File.OpenRead(copy);
        return Map(written);
    }

    private static RoadGraph Map(FileStream file)
    {
        MappedFile bytes = new(file);
        _ = RoadGraphFile.TryRead(bytes, out RoadGraph? graph, out string? why);
        GC.KeepAlive(bytes);
        return graph ?? throw new InvalidDataException(why);
    }

    private static RoadGraph Read(FileStream file)
    {
        using MemoryStream bytes = new(file.CanSeek ? (int)file.Length : 0);
        file.CopyTo(bytes);
        return RoadGraphFile.TryRead(
            bytes.GetBuffer().AsSpan(0, (int)bytes.Length), out RoadGraph? graph, out string? why)
            ? graph
            : throw new InvalidDataException(why);
    }
}
