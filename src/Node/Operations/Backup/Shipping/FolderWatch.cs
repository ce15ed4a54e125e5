using System.Collections.Concurrent;
using Tomada.Common;

namespace Tomada.Node.Backup.Shipping;

/// <summary>Collects the folders in which the operating system reports a new, renamed or deleted
/// entry, whichever process made it. Thread-safe.</summary>
internal sealed class FolderWatch : IDisposable
{
    private readonly ConcurrentDictionary<string, bool> _changed = [];
    private readonly FileSystemWatcher _watcher = new()
    {
        IncludeSubdirectories = true,
        NotifyFilter = NotifyFilters.FileName | NotifyFilters.DirectoryName,
    };

    private volatile bool _hasFailed;

    public FolderWatch(string root)
    {
        _watcher.Created += Note;
        _watcher.Deleted += Note;
        _watcher.Renamed += Note;
        _watcher.Error += (_, _) => _hasFailed = true;
        try
        {
            _watcher.Path = root;
            _watcher.EnableRaisingEvents = true;
        }
        catch (Exception failure) when (Files.IsFailure(failure) || failure is ArgumentException)
        {
            _hasFailed = true;
        }
    }

    /// <summary>Whether changes may be missing, for example at the system's limit of watches.
    /// </summary>
    public bool HasFailed => _hasFailed;

    /// <summary>Returns the full paths of the folders that changed since the last call.</summary>
    public List<string> Take() => [.. _changed.Keys.Where(each => _changed.TryRemove(each, out _))];

    public void Dispose() => _watcher.Dispose();

    private void Note(object sender, FileSystemEventArgs change)
    {
        _changed[Path.GetDirectoryName(change.FullPath)!] = true;
        if (change is RenamedEventArgs renamed)
        {
            _changed[Path.GetDirectoryName(renamed.OldFullPath)!] = true;
        }
    }
}
