using System.Runtime.InteropServices;
using System.Text;

namespace Tomada.Node.Backup.Shipping;

/// <summary>Compares the file systems of directories.</summary>
internal static class Disks
{
    private const int WorkingDirectory = -100;

    // The layout of struct statx, in 64-bit words, is the same on every architecture.
    private const int StatusWords = 32;
    private const int DeviceWord = 17;

    /// <summary>Mount points cannot decide, because each volume of a container has its own.
    /// </summary>
    public static bool AreSame(string one, string other)
    {
        try
        {
            return DeviceOf(one) is { } device && device == DeviceOf(other);
        }
        catch (TypeLoadException)
        {
            // Only Linux has statx.
            return new DriveInfo(one).TotalSize == new DriveInfo(other).TotalSize;
        }
    }

    private static ulong? DeviceOf(string path)
    {
        ulong[] status = new ulong[StatusWords];
        return ReadStatus(WorkingDirectory, Encoding.UTF8.GetBytes($"{path}\0"), 0, 0, status) == 0
            ? status[DeviceWord]
            : null;
    }

    [DllImport("libc", EntryPoint = "statx")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int ReadStatus(
        int folder, byte[] path, int flags, uint mask, [Out] ulong[] status);
}
