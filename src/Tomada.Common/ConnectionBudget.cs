using System.Globalization;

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
    public const int ReservedFiles = 6_000;

    private const string LimitsFile = "/proc/self/limits";
    private const string OpenFilesRow = "Max open files";

    private int _used;

    /// <summary>The budget that all listeners of this process share. Only Linux has one.</summary>
    public static ConnectionBudget OfProcess { get; } = new(ReadLimit());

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

    private static int ReadLimit()
    {
        string? row = File.Exists(LimitsFile)
            ? File.ReadLines(LimitsFile)
                .FirstOrDefault(each => each.StartsWith(OpenFilesRow, StringComparison.Ordinal))
            : null;
        string? soft = row?[OpenFilesRow.Length..].TrimStart().Split(' ')[0];
        return int.TryParse(soft, CultureInfo.InvariantCulture, out int limit)
            ? limit
            : int.MaxValue;
    }
}
