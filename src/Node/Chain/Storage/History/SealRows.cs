using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Storage.History;

/// <summary>A block without its entries.</summary>
/// <param name="Digest">Of its seal.</param>
/// <param name="Seal">Its last entry.</param>
/// <param name="Transactions">How many of its entries are transactions.</param>
/// <param name="Refused">How many of these were refused.</param>
internal sealed record BlockCounts(Digest Digest, Seal Seal, int Transactions, int Refused)
{
    public static BlockCounts Of(BlockView block) => new(
        block.Digest,
        block.Seal,
        block.Entries.Count(each => each.Outcome is not null),
        block.Entries.Count(each => each.Outcome is { IsApplied: false }));
}

/// <summary>
/// What lists of blocks show of the large ones: to read thousands of entries for one line takes
/// milliseconds. A small block is read as quickly from the chain, and takes no room here.
/// </summary>
internal static class SealRows
{
    /// <summary>Entries from which on a block counts as large.</summary>
    public const int LargeFrom = 64;

    public const string Tables =
        """
        CREATE TABLE IF NOT EXISTS seals (
            height INTEGER PRIMARY KEY, seal BLOB NOT NULL, transactions INTEGER NOT NULL,
            refused INTEGER NOT NULL, sha256 BLOB NOT NULL) STRICT;
        """;

    private const string Seals = "seals";

    public static void Write(SqliteConnection connection, BlockView block)
    {
        if (block.Entries.Length < LargeFrom)
        {
            return;
        }

        BlockCounts counts = BlockCounts.Of(block);
        byte[] seal = Entry.Codec.Encode(counts.Seal);
        connection.Execute(
            "INSERT OR REPLACE INTO seals VALUES (?1, ?2, ?3, ?4, ?5)",
            counts.Seal.Height, seal, counts.Transactions, counts.Refused, RowHash.Of(
                Seals, Key(counts.Seal.Height, counts.Transactions, counts.Refused), seal));
    }

    /// <summary>Null when the block is small, or not here yet.</summary>
    public static BlockCounts? Read(SqliteConnection connection, long height) => connection.Select(
        "SELECT seal, transactions, refused, sha256 FROM seals WHERE height = ?1",
        row =>
        {
            (int transactions, int refused) = (row.GetInt32(1), row.GetInt32(2));
            byte[] seal = RowHash.Check(
                Seals, Key(height, transactions, refused), row.Blob(0), row.Blob(3));
            return new BlockCounts(
                Digest.Of(seal), (Seal)Entry.Codec.Decode(seal), transactions, refused);
        },
        height).SingleOrDefault();

    private static string Key(long height, int transactions, int refused) =>
        FormattableString.Invariant($"{height}/{transactions}/{refused}");
}
