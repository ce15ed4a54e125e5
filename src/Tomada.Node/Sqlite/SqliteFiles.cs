using Microsoft.Data.Sqlite;
using Tomada.Common;

namespace Tomada.Node.Sqlite;

/// <summary>Opens and checks SQLite files.</summary>
internal static class SqliteFiles
{
    /// <summary>Whether the engine says that the file itself is malformed.</summary>
    public static bool IsMalformed(SqliteException refused) =>
        refused.SqliteErrorCode is SQLitePCL.raw.SQLITE_CORRUPT or SQLitePCL.raw.SQLITE_NOTADB;

    public static SqliteConnection Connect(string path, SqliteOpenMode mode)
    {
        if (mode == SqliteOpenMode.ReadWriteCreate)
        {
            MakePrivate(path);
        }

        // No pool: a pooled connection would keep the file open after the store is closed.
        SqliteConnection connection = new(new SqliteConnectionStringBuilder
        {
            DataSource = path,
            Mode = mode,
            Pooling = false,

            // Otherwise the change log would miss the rows that INSERT OR REPLACE deletes.
            RecursiveTriggers = mode != SqliteOpenMode.ReadOnly,
        }.ToString());
        connection.Open();
        return connection;
    }

    /// <summary>SQLite gives new log files the mode of the database.</summary>
    private static void MakePrivate(string path)
    {
        if (!File.Exists(path))
        {
            PrivateFiles.Create(path).Dispose();
        }

        foreach (string part in (string[])["", "-wal", "-shm"])
        {
            PrivateFiles.Restrict(path + part);
        }
    }
}
