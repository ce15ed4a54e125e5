using Tomada.Common;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Backup;

/// <summary>Copies the files of a running node, except its databases.</summary>
/// <param name="dataDirectory">The node's directory.</param>
/// <param name="target">The folder that receives the copies.</param>
/// <param name="needsDerived">Returns whether a derived file is needed.</param>
/// <param name="copied">Runs after each file.</param>
internal sealed class FileSnapshot(
    string dataDirectory, string target, Func<string, bool> needsDerived, Action copied)
{
    private const string Chargers = "ocpp/chargers";

    private readonly SortedSet<string> _warnings = new(StringComparer.Ordinal);

    /// <summary>Describes the files that were skipped.</summary>
    public IReadOnlyCollection<string> Warnings => _warnings;

    /// <summary>Lists the names at the top of the data directory.</summary>
    public IEnumerable<string> Names => Children("");

    public bool Includes(string path) => BackupClasses.Of(path) switch
    {
        BackupClass.Excluded => false,
        BackupClass.Derived => needsDerived(path),
        _ => true,
    };

    /// <summary>
    /// Copies a file or folder. It starts again if a file changes meanwhile, because the files of
    /// one folder belong together, such as a key and its certificate.
    /// </summary>
    public void Copy(string path)
    {
        // Each charging station is copied alone, because all of them are rarely idle at once.
        if (path is "ocpp" or Chargers && Directory.Exists(Source(path)))
        {
            Children(path).ForEach(Copy);
            return;
        }

        for (int attempt = 1; ; attempt++)
        {
            List<(string Path, long Length, DateTime Written)> files = [.. List(path)];
            files.ForEach(file => CopyFile(file.Path, file.Length));
            if (attempt == BackupLimits.FolderAttemptsMax || List(path).SequenceEqual(files))
            {
                return;
            }

            foreach (string stale in files
                .Select(file => Path.Combine(target, file.Path)).Where(File.Exists))
            {
                File.Delete(stale);
            }
        }
    }

    private string Source(string path) => Path.Combine(dataDirectory, path);

    private List<string> Children(string folder)
    {
        try
        {
            return
            [
                .. Directory.GetFileSystemEntries(Source(folder))
                    .Select(Path.GetFileName)
                    .Select(name => folder == "" ? name! : $"{folder}/{name}")
                    .Order(StringComparer.Ordinal),
            ];
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            Skip(folder + "/", failure);
            return [];
        }
    }

    private IEnumerable<(string Path, long Length, DateTime Written)> List(string path)
    {
        if (Directory.Exists(Source(path)))
        {
            if (path.Count('/') < BackupLimits.FolderDepthMax)
            {
                // Of the states, only some files are excluded.
                return Includes(path + "/") || path == "states"
                    ? Children(path).SelectMany(List)
                    : [];
            }

            _warnings.Add($"{path} is not in the backup, because it is nested too deeply.");
            return [];
        }

        FileInfo file = new(Source(path));
        if (file.LinkTarget is not null)
        {
            file = (FileInfo)file.ResolveLinkTarget(returnFinalTarget: true)!;
        }

        if (!file.Exists || !Includes(path) || BackupClasses.IsDatabase(path))
        {
            return [];
        }

        if (BackupClasses.Of(path) is null && file.Length > BackupLimits.OtherFileBytesMax)
        {
            _warnings.Add(
                $"{path} is not in the backup, because Tomada did not write it and it is larger "
                + $"than {BackupLimits.OtherFileBytesMax / 1_024 / 1_024} MiB.");
            return [];
        }

        if (path == BackupClasses.Roads && file.Length > BackupLimits.RoadsBytesMax)
        {
            _warnings.Add(
                $"{path} is not in the backup, because it is larger than "
                + $"{BackupLimits.RoadsBytesMax / 1_024 / 1_024} MiB. Keep a copy of it, or import "
                + "the roads again after a restore.");
            return [];
        }

        return [(path, file.Length, file.LastWriteTimeUtc)];
    }

    private void CopyFile(string path, long length)
    {
        Stream source;
        try
        {
            // Sockets and pipes have no length, and opening one could block.
            source = length == 0
                ? Stream.Null
                : File.Open(
                    Source(path), FileMode.Open, FileAccess.Read,
                    FileShare.ReadWrite | FileShare.Delete);
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            Skip(path, failure);
            return;
        }

        using (source)
        {
            string to = Path.Combine(target, path);
            PrivateFiles.CreateDirectory(Path.GetDirectoryName(to)!);
            using FileStream copy = PrivateFiles.Create(to);
            source.CopyTo(copy);
        }

        copied();
    }

    /// <summary>Skips a file that was just deleted, or that Tomada did not write.</summary>
    private void Skip(string path, Exception failure)
    {
        if (failure is FileNotFoundException or DirectoryNotFoundException)
        {
            return;
        }

        if (path == "/" || BackupClasses.Of(path) is not null)
        {
            throw UserException.Configuration(
                $"Cannot back up {dataDirectory}: {failure.Message} Run the command as the node's "
                + "user.");
        }

        _warnings.Add($"{path} is not in the backup: {failure.Message}");
    }
}
