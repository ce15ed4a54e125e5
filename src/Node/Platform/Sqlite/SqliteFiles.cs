using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging.Abstractions;
using SQLitePCL;
using Tomada.Common;

namespace Tomada.Node.Sqlite;

/// <summary>Creates, opens, checks and deletes SQLite files.</summary>
internal static class SqliteFiles
{
    /// <summary>Creates a file if it is missing, checks it, and migrates it.</summary>
    /// <param name="dataDirectory">The file's folder.</param>
    /// <param name="spec">The file.</param>
    /// <param name="whyNotClear">Why its <see cref="UnusedSpace"/> could not be cleared.</param>
    /// <returns>A connection for writing.</returns>
    /// <exception cref="Common.DataDirectoryException">A newer version wrote the file.</exception>
    /// <exception cref="SqliteException">The file is damaged, or the disk is failing.</exception>
    public static SqliteConnection Open(
        string dataDirectory, DatabaseSpec spec, out string? whyNotClear)
    {
        string path = Path.Combine(dataDirectory, spec.FileName);
        SqliteConnection db = ConnectWriter(path, spec);
        try
        {
            if (spec.HoldsTemporaryFiles)
            {
                KeepTemporaryFilesIn(dataDirectory, db);
            }

            string? why = new FileInfo(path).Length <= spec.CheckedBytesMax ? WhyMalformed(db)
                : spec.UncheckedTables is { } skipped ? WhyMalformed(db, skipped)
                : null;
            if (why is not null)
            {
                throw Malformed(why);
            }

            bool isNew = db.Number("SELECT count(*) FROM sqlite_schema") == 0;
            Migrations.Run(db, spec);
            whyNotClear = spec.HoldsDrivers
                ? UnusedSpace.ClearOnce(db, path, isNew, spec.Log ?? NullLogger.Instance)
                : null;
            if (spec.UndoesInMemory)
            {
                db.RunScript("PRAGMA temp_store = MEMORY");
            }

            return db;
        }
        catch
        {
            db.Dispose();
            throw;
        }
    }

    /// <summary>They can hold card IDs and can be large. This setting is process-wide.</summary>
    public static void KeepTemporaryFilesIn(string folder, SqliteConnection db) => db.RunScript(
        $"PRAGMA temp_store_directory = '{Path.GetFullPath(folder).Replace("'", "''")}'");

    /// <summary>FULL syncs the log at each write, so a write survives a power cut.</summary>
    public static SqliteConnection ConnectWriter(string path, DatabaseSpec spec) => Connect(
        path,
        SqliteOpenMode.ReadWriteCreate,
        $"PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; {spec.WriterSettings}",
        spec.HasPageChecksums);

    /// <summary>Opens a connection, and runs its pragmas. A new file is private.</summary>
    /// <param name="path">The file.</param>
    /// <param name="mode">Whether to write it, and whether to create it.</param>
    /// <param name="settings">The pragmas.</param>
    /// <param name="addsChecksums">Whether a new file gets page checksums. Those of an existing
    /// file are always verified and kept up to date.</param>
    public static SqliteConnection Connect(
        string path, SqliteOpenMode mode, string settings = "", bool addsChecksums = false)
    {
        if (mode == SqliteOpenMode.ReadWriteCreate)
        {
            MakePrivate(path);
        }

        // No pool: a pooled connection would keep the file open after the database is closed.
        SqliteConnection connection = new(new SqliteConnectionStringBuilder
        {
            DataSource = path,
            Mode = mode,
            Pooling = false,
            Vfs = ChecksumVfs.Name,

            // Otherwise the change log would miss the rows that INSERT OR REPLACE deletes.
            RecursiveTriggers = mode != SqliteOpenMode.ReadOnly,
        }.ToString());
        try
        {
            connection.Open();
            if (addsChecksums)
            {
                PageChecksums.Begin(connection);
            }

            if (settings.Length > 0)
            {
                connection.RunScript(settings);
            }

            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    /// <summary>Deletes a file with its logs. It does not count as lost afterwards.</summary>
    public static void Delete(string path)
    {
        Revision.Forget(path);
        foreach (string part in (string[])["-wal", "-shm", "-journal", ""])
        {
            File.Delete(path + part);
        }
    }

    /// <summary>Checks a file's structure. Returns SQLite's error, or null if it is intact.
    /// </summary>
    public static string? WhyMalformed(SqliteConnection db) =>
        db.Select("PRAGMA quick_check(1)", row => row.GetString(0))[0] is not "ok" and var found
            ? found.ReplaceLineEndings(" ")
            : null;

    /// <summary>Checks a whole file, and calls back often, so that the caller can pause.</summary>
    /// <exception cref="SqliteException">The file is malformed.</exception>
    public static void Check(SqliteConnection db, Action step, CancellationToken stop)
    {
        const int instructionsPerStep = 100;
        raw.sqlite3_progress_handler(db.Handle, instructionsPerStep, Progress, null);
        try
        {
            if (WhyMalformed(db) is { } why)
            {
                throw Malformed(why);
            }
        }
        catch (SqliteException) when (stop.IsCancellationRequested)
        {
            throw new OperationCanceledException(stop);
        }
        finally
        {
            raw.sqlite3_progress_handler(db.Handle, 0, null, null);
        }

        // An exception must not pass through SQLite.
        int Progress(object _)
        {
            step();
            return stop.IsCancellationRequested ? 1 : 0;
        }
    }

    /// <summary>Checks all tables but some. The check of the schema includes the free pages.
    /// </summary>
    public static string? WhyMalformed(SqliteConnection db, IReadOnlyList<string> skipped) => db
        .Select("SELECT name FROM sqlite_schema WHERE type = 'table'", row => row.GetString(0))
        .Except(skipped)
        .Prepend("sqlite_schema")
        .Select(table => db.Select(
            "SELECT * FROM pragma_quick_check(?1) LIMIT 1", row => row.GetString(0), table)[0])
        .FirstOrDefault(found => found != "ok")?.ReplaceLineEndings(" ");

    public static SqliteException Malformed(string why) => new(why, raw.SQLITE_CORRUPT);

    /// <summary>Returns whether the error comes from a malformed file.</summary>
    public static bool IsMalformed(SqliteException failure) =>
        failure.SqliteErrorCode is raw.SQLITE_CORRUPT or raw.SQLITE_NOTADB;

    /// <summary>
    /// Returns whether SQLite rejected the statement itself: a constraint, a type or invalid SQL.
    /// Any other error comes from the disk or the file.
    /// </summary>
    public static bool IsDefect(SqliteException failure) => failure.SqliteErrorCode
        is raw.SQLITE_ERROR or raw.SQLITE_CONSTRAINT or raw.SQLITE_MISMATCH or raw.SQLITE_MISUSE
        or raw.SQLITE_RANGE;

    /// <summary>SQLite gives new log files the mode of the database.</summary>
    private static void MakePrivate(string path)
    {
        if (!File.Exists(path))
        {
            // A log that belongs to an earlier file must not be applied to this one.
            File.Delete(path + "-wal");
            File.Delete(path + "-shm");
            PrivateFiles.Create(path).Dispose();
        }

        foreach (string part in (string[])["", "-wal", "-shm"])
        {
            PrivateFiles.Restrict(path + part);
        }
    }
}
