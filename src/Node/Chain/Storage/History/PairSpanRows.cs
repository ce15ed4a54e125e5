using System.Globalization;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Storage.History;

/// <summary>
/// Which blocks are in <see cref="PairDebtRows"/>: runs without a gap, with their times.
/// <see cref="HistoryPart.Netting"/> cannot tell, for a file may be older than the pairs.
/// </summary>
internal static class PairSpanRows
{
    public const string Table =
        """
        CREATE TABLE IF NOT EXISTS pair_spans (
            first INTEGER PRIMARY KEY, last INTEGER NOT NULL, first_at INTEGER NOT NULL,
            last_at INTEGER NOT NULL, sha256 BLOB NOT NULL) STRICT;
        """;

    private const string Spans = "pair_spans";

    /// <summary>Adds a block that was not there.</summary>
    public static void Add(SqliteConnection connection, Seal seal)
    {
        Blocks span = new(seal.Height, seal.Height, seal.Time.UnixMs, seal.Time.UnixMs);
        foreach (Blocks beside in Read(
            connection, "last = ?1 OR first = ?2", seal.Height - 1, seal.Height + 1))
        {
            if (beside.First < seal.Height)
            {
                span = span with { First = beside.First, FirstAt = beside.FirstAt };
            }
            else
            {
                span = span with { Last = beside.Last, LastAt = beside.LastAt };
                connection.Execute("DELETE FROM pair_spans WHERE first = ?1", beside.First);
            }
        }

        connection.Execute(
            "INSERT OR REPLACE INTO pair_spans VALUES (?1, ?2, ?3, ?4, ?5)",
            span.First, span.Last, span.FirstAt, span.LastAt, RowHash.Of(Spans, KeyOf(span), []));
    }

    /// <summary>Whether every block between two times is there, those at them too.</summary>
    public static bool Cover(SqliteConnection connection, Timestamp from, Timestamp until) => Read(
        connection, "(first = 1 OR first_at <= ?1) AND last_at >= ?2", from.UnixMs, until.UnixMs)
        .Count > 0;

    private static List<Blocks> Read(
        SqliteConnection connection, string which, long one, long other) => connection.Select(
        "SELECT first, last, first_at, last_at, sha256 FROM pair_spans WHERE " + which,
        row =>
        {
            Blocks span = new(row.GetInt64(0), row.GetInt64(1), row.GetInt64(2), row.GetInt64(3));
            RowHash.Check(Spans, KeyOf(span), [], row.Blob(4));
            return span;
        },
        one,
        other);

    private static string KeyOf(Blocks span) => string.Create(
        CultureInfo.InvariantCulture, $"{span.First}/{span.Last}/{span.FirstAt}/{span.LastAt}");

    private readonly record struct Blocks(long First, long Last, long FirstAt, long LastAt);
}
