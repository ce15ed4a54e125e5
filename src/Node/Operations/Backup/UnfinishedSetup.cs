using System.Text;
using Tomada.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Keys;

namespace Tomada.Node.Backup;

/// <summary>
/// Marks a new data directory until all of it is written. No node starts in a marked directory,
/// and the next set-up begins again. Disposing it before <see cref="Finish"/> undoes the set-up.
/// </summary>
public sealed class UnfinishedSetup : IDisposable
{
    /// <summary>It lists what the directory had before, and a running set-up locks it.</summary>
    internal const string FileName = "setup.unfinished";

    private readonly string _directory;
    private readonly FileStream _mark;
    private readonly string[] _before;
    private bool _isFinished;

    private UnfinishedSetup(string directory, FileStream mark) =>
        (_directory, _mark, _before) = (directory, mark, List(directory));

    /// <summary>An empty mark does not count, because its set-up wrote nothing or has ended.
    /// </summary>
    public static bool IsIn(string directory) =>
        new FileInfo(Path.Combine(directory, FileName)) is { Exists: true, Length: > 0 };

    /// <exception cref="UserException">The directory belongs to a node or a follower.</exception>
    public static UnfinishedSetup Begin(string directory)
    {
        RequireUnused(directory);
        PrivateFiles.CreateDirectory(directory);
        FileStream mark = new(
            Path.Combine(directory, FileName), FileMode.OpenOrCreate, FileAccess.ReadWrite,
            FileShare.None, bufferSize: 0);
        try
        {
            // Another set-up may have finished before this one got the lock.
            RequireUnused(directory);
            byte[] stored = new byte[mark.Length];
            mark.ReadExactly(stored);
            if (stored is not [])
            {
                // The operator may have added files since, so nothing is deleted.
                string[] kept = Encoding.UTF8.GetString(stored).Split('/');
                Restoration.MoveAside(directory, kept.Except(["keys"]));
                PrivateFiles.DeleteDirectory(Path.Combine(directory, Restoration.StagingName));
            }

            UnfinishedSetup setup = new(directory, mark);
            if (stored is [])
            {
                mark.Write(Encoding.UTF8.GetBytes(string.Join('/', setup._before)));
                DiskSync.File(mark);
                DiskSync.Folder(directory);
            }

            return setup;
        }
        catch
        {
            mark.Dispose();
            throw;
        }
    }

    /// <summary>Keeps what was written. The directory is complete once this is disposed.</summary>
    public void Finish() => _isFinished = true;

    public void Dispose()
    {
        using (_mark)
        {
            foreach (string name in _isFinished ? [] : List(_directory).Except(_before))
            {
                PrivateFiles.DeleteDirectory(Path.Combine(_directory, name));
                File.Delete(Path.Combine(_directory, name));
            }

            _mark.SetLength(0);
        }

        File.Delete(Path.Combine(_directory, FileName));
        DiskSync.Folder(_directory);
    }

    private static void RequireUnused(string directory)
    {
        if (FollowerMark.WhyNotForCompany(directory) is { } follower)
        {
            throw UserException.Configuration(follower);
        }

        if (!IsIn(directory) && (NodeKeys.Exist(directory)
            || File.Exists(Path.Combine(directory, NodeConfig.FileName))))
        {
            throw UserException.Configuration(
                $"{directory} is already a data directory, so nothing was changed. Choose another "
                + "--data, or edit its tomada.json.");
        }
    }

    private static string[] List(string directory) =>
        [.. new DirectoryInfo(directory).GetFileSystemInfos().Select(each => each.Name)];
}
