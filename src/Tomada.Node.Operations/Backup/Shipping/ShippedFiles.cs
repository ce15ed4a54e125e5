using Tomada.Node.Keys;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Backup.Shipping;

/// <summary>Finds the essential files of a data directory that have changed.</summary>
/// <param name="dataDirectory">The directory.</param>
/// <param name="includes">Selects among those files by their paths. Default: all of them.</param>
internal sealed class ShippedFiles(string dataDirectory, Func<string, bool>? includes = null)
{
    // Guards against a cycle of symbolic links.
    private const int DepthMax = 8;

    // A file can change again without a new time, so a recent one is shipped once more.
    private static readonly TimeSpan s_timeResolution = TimeSpan.FromMilliseconds(50);

    private Dictionary<string, Stamp> _shipped = [];
    private Dictionary<string, Stamp> _found = [];

    /// <summary>Returns whether a path is a file that is shipped.</summary>
    public static bool IsShipped(string path) =>
        BackupClasses.Of(path) == BackupClass.Essential
        && !BackupClasses.IsDatabase(path)
        && !path.Split('/', '\\').Contains("..");

    /// <summary>Lists the shipped files of a directory by their relative paths.</summary>
    public static IEnumerable<(string Path, FileInfo File)> List(string directory) =>
        List(new DirectoryInfo(directory), "", DepthMax);

    /// <summary>Looks at all files, and returns whether any differs from what was shipped.
    /// </summary>
    public bool Scan()
    {
        DateTime now = DateTime.UtcNow;
        _found = List(dataDirectory).Where(x => includes?.Invoke(x.Path) != false).ToDictionary(
            each => each.Path,
            each => new Stamp(
                each.File.Length, each.File.LastWriteTimeUtc,
                (now - each.File.LastWriteTimeUtc).Duration() < s_timeResolution));
        return _found.Count != _shipped.Count || _found.Keys.Any(IsChanged);
    }

    /// <summary>Makes the next <see cref="Write"/> include every file.</summary>
    public void Restart() => _shipped = [];

    /// <summary>Writes the changes that the last <see cref="Scan"/> found.</summary>
    public void Write(SegmentWriter segment)
    {
        foreach (string path in _found.Keys.Where(IsChanged).ToArray())
        {
            try
            {
                segment.Write(Read(path));
            }
            catch (IOException gone)
                when (gone is FileNotFoundException or DirectoryNotFoundException)
            {
                _found.Remove(path);
            }
        }

        foreach (string path in _shipped.Keys.Except(_found.Keys))
        {
            segment.Write(new ShippedEvent.FileDeleted(path));
        }
    }

    /// <summary>Records that the last <see cref="Write"/> has reached the target.</summary>
    public void Acknowledge() => _shipped = _found;

    private static IEnumerable<(string, FileInfo)> List(
        DirectoryInfo folder, string prefix, int depth)
    {
        foreach (FileSystemInfo entry in EntriesOf(folder))
        {
            string path = prefix + entry.Name;
            if (path == ReplacementKeys.WaitingPath)
            {
                // Until the switch, a thief with the old keys can read everything that is shipped.
                continue;
            }

            if (entry is DirectoryInfo inner && depth > 0 && IsShipped(path + "/file"))
            {
                foreach ((string, FileInfo) each in List(inner, path + "/", depth - 1))
                {
                    yield return each;
                }
            }
            else if (entry is FileInfo && IsShipped(path) && Follow(entry) is { Exists: true } file)
            {
                yield return (path, file);
            }
        }
    }

    private static FileInfo? Follow(FileSystemInfo entry) =>
        (entry.LinkTarget is null ? entry : entry.ResolveLinkTarget(returnFinalTarget: true))
            as FileInfo;

    private static FileSystemInfo[] EntriesOf(DirectoryInfo folder)
    {
        try
        {
            return folder.GetFileSystemInfos();
        }
        catch (DirectoryNotFoundException)
        {
            // A charging station was just removed.
            return [];
        }
    }

    private bool IsChanged(string path) =>
        !_shipped.TryGetValue(path, out Stamp before) || before.IsRecent || before != _found[path];

    private ShippedEvent.FileContent Read(string path)
    {
        using FileStream file = new(
            Path.Combine(dataDirectory, path), FileMode.Open, FileAccess.Read,
            FileShare.ReadWrite | FileShare.Delete);
        if (file.Length > ShippingLimits.ValueBytesMax)
        {
            throw new IOException(
                $"{file.Name} has {file.Length} bytes; the limit is "
                + $"{ShippingLimits.ValueBytesMax}. Move it out of the data directory.");
        }

        using MemoryStream content = new();
        file.CopyTo(content);
        return new ShippedEvent.FileContent(path, content.ToArray());
    }

    private readonly record struct Stamp(long Length, DateTime ChangedAt, bool IsRecent);
}
