using Tomada.Common;
using Tomada.Node.Common;

namespace Tomada.Node.Storage;

/// <summary>
/// Locks a data directory for one process. The system releases the lock when the process ends.
/// </summary>
public sealed class DataLock : IDisposable
{
    private const string FileName = "lock";
    private readonly FileStream _file;

    private DataLock(FileStream file) => _file = file;

    /// <summary>Locks the directory, creating it if needed.</summary>
    /// <exception cref="DataDirectoryException">Another process holds the lock, or the directory is
    /// not writable.</exception>
    public static DataLock Take(string dataDirectory)
    {
        string path = Path.Combine(dataDirectory, FileName);
        try
        {
            PrivateFiles.CreateDirectory(dataDirectory);
            return new DataLock(
                new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None));
        }
        catch (UnauthorizedAccessException refused)
        {
            throw new DataDirectoryException(
                $"Cannot write to {dataDirectory}: {refused.Message} Run the command as the user "
                + "that owns the directory.", refused);
        }
        catch (IOException taken)
        {
            throw new DataDirectoryException(
                $"{dataDirectory} is in use by another process. Stop the node that uses it, or "
                + $"choose another data directory. ({taken.Message})", taken);
        }
    }

    /// <summary>Returns whether a process holds the lock. It creates nothing.</summary>
    public static bool IsHeld(string dataDirectory) =>
        IsLocked(Path.Combine(dataDirectory, FileName));

    /// <summary>Returns whether a process has locked a file.</summary>
    internal static bool IsLocked(string path)
    {
        try
        {
            if (File.Exists(path))
            {
                File.Open(path, FileMode.Open, FileAccess.Read, FileShare.Read).Dispose();
            }

            return false;
        }
        catch (IOException)
        {
            return true;
        }
    }

    public void Dispose() => _file.Dispose();
}
