using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Storage;

/// <summary>The table of this node's transactions that wait for a block.</summary>
internal static class PendingRows
{
    private const string Table = "pending";

    /// <summary>Reads all of them, in order of arrival.</summary>
    public static List<PendingTransaction> Read(SqliteConnection db) => db.Select(
        "SELECT id, bytes, sha256 FROM pending ORDER BY arrival",
        row =>
        {
            TransactionId id = new(new Digest(row.Blob(0)));
            return new PendingTransaction(
                id, RowHash.Check(Table, id.ToString(), row.Blob(1), row.Blob(2)));
        });

    public static List<TransactionId> ReadIds(SqliteConnection db) => db.Select(
        "SELECT id FROM pending WHERE length(id) = ?1",
        row => new TransactionId(new Digest(row.Blob(0))),
        Digest.Size);

    public static bool Contains(SqliteConnection db, TransactionId id) => db.Select(
        "SELECT 1 FROM pending WHERE id = ?1", row => row.GetInt32(0), BlockRows.Bytes(id))
        .Count > 0;

    /// <summary>Adds a transaction, unless it is there already.</summary>
    public static void Add(SqliteConnection db, PendingTransaction pending) => db.Execute(
        "INSERT INTO pending (id, bytes, sha256) VALUES (?1, ?2, ?3) ON CONFLICT (id) DO NOTHING",
        BlockRows.Bytes(pending.Id),
        pending.Bytes,
        RowHash.Of(Table, pending.Id.ToString(), pending.Bytes));

    public static void Remove(SqliteConnection db, TransactionId id) =>
        db.Execute("DELETE FROM pending WHERE id = ?1", BlockRows.Bytes(id));
}
