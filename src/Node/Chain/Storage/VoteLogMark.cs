using System.Buffers.Binary;
using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Storage;

/// <summary>The row of <c>node.db</c> that identifies its vote log.</summary>
/// <param name="Stamp">The stamp of the log that was opened last.</param>
/// <param name="Bytes">The size of that log's file; 0 once the tables have all its content.</param>
/// <param name="Height">The newest block when the log was opened.</param>
internal sealed record VoteLogMark(long Stamp, int Bytes, long Height)
{
    public const string Key = "vote-log";

    /// <summary>Whether the tables are incomplete without the log.</summary>
    public bool IsOpen => Bytes > 0;

    /// <summary>Returns null if the database never had a log.</summary>
    public static VoteLogMark? Read(SqliteConnection db) => db.Select(
        "SELECT bytes, sha256 FROM meta WHERE key = ?1",
        row => Decode(row.Blob(0), row.Blob(1)),
        Key).SingleOrDefault();

    public int Write(SqliteConnection db)
    {
        byte[] bytes = new byte[20];
        BinaryPrimitives.WriteInt64BigEndian(bytes, Stamp);
        BinaryPrimitives.WriteInt32BigEndian(bytes.AsSpan(8), Bytes);
        BinaryPrimitives.WriteInt64BigEndian(bytes.AsSpan(12), Height);
        return MetaRows.Write(db, new MetaRecord(Key, bytes));
    }

    // A damaged row counts as an open log that no file matches.
    private static VoteLogMark Decode(byte[] bytes, byte[] sha256) =>
        RowHash.Matches("meta", Key, bytes, sha256)
            ? new(
                BinaryPrimitives.ReadInt64BigEndian(bytes),
                BinaryPrimitives.ReadInt32BigEndian(bytes.AsSpan(8)),
                BinaryPrimitives.ReadInt64BigEndian(bytes.AsSpan(12)))
            : new(0, VoteLogLimits.FileBytes, 0);
}
