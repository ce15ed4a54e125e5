using System.Globalization;
using System.Text;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Storage;

/// <summary>Blocks, their certificates and the index of their transactions as rows.</summary>
internal static class BlockRows
{
    public const string Blocks = "blocks";
    public const string Certificates = "certificates";
    public const string Transactions = "transactions";

    public static void Write(SqliteConnection connection, AppendedBlock block)
    {
        WriteUnindexed(connection, block);
        WriteIndex(connection, block.Height, block.Transactions);
    }

    /// <summary>The block and its certificate alone.</summary>
    public static void WriteUnindexed(SqliteConnection connection, AppendedBlock block)
    {
        string key = Key(block.Height);
        connection.Execute(
            "INSERT INTO blocks VALUES (?1, ?2, ?3, ?4)",
            block.Height, block.FirstIndex, block.Block, RowHash.Of(
                Blocks, BlockKey(block), block.Block));
        connection.Execute(
            "INSERT INTO certificates VALUES (?1, ?2, ?3)",
            block.Height, block.Certificate, RowHash.Of(Certificates, key, block.Certificate));
    }

    public static void WriteIndex(SqliteConnection connection, StoredBlock stored) =>
        WriteIndex(connection, stored.Height, TransactionsOf(stored));

    /// <summary>A place that may be there already: a start does not know which are.</summary>
    public static void WritePlaceOnce(
        SqliteConnection connection, TransactionId id, TransactionPlace place) => WritePlace(
        connection, "INSERT OR IGNORE INTO transactions VALUES (?1, ?2, ?3, ?4)", id, place);

    /// <summary>Those that can be read of it.</summary>
    public static IEnumerable<IndexedTransaction> TransactionsOf(StoredBlock stored)
    {
        if (!Block.Codec.TryDecode(stored.Bytes, out Block? block, out _))
        {
            yield break;
        }

        foreach ((int number, byte[] entry) in block.Entries.Index())
        {
            if (Entry.Codec.TryDecode(entry, out Entry? read, out _)
                && read is TransactionEntry { Transaction: var bytes }
                && SignedTransaction.TryDecode(bytes, out SignedTransaction? signed, out _))
            {
                yield return new IndexedTransaction(signed!.Id, stored.FirstIndex + number);
            }
        }
    }

    public static (Digest Digest, int Rows) DumpIndex(SqliteConnection connection)
    {
        List<string> rows = connection.Select(
            "SELECT hex(id) || ' ' || height || ' ' || log_index || ' ' || hex(sha256) "
            + "FROM transactions ORDER BY id",
            row => row.GetString(0));
        return (Digest.Of(Encoding.ASCII.GetBytes(string.Join('\n', rows))), rows.Count);
    }

    /// <summary>Takes a block away with all that belongs to it.</summary>
    public static void Remove(SqliteConnection connection, StoredBlock block)
    {
        foreach (IndexedTransaction each in TransactionsOf(block))
        {
            // By its id: the index has no order by height.
            connection.Execute("DELETE FROM transactions WHERE id = ?1", Bytes(each.Id));
        }

        connection.Execute("DELETE FROM certificates WHERE height = ?1", block.Height);
        connection.Execute("DELETE FROM damaged WHERE height = ?1", block.Height);
        connection.Execute("DELETE FROM blocks WHERE height = ?1", block.Height);
    }

    /// <summary>Moves a block to where damaged ones can be looked at.</summary>
    public static int SetAside(SqliteConnection connection, long height)
    {
        connection.Execute(
            """
            INSERT OR REPLACE INTO damaged
            SELECT b.height, b.bytes, b.sha256, c.bytes, c.sha256
            FROM blocks b LEFT JOIN certificates c USING (height) WHERE b.height = ?1
            """,
            height);
        connection.Execute("DELETE FROM certificates WHERE height = ?1", height);
        connection.Execute("DELETE FROM transactions WHERE height = ?1", height);
        return connection.Execute("DELETE FROM blocks WHERE height = ?1", height);
    }

    public static byte[] Bytes(TransactionId id) => id.Digest.ToArray();

    public static string Key(long height) => height.ToString(CultureInfo.InvariantCulture);

    public static string BlockKey(AppendedBlock block) => BlockKey(block.Height, block.FirstIndex);

    public static string BlockKey(long height, long firstIndex) =>
        FormattableString.Invariant($"{height}@{firstIndex}");

    public static string PlaceKey(TransactionId id, long height, long index) =>
        string.Create(CultureInfo.InvariantCulture, $"{id}/{height}/{index}");

    private static void WriteIndex(
        SqliteConnection connection, long height, IEnumerable<IndexedTransaction> transactions)
    {
        foreach (IndexedTransaction each in transactions)
        {
            WritePlace(
                connection, "INSERT INTO transactions VALUES (?1, ?2, ?3, ?4)", each.Id,
                new TransactionPlace(height, each.Index));
        }
    }

    private static void WritePlace(
        SqliteConnection connection, string insert, TransactionId id, TransactionPlace place) =>
        connection.Execute(
            insert, Bytes(id), place.Height, place.Index,
            RowHash.Of(Transactions, PlaceKey(id, place.Height, place.Index), []));
}
