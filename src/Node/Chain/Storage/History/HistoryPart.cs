using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Storage.History;

/// <summary>
/// What the index has of a block. The one follows from reading it, the other only from executing
/// the chain up to it.
/// </summary>
internal enum HistoryPart
{
    /// <summary>Which transactions belong to what.</summary>
    Entries = 1,

    /// <summary>What left the state, as it was.</summary>
    Retired = 2,

    /// <summary>The numbers of its day; read like <see cref="Entries"/>.</summary>
    Days = 3,

    /// <summary>What netting saved; read like <see cref="Entries"/>.</summary>
    Netting = 4,

    /// <summary>What its entries are, for who looks for some of them; likewise.</summary>
    Marks = 5,

    /// <summary>
    /// The charges that it changed. A gap is filled from the records in the state and in
    /// <see cref="Retired"/>, so it needs no blocks.
    /// </summary>
    Charges = 6,

    /// <summary>The batches of the archive. Its ranges are batch numbers, not heights.</summary>
    Batches = 7,

    /// <summary>
    /// The <see cref="Charges"/> that were written when it was executed. Those that were filled in
    /// later lack the records that were lost by then.
    /// </summary>
    LiveCharges = 8,

    /// <summary>One range, from the first to the last block in which a missing batch expired.
    /// </summary>
    LostBatches = 9,

    /// <summary>The revenue of its day; read like <see cref="Entries"/>.</summary>
    Revenue = 10,
}

/// <summary>
/// Of which heights the index has a part: ranges that never touch each other, so that each block
/// counts once, in whatever order blocks come.
/// </summary>
internal static class HistoryReach
{
    public const string Table =
        """
        CREATE TABLE IF NOT EXISTS reach (
            part INTEGER NOT NULL, first INTEGER NOT NULL, last INTEGER NOT NULL,
            PRIMARY KEY (part, first)) WITHOUT ROWID, STRICT;
        """;

    /// <summary>Adds heights of which none was there; false when the first one was.</summary>
    public static bool TryAdd(SqliteConnection connection, HistoryPart part, MissingBlocks heights)
    {
        long first = heights.From;
        long last = heights.To;
        if (At(connection, part, first) is { } below)
        {
            if (below.To >= first)
            {
                return false;
            }

            first = below.To == first - 1 ? below.From : first;
        }

        if (At(connection, part, last + 1) is { } above && above.From == last + 1)
        {
            last = above.To;
            connection.Execute(
                "DELETE FROM reach WHERE part = ?1 AND first = ?2", (int)part, above.From);
        }

        connection.Execute("INSERT OR REPLACE INTO reach VALUES (?1, ?2, ?3)",
            (int)part, first, last);
        return true;
    }

    /// <summary>The lowest height from which on nothing is missing up to another one.</summary>
    public static long From(SqliteConnection connection, HistoryPart part, long upTo) =>
        At(connection, part, upTo) is { } newest && newest.To >= upTo ? newest.From : upTo + 1;

    /// <summary>The lowest heights that are missing between two; null when none is.</summary>
    public static MissingBlocks? Hole(
        SqliteConnection connection, HistoryPart part, long from, long upTo)
    {
        long first = At(connection, part, from) is { } range && range.To >= from
            ? range.To + 1
            : from;
        long last = connection.Select(
            "SELECT first FROM reach WHERE part = ?1 AND first > ?2 ORDER BY first LIMIT 1",
            row => row.GetInt64(0) - 1,
            (int)part,
            first) is [var below] ? Math.Min(below, upTo) : upTo;
        return first <= last ? new MissingBlocks(first, last) : null;
    }

    /// <summary>The range that begins at a height or last below it.</summary>
    private static MissingBlocks? At(SqliteConnection connection, HistoryPart part, long height) =>
        connection.Select<MissingBlocks?>(
            """
            SELECT first, last FROM reach WHERE part = ?1 AND first <= ?2
            ORDER BY first DESC LIMIT 1
            """,
            row => ToRange(row),
            (int)part,
            height).SingleOrDefault();

    private static MissingBlocks ToRange(SqliteDataReader row) =>
        new(row.GetInt64(0), row.GetInt64(1));
}
