using System.Runtime.InteropServices;

namespace Tomada.Common;

/// <summary>
/// Keeps the connections of devices below the process's limit of open files. At that limit, .NET
/// can neither load code nor start a thread, and the process crashes. Thread-safe.
/// </summary>
/// <param name="openFilesMax">The limit of open files.</param>
public sealed class ConnectionBudget(int openFilesMax)
{
    /// <summary>
    /// Files kept for the databases, the peers and the HTTP listeners, which have their own limits.
    /// At most half of all files are kept.
    /// </summary>
    public const int ReservedFiles = 8_000;

    // RLIMIT_NOFILE
    private const int OpenFiles = 7;

    private int _used;

    /// <summary>The budget that all listeners of this process share. Only Linux has one.</summary>
    public static ConnectionBudget OfProcess { get; } = new(RaiseLimit());

    public int OpenFilesMax => openFilesMax;

    /// <summary>The files that connections may use.</summary>
    public int Max { get; } = openFilesMax - Math.Min(ReservedFiles, openFilesMax / 2);

    /// <summary>Whether nine tenths of the budget are in use.</summary>
    public bool IsLow => Volatile.Read(ref _used) >= Max - (Max / 10);

    /// <summary>Serves a connection, or returns false at once if there is no room for it.</summary>
    /// <param name="files">The files that the connection keeps open.</param>
    /// <param name="serve">Runs until the connection ends.</param>
    public async Task<bool> TryServeAsync(int files, Func<Task> serve)
    {
        try
        {
            if (Interlocked.Add(ref _used, files) > Max)
            {
                return false;
            }

            await serve().ConfigureAwait(false);
            return true;
        }
        finally
        {
            Interlocked.Add(ref _used, -files);
        }
    }

    /// <summary>
    /// Raises the process's soft limit of open files to the hard limit, and returns it. The JIT
    /// runtime does that by itself, but the native executable would often keep only 1,024.
    /// </summary>
    public static int RaiseLimit()
    {
        if (!OperatingSystem.IsLinux() || GetLimit(OpenFiles, out Limit limit) != 0)
        {
            return int.MaxValue;
        }

        bool isRaised = SetLimit(OpenFiles, limit with { Soft = limit.Hard }) == 0;
        return int.CreateSaturating(isRaised ? limit.Hard : limit.Soft);
    }

    [DllImport("libc", EntryPoint = "getrlimit")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int GetLimit(int resource, out Limit limit);

    [DllImport("libc", EntryPoint = "setrlimit")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SetLimit(int resource, in Limit limit);

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Limit(nuint Soft, nuint Hard);
}
