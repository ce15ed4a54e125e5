using System.Runtime.InteropServices;

namespace Tomada.Common;

/// <summary>
/// Writes small files so that a reader, or a power cut, sees the old content or the new.
/// </summary>
public static class AtomicFile
{
    /// <summary>
    /// Readable and writable by the owner alone; the same on every file that holds a secret.
    /// </summary>
    public const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    private const int ReadOnly = 0;

    // A file system that has no need to sync a folder says so (EINVAL).
    private const int NotNeeded = 22;

    /// <summary>Writes beside the file, syncs, renames over it, syncs the name.</summary>
    /// <exception cref="IOException">The disk is full or failing.</exception>
    public static void Replace(string path, ReadOnlySpan<byte> content, bool isPrivate = true)
    {
        string beside = path + ".new";
        File.Delete(beside);
        using (FileStream file = new(beside, Options(FileMode.CreateNew, isPrivate)))
        {
            file.Write(content);
            file.Flush(flushToDisk: true);
        }

        File.Move(beside, path, overwrite: true);
        SyncNames(Path.GetDirectoryName(Path.GetFullPath(path))!);
    }

    /// <summary>
    /// Syncs which files a folder has: a power cut may leave a synced file without its name, and a
    /// key that the ledger is asked for next would be lost.
    /// </summary>
    private static void SyncNames(string folder)
    {
        if (OperatingSystem.IsWindows())
        {
            // There a folder cannot be synced, and the journal keeps the order.
            return;
        }

        int opened = Open(folder, ReadOnly);
        bool isSynced = opened >= 0
            && (Sync(opened) == 0 || Marshal.GetLastPInvokeError() == NotNeeded);
        string why = Marshal.GetLastPInvokeErrorMessage();
        if (opened >= 0)
        {
            _ = Close(opened);
        }

        if (!isSynced)
        {
            throw new IOException($"Cannot sync the folder {folder} to disk: {why}");
        }
    }

    private static FileStreamOptions Options(FileMode mode, bool isPrivate)
    {
        FileStreamOptions options =
            new() { Mode = mode, Access = FileAccess.Write, Share = FileShare.None };
        if (isPrivate && !OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = OwnerOnly;
        }

        return options;
    }

    [DllImport("libc", EntryPoint = "open", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Open(
        [MarshalAs(UnmanagedType.LPUTF8Str)] string path, int flags);

    [DllImport("libc", EntryPoint = "fsync", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Sync(int file);

    [DllImport("libc", EntryPoint = "close", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Close(int file);
}
