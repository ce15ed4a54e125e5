using Tomada.Node.Keys;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Backup.Shipping;

/// <summary>
/// Finds the shipped files that may have changed. Each search lists all folders except those of
/// charging stations, of which there can be thousands. Their files are replaced by renaming, which
/// changes the folder's time whichever process does it, so only that time is checked. If there are
/// many, the operating system reports which ones changed. A slow sweep finds the files that were
/// edited in place.
/// </summary>
/// <param name="directory">The data directory.</param>
/// <param name="wall">Paces the checks.</param>
/// <param name="report">Receives the path of each such file, and whether it exists.</param>
internal sealed class FileSearch(string directory, TimeProvider wall, Action<string, bool> report)
    : IDisposable
{
    public const string Chargers = "ocpp/chargers/";

    // Guards against a cycle of symbolic links.
    private const int DepthMax = 8;

    // A file can change again without a new time, so a recent one is reported once more.
    private static readonly TimeSpan s_timeResolution = TimeSpan.FromMilliseconds(50);

    // The same holds for a folder, and a new file may still be receiving its content.
    private static readonly TimeSpan s_settling = TimeSpan.FromSeconds(2);

    private readonly Folder _root = new("", Path.GetFullPath(directory));
    private readonly Queue<Folder> _toCheck = [];
    private readonly Queue<Folder> _toSweep = [];
    private readonly Dictionary<string, Folder> _ofChargers = [];
    private readonly HashSet<Folder> _unsettled = [];
    private long _searchedAt = wall.GetTimestamp();
    private FolderWatch? _watch;

    /// <summary>Becomes false if the operating system cannot report changes.</summary>
    public bool MayWatch { get; set; } = true;

    /// <summary>How often a folder's time has been checked.</summary>
    public long Checks { get; private set; }

    /// <summary>Reports the changes since the last search. The first reports every file.</summary>
    /// <param name="isThorough">Whether to look at every file, so that none is found late.</param>
    public void Run(bool isThorough)
    {
        TimeSpan passed = wall.GetElapsedTime(_searchedAt);
        _searchedAt = wall.GetTimestamp();
        if (!isThorough)
        {
            Rotate(_toCheck, CountDue(passed), Check);
            ListReported();
            Rotate(_toSweep, ShippingLimits.SweptFoldersMax, each => List(each, isThorough: false));
        }

        List(_root, isThorough);
    }

    /// <summary>Ends the watch. A later search starts another one.</summary>
    public void Dispose()
    {
        _watch?.Dispose();
        _watch = null;
    }

    private static void Rotate(Queue<Folder> folders, double count, Action<Folder> visit)
    {
        for (int left = (int)Math.Min(count, folders.Count); left > 0; left--)
        {
            // A folder that cannot be read stays first, so every search fails until it can.
            Folder next = folders.Peek();
            if (!next.IsGone)
            {
                visit(next);
                folders.Enqueue(next);
            }

            folders.Dequeue();
        }
    }

    private static FileSystemInfo Follow(FileSystemInfo entry) =>
        entry.Exists && entry.Attributes.HasFlag(FileAttributes.ReparsePoint)
            ? entry.ResolveLinkTarget(returnFinalTarget: true) ?? entry
            : entry;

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

    /// <summary>Starts or ends the watch, and returns how many folders must be checked.</summary>
    private double CountDue(TimeSpan passed)
    {
        MayWatch &= _watch is not { HasFailed: true };

        // A network share does not report what another machine writes.
        bool needsWatch = MayWatch && _toCheck.Count > ShippingLimits.FolderChecksMin
            && !GatewayDatabase.IsRemote(directory, GatewayDatabase.Name);
        if (!needsWatch)
        {
            Dispose();
        }

        if (_watch is not null)
        {
            return Math.Ceiling(_toCheck.Count * (passed / ShippingLimits.WatchedCheckPeriod));
        }

        if (needsWatch)
        {
            // It does not report the changes before its start.
            _watch = new FolderWatch(Path.GetFullPath(Chargers.TrimEnd('/'), _root.FullPath));
            return _toCheck.Count;
        }

        return Math.Max(
            passed.TotalSeconds * ShippingLimits.FolderChecksMax, ShippingLimits.FolderChecksMin);
    }

    private void ListReported()
    {
        if (_watch is null)
        {
            return;
        }

        _unsettled.UnionWith(_watch.Take().Select(_ofChargers.GetValueOrDefault).OfType<Folder>());
        foreach (Folder each in _unsettled.ToArray().Where(each => !each.IsGone))
        {
            List(each, isThorough: false);
        }
    }

    private void Check(Folder folder)
    {
        Checks++;
        if (folder.ChangedAt != Follow(new DirectoryInfo(folder.FullPath)).LastWriteTimeUtc)
        {
            List(folder, isThorough: false);
        }
    }

    private void List(Folder folder, bool isThorough)
    {
        DateTime now = DateTime.UtcNow;
        DirectoryInfo info = new(folder.FullPath);
        DateTime changedAt = Follow(info).LastWriteTimeUtc;
        folder.ChangedAt = null;
        HashSet<string> present = [];
        foreach (FileSystemInfo entry in EntriesOf(info))
        {
            string path = folder.Prefix + entry.Name;
            if (path == ReplacementKeys.WaitingPath)
            {
                // Until the switch, a thief with the old keys can read everything that is shipped.
                continue;
            }

            if (entry is DirectoryInfo)
            {
                present.Add(path + "/");
                VisitFolder(folder, path + "/", entry, isThorough);
            }
            else if (VisitFile(folder, path, entry, now))
            {
                present.Add(path);
            }
        }

        ForgetExcept(folder, present);
        folder.ChangedAt = (now - changedAt).Duration() < s_settling ? null : changedAt;
        _unsettled.Remove(folder);
        if (folder.ChangedAt is null && _ofChargers.ContainsKey(folder.FullPath))
        {
            _unsettled.Add(folder);
        }
    }

    private void VisitFolder(Folder parent, string prefix, FileSystemInfo entry, bool isThorough)
    {
        bool isOfChargers = prefix.StartsWith(Chargers, StringComparison.Ordinal);
        if (parent.Folders.TryGetValue(prefix, out Folder? folder))
        {
            if (isThorough || !isOfChargers || folder.ChangedAt is null)
            {
                List(folder, isThorough);
            }
            else if (prefix == Chargers)
            {
                // A new station's key must not arrive later than its entry in gateway.json.
                Check(folder);
            }
        }
        else if (prefix.Count('/') <= DepthMax && ShippedFiles.IsShipped(prefix + "file"))
        {
            folder = parent.Folders[prefix] = new(prefix, entry.FullName);
            if (isOfChargers)
            {
                _ofChargers[folder.FullPath] = folder;
                _toCheck.Enqueue(folder);
                _toSweep.Enqueue(folder);
            }

            List(folder, isThorough);
        }
    }

    /// <summary>Returns whether the entry is a shipped file that exists.</summary>
    private bool VisitFile(Folder folder, string path, FileSystemInfo entry, DateTime now)
    {
        if (!(folder.Files.TryGetValue(path, out Stamp before) || ShippedFiles.IsShipped(path))
            || Follow(entry) is not FileInfo { Exists: true } file)
        {
            return false;
        }

        DateTime at = file.LastWriteTimeUtc;
        Stamp stamp = new(file.Length, at, (now - at).Duration() < s_timeResolution);
        if (before.IsRecent || before != stamp)
        {
            folder.Files[path] = stamp;
            report(path, true);
        }

        return true;
    }

    private void ForgetExcept(Folder folder, HashSet<string> present)
    {
        foreach (string path in folder.Files.Keys.Where(each => !present.Contains(each)))
        {
            folder.Files.Remove(path);
            report(path, false);
        }

        foreach (Folder inner in folder.Folders.Values.Where(x => !present.Contains(x.Prefix)))
        {
            folder.Folders.Remove(inner.Prefix);
            _ofChargers.Remove(inner.FullPath);
            _unsettled.Remove(inner);
            inner.IsGone = true;
            ForgetExcept(inner, []);
        }
    }

    private readonly record struct Stamp(long Length, DateTime ChangedAt, bool IsRecent);

    private sealed class Folder(string prefix, string fullPath)
    {
        public string Prefix => prefix;

        public string FullPath => fullPath;

        public Dictionary<string, Stamp> Files { get; } = [];

        public Dictionary<string, Folder> Folders { get; } = [];

        /// <summary>Its time before the last listing; null if it must be listed again.</summary>
        public DateTime? ChangedAt { get; set; }

        public bool IsGone { get; set; }
    }
}
