using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Tomada.Common;

/// <summary>
/// Syncs files and folders to disk, and throws if that fails. .NET's own calls ignore a failed
/// <c>fsync</c>. After a failure, write the data again or stop: Linux discards the unwritten data,
/// so a second sync succeeds and proves nothing.
/// </summary>
public static class DiskSync
{
    /// <summary>One sync of a whole large file would hold up the ledger's syncs for seconds.
    /// </summary>
    public const long EveryBytes = 32L << 20;

    // Native code resolves each name once for all classes, so this one must not be "libc".
    private const string Process = "this-process";

    private const int ReadOnly = 0;

    // EINTR
    private const int Interrupted = 4;

    // EBADF, EINVAL and ENOTSUP: the file system cannot sync a folder.
    private static readonly int[] s_unsupported = [9, 22, OperatingSystem.IsLinux() ? 95 : 45];

    // A lookup in libc itself would bypass LD_PRELOAD, which tools use to watch or delay syncs.
    static DiskSync() => NativeLibrary.SetDllImportResolver(
        typeof(DiskSync).Assembly,
        (name, _, _) => name == Process ? NativeLibrary.GetMainProgramHandle() : 0);

    /// <summary>Writes a stream's buffer, and syncs its file.</summary>
    /// <exception cref="IOException">The disk is full or failing.</exception>
    public static void File(FileStream file)
    {
        file.Flush();
        File(file.SafeFileHandle, file.Name);
    }

    /// <summary>Syncs a file.</summary>
    /// <param name="file">The open file.</param>
    /// <param name="path">Its name in the error.</param>
    /// <param name="dataOnly">Lets Linux skip the modification time, which is faster.</param>
    /// <exception cref="IOException">The disk is full or failing.</exception>
    public static void File(SafeFileHandle file, string path, bool dataOnly = false)
    {
        if (!OperatingSystem.IsWindows()
            && Sync(file, dataOnly && OperatingSystem.IsLinux()) is not 0 and var error)
        {
            throw Failure(path, error);
        }

        if (!OperatingSystem.IsLinux())
        {
#pragma warning disable RS0030 // F_FULLFSYNC on macOS, and FlushFileBuffers on Windows.
            RandomAccess.FlushToDisk(file);
#pragma warning restore RS0030
        }
    }

    /// <summary>
    /// Syncs a file that a library has open, but is durable only on Linux. It releases the
    /// process's POSIX locks on the file, so use it only for one that no other process opens.
    /// </summary>
    /// <exception cref="IOException">The disk is full or failing.</exception>
    public static void File(string path) => ByName(path);

    /// <summary>
    /// Syncs a folder's list of files. Without it, a power cut can lose the name of a synced file,
    /// such as a new key that the ledger already expects.
    /// </summary>
    /// <exception cref="IOException">The disk is full or failing.</exception>
    public static void Folder(string folder) => ByName(folder);

    private static void ByName(string path)
    {
        if (OperatingSystem.IsWindows())
        {
            // Windows cannot sync a folder. The NTFS journal keeps the order of operations.
            return;
        }

        int descriptor = Open(path, ReadOnly);
        if (descriptor < 0)
        {
            throw Failure(path, Marshal.GetLastPInvokeError());
        }

        using SafeFileHandle opened = new(descriptor, ownsHandle: true);
        if (Sync(opened, dataOnly: false) is not 0 and var error && !s_unsupported.Contains(error))
        {
            throw Failure(path, error);
        }
    }

    /// <summary>Returns errno, or 0 after a success.</summary>
    private static int Sync(SafeFileHandle file, bool dataOnly)
    {
        while ((dataOnly ? SyncData(file) : SyncAll(file)) != 0)
        {
            if (Marshal.GetLastPInvokeError() is not Interrupted and var error)
            {
                return error;
            }
        }

        return 0;
    }

    /// <summary>As in .NET's own exceptions, the HResult is errno.</summary>
    private static IOException Failure(string path, int error) =>
        new($"Cannot sync {path} to disk: {Marshal.GetPInvokeErrorMessage(error)}.", error);

    [DllImport(Process, EntryPoint = "open", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Open([MarshalAs(UnmanagedType.LPUTF8Str)] string path, int flags);

    [DllImport(Process, EntryPoint = "fsync", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SyncAll(SafeFileHandle file);

    [DllImport(Process, EntryPoint = "fdatasync", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SyncData(SafeFileHandle file);
}
