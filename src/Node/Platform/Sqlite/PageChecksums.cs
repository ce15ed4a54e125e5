using System.Runtime.InteropServices;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Tomada.Node.Sqlite;

/// <summary>Gives a file the room in which <see cref="ChecksumVfs"/> keeps its checksums.</summary>
internal static class PageChecksums
{
    private const int ReserveBytes = 38;

    public static bool AreIn(SqliteConnection db)
    {
        // The connection knows the file's layout only once it has read from it.
        db.Number("PRAGMA schema_version");
        return Reserve(db, -1) == ChecksumVfs.ChecksumBytes;
    }

    /// <summary>Writes the first page of a file, if it is still empty.</summary>
    public static void Begin(SqliteConnection db)
    {
        if (db.Number("PRAGMA page_count") == 0)
        {
            Reserve(db, ChecksumVfs.ChecksumBytes);
            db.RunScript("PRAGMA user_version = 0");
        }
    }

    /// <summary>Rewrites a file without checksums, in one transaction.</summary>
    /// <exception cref="SqliteException">Another connection has the file open, or the disk cannot
    /// hold two more copies of it. The file is unchanged.</exception>
    public static void AddTo(string path, DatabaseSpec spec)
    {
        using SqliteConnection db = SqliteFiles.ConnectWriter(path, spec);
        if (!AreIn(db))
        {
            // Another connection would not notice the change, and would keep outdated checksums.
            db.DefaultTimeout = 1;
            db.RunScript("PRAGMA locking_mode = EXCLUSIVE");
            SqliteFiles.KeepTemporaryFilesIn(Path.GetDirectoryName(path)!, db);
            Reserve(db, ChecksumVfs.ChecksumBytes);
            db.RunScript("VACUUM");
        }
    }

    /// <summary>Returns the earlier number of bytes. A negative number changes nothing.</summary>
    private static int Reserve(SqliteConnection db, int bytes)
    {
        SqliteException.ThrowExceptionForRC(
            Control(db.Handle!, 0, ReserveBytes, ref bytes), db.Handle);
        return bytes;
    }

    [DllImport("e_sqlite3", EntryPoint = "sqlite3_file_control")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Control(sqlite3 db, nint schema, int operation, ref int value);
}
