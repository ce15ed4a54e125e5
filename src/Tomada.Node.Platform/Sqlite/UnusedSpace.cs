using System.Buffers.Binary;
using Microsoft.Data.Sqlite;

namespace Tomada.Node.Sqlite;

/// <summary>
/// Keeps deleted rows out of a file's unused space. SQLite's <c>secure_delete</c> overwrites a row
/// only where it is now. Earlier copies stay in the gap of each page that it was moved out of.
/// </summary>
internal static class UnusedSpace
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
    public static void ClearOnce(SqliteConnection db, string path, bool isNew)
    {
        if (IsClear(db) || (!isNew && !HasRoom(path)))
        {
            return;
        }

        try
        {
            if (!isNew)
            {
                db.RunScript("VACUUM");
                db.Number("PRAGMA wal_checkpoint(TRUNCATE)");
            }

            db.RunScript($"CREATE VIEW IF NOT EXISTS {Mark} AS SELECT 1");
        }
        catch (SqliteException)
        {
            // The node works without it. An erasure reports the file, and a check finds damage.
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
}
