using System.Buffers.Binary;
using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Storage;

/// <summary>When a driver was last erased. Shipping then replaces its earlier copies.</summary>
internal static class ErasureMark
{
    private const string Key = "erased-at";

    public static int Write(SqliteConnection db, long unixMs)
    {
        byte[] bytes = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(bytes, unixMs);
        return MetaRows.Write(db, new MetaRecord(Key, bytes));
    }

    /// <summary>Returns null if there was no erasure. A damaged mark counts as an old one.
    /// </summary>
    public static DateTimeOffset? Read(SqliteConnection db) => db.Select<DateTimeOffset?>(
        "SELECT bytes, sha256 FROM meta WHERE key = ?1",
        row => DateTimeOffset.FromUnixTimeMilliseconds(
            RowHash.Matches("meta", Key, row.Blob(0), row.Blob(1))
                ? BinaryPrimitives.ReadInt64BigEndian(row.Blob(0))
                : 0),
        Key).SingleOrDefault();
}
