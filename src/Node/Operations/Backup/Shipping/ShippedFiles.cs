using System.Buffers.Text;
using System.Security.Cryptography;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Backup.Shipping;

/// <summary>Ships the essential files of a data directory that differ from the reader's.</summary>
/// <param name="dataDirectory">The directory.</param>
/// <param name="wall">Paces the search.</param>
/// <param name="includes">Selects among those files by their paths. Default: all of them.</param>
internal sealed class ShippedFiles(
    string dataDirectory, TimeProvider wall, Func<string, bool>? includes = null) : IDisposable
{
    private const int HashBytes = 16;

    // The search can find a change this much later.
    private static readonly TimeSpan s_searchDelay = TimeSpan.FromMinutes(10);

    // The files that may differ, and whether each exists.
    private Dictionary<string, bool> _pending = [];

    // Their hashes in the last segment; null for a deleted file.
    private Dictionary<string, string?> _written = [];
    private Dictionary<string, string> _shipped = [];
    private FileSearch? _search;

    /// <summary>The hash of each file that the reader has, by its path.</summary>
    public IReadOnlyDictionary<string, string> Shipped => _shipped;

    /// <summary>Returns whether a path is a file that is shipped.</summary>
    public static bool IsShipped(string path) =>
        BackupClasses.Of(path) == BackupClass.Essential
        && !BackupClasses.IsDatabase(path)
        && !path.Split('/', '\\').Contains("..");

    /// <summary>Lists the shipped files of a directory by their relative paths.</summary>
    public static IEnumerable<(string Path, FileInfo File)> List(string directory)
    {
        List<string> paths = [];
        using FileSearch search = new(directory, TimeProvider.System, (path, _) => paths.Add(path));
        search.Run(isThorough: true);
        return paths.Select(path => (path, new FileInfo(Path.Combine(directory, path))));
    }

    public static string Hash(byte[] content) =>
        Base64Url.EncodeToString(SHA256.HashData(content).AsSpan(0, HashBytes));

    /// <summary>Reads a file; null if it has just been deleted.</summary>
    public static byte[]? TryRead(string path)
    {
        try
        {
            using FileStream file = new(
                path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
            if (file.Length > ShippingLimits.ValueBytesMax)
            {
                throw new IOException(
                    $"{file.Name} has {file.Length} bytes; the limit is "
                    + $"{ShippingLimits.ValueBytesMax}. Move it out of the data directory.");
            }

            using MemoryStream content = new();
            file.CopyTo(content);
            return content.ToArray();
        }
        catch (IOException gone) when (gone is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
    }

    /// <summary>Returns whether any file may differ from what was shipped.</summary>
    /// <inheritdoc cref="FileSearch.Run"/>
    public bool Scan(bool isThorough = false)
    {
        _search ??= new(dataDirectory, wall, (path, exists) =>
        {
            if (includes?.Invoke(path) != false)
            {
                _pending[path] = exists;
            }
        });
        _search.Run(isThorough);
        return _pending.Count > 0;
    }

    /// <summary>Makes the next <see cref="Scan"/> and <see cref="Write"/> compare every file.
    /// </summary>
    /// <param name="shipped">The hashes of the reader's files. Default: it has none.</param>
    public void Restart(Dictionary<string, string>? shipped = null)
    {
        Dispose();
        (_search, _shipped) = (null, new(shipped ?? []));
        _pending = _shipped.ToDictionary(each => each.Key, _ => false);
    }

    /// <inheritdoc cref="FileSearch.Dispose"/>
    public void Dispose() => _search?.Dispose();

    /// <summary>Returns whether a shipped file is missing, or was replaced by an older one. The
    /// reader's copy may then be the only good one.</summary>
    public bool AreBehind(DateTime shippedAt) => _shipped.Any(each =>
    {
        string path = Path.Combine(dataDirectory, each.Key);
        return TryRead(path) is not { } content
            || (Hash(content) != each.Value
                && shippedAt - File.GetLastWriteTimeUtc(path) > s_searchDelay);
    });

    /// <summary>Writes the changes that were found and are not acknowledged.</summary>
    public void Write(SegmentWriter segment)
    {
        _written = [];

        // Deletions go last, so that a renamed key always exists under one of its names.
        foreach ((string path, bool exists) in _pending.OrderByDescending(each => each.Value))
        {
            byte[]? content = exists ? TryRead(Path.Combine(dataDirectory, path)) : null;
            string? hash = _written[path] = content is null ? null : Hash(content);
            if (hash != _shipped.GetValueOrDefault(path))
            {
                segment.Write(content is null
                    ? new ShippedEvent.FileDeleted(path)
                    : new ShippedEvent.FileContent(path, content));
            }
        }
    }

    /// <summary>
    /// Records that the last <see cref="Write"/> has reached the target. No <see cref="Scan"/> may
    /// lie between the two.
    /// </summary>
    public void Acknowledge()
    {
        foreach ((string path, string? hash) in _written)
        {
            if (hash is null)
            {
                _shipped.Remove(path);
            }
            else
            {
                _shipped[path] = hash;
            }
        }

        // A file that vanished after the search could return with its old time.
        _pending = _pending.Where(each => each.Value && _written[each.Key] is null).ToDictionary();
        _written = [];
    }
}
