using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Storage;

/// <summary>Named single values.</summary>
internal static class MetaRows
{
    private const string Table = "meta";

    /// <summary>Null when it was never set.</summary>
    public static byte[]? Read(Database file, string key) =>
        file.Read(connection => connection.Select(
            "SELECT bytes, sha256 FROM meta WHERE key = ?1",
            row => RowHash.Check(Table, key, row.Blob(0), row.Blob(1)), key)
            .SingleOrDefault());

    public static int Write(SqliteConnection connection, MetaRecord meta) => connection.Execute(
        "INSERT OR REPLACE INTO meta VALUES (?1, ?2, ?3)",
        meta.Key, meta.Bytes, RowHash.Of(Table, meta.Key, meta.Bytes));

    public static void Remove(SqliteConnection connection, string key) =>
        connection.Execute("DELETE FROM meta WHERE key = ?1", key);

    /// <summary>Removes what does not match its checksum.</summary>
    public static void RemoveDamaged(SqliteConnection connection)
    {
        foreach ((string key, bool isSound) in connection.Select(
            "SELECT key, bytes, sha256 FROM meta",
            row => (row.GetString(0), RowHash.Matches(
                Table, row.GetString(0), row.Blob(1), row.Blob(2)))))
        {
            if (!isSound)
            {
                Remove(connection, key);
            }
        }
    }
}
