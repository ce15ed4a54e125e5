using System.Buffers.Binary;
using Microsoft.Data.Sqlite;

namespace Tomada.Node.Sqlite;

/// <summary>
/// Keeps deleted rows out of a file's unused space. SQLite's <c>secure_delete</c> overwrites a row
/// only where it is now. Earlier copies stay in the gap of each page that it was moved out of.
/// </summary>
internal static partial class UnusedSpace
{
    /// <summary>The view that a file has if its unused space has always been overwritten.</summary>
    public const string Mark = "unused_space_is_clear";

    public const int HeaderBytes = 100;

    private const int IndexInterior = 2;
    private const int TableInterior = 5;
    private const int IndexLeaf = 10;
    private const int TableLeaf = 13;

    public static bool IsClear(SqliteConnection db) =>
        db.Number("SELECT count(*) FROM sqlite_schema WHERE name = ?1", Mark) > 0;

    /// <summary>Removes the mark from a copy that was written without a write-ahead log, because
    /// its gaps were not cleared. <see cref="ClearOnce"/> then rewrites it.</summary>
    public static void Unmark(SqliteConnection db) => db.RunScript($"DROP VIEW IF EXISTS {Mark}");

    /// <summary>Rewrites a file without the mark once. Without room for two more copies, the file
    /// stays as it is until the next start.</summary>
    /// <param name="db">A connection for writing, outside a transaction.</param>
    /// <param name="path">Its file.</param>
    /// <param name="isNew">Whether the file had no tables when it was opened.</param>
    /// <param name="log">Receives the start of the rewrite and its failure.</param>
    /// <returns>Null on success, or else why the file is not clear and what to do.</returns>
    public static string? ClearOnce(SqliteConnection db, string path, bool isNew, ILogger log)
    {
        if (IsClear(db))
        {
            return null;
        }

        string file = Path.GetFileName(path);
        if (!isNew && !HasRoom(path))
        {
            return Fail("The disk has too little room. Free three times the file's size.", null);
        }

        try
        {
            if (!isNew)
            {
                LogRewriting(log, file);
                db.RunScript("VACUUM");
                db.Number("PRAGMA wal_checkpoint(TRUNCATE)");
            }

            db.RunScript($"CREATE VIEW IF NOT EXISTS {Mark} AS SELECT 1");
            return null;
        }
        catch (SqliteException failure)
        {
            // The node works without it.
            return Fail($"{failure.Message.TrimEnd('.')}. {Database.AdviceFor(failure)}", failure);
        }

        string Fail(string why, Exception? failure)
        {
            LogNotRewritten(log, failure, file, why);
            return why;
        }
    }

    /// <summary>Returns the bytes between a b-tree page's cell pointers and its cells.</summary>
    /// <remarks>The result is only valid if <see cref="IsTreePage"/> agrees.</remarks>
    public static Span<byte> GapOf(Span<byte> page)
    {
        int header = page[0] switch
        {
            IndexInterior or TableInterior => 12,
            IndexLeaf or TableLeaf => 8,
            _ => 0,
        };
        int start = header + (2 * BinaryPrimitives.ReadUInt16BigEndian(page[3..]));
        int end = BinaryPrimitives.ReadUInt16BigEndian(page[5..]);
        return header > 0 && start < end && end <= page.Length ? page[start..end] : [];
    }

    /// <summary>
    /// Returns whether a page's first byte proves that it belongs to a b-tree. Overflow pages start
    /// with a page number instead, which can look the same in a very large file.
    /// </summary>
    /// <param name="first">The page's first byte.</param>
    /// <param name="header">The file's header on disk. Its size can lag by one log.</param>
    public static bool IsTreePage(byte first, ReadOnlySpan<byte> header)
    {
        bool hasLog = header[18] == 2;
        bool hasPointerMaps = BinaryPrimitives.ReadUInt32BigEndian(header[52..]) != 0;
        long pages = BinaryPrimitives.ReadUInt32BigEndian(header[28..]);
        return hasLog && !hasPointerMaps && pages > 0 && pages < (long)(first - 1) << 24;
    }

    private static bool HasRoom(string path) =>
        new DriveInfo(Path.GetDirectoryName(Path.GetFullPath(path))!).AvailableFreeSpace
            > new FileInfo(path).Length * 5 / 2;

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Rewriting {File} once, to remove deleted data. The start waits for this, which "
            + "can take minutes for a large file.")]
    private static partial void LogRewriting(ILogger logger, string file);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Cannot rewrite {File} without its deleted data: {Why} The next start tries "
            + "again. Until then, erasing a driver fails.")]
    private static partial void LogNotRewritten(
        ILogger logger, Exception? failure, string file, string why);
}
