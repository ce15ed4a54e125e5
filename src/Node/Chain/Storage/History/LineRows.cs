using System.Globalization;
using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Storage.History;

/// <summary>A trip or ad hoc session whose stored lines may be outdated.</summary>
/// <param name="Source">Its log index.</param>
/// <param name="Marks">How often it was marked, so that a mark during an update is not lost.
/// </param>
internal readonly record struct MarkedSource(long Source, long Marks);

/// <summary>
/// Stores one company's statement lines and their sums, as bytes that the caller encodes. Each
/// write to the charge table marks the lines that it outdates, so blocks can come in any order.
/// </summary>
internal static class LineRows
{
    public const string Tables =
        """
        CREATE TABLE IF NOT EXISTS line_owner (
            company TEXT NOT NULL, format INTEGER NOT NULL, height INTEGER NOT NULL) STRICT;
        CREATE TABLE IF NOT EXISTS lines (
            source INTEGER PRIMARY KEY, marks INTEGER NOT NULL, marked_at INTEGER NOT NULL,
            height INTEGER, bytes BLOB, sha256 BLOB) STRICT;
        CREATE INDEX IF NOT EXISTS marked_lines ON lines (source) WHERE marks > 0;
        CREATE TABLE IF NOT EXISTS line_sums (
            period INTEGER NOT NULL, key TEXT NOT NULL, bytes BLOB NOT NULL, sha256 BLOB NOT NULL,
            PRIMARY KEY (period, key)) WITHOUT ROWID, STRICT;
        """;

    /// <summary>
    /// Returns the height of the newest state that lines were computed from. Returns null unless
    /// the tables hold this company's lines in this format.
    /// </summary>
    public static long? FindHeight(SqliteConnection connection, CompanyId company, int format) =>
        connection.Select<long?>(
            "SELECT height FROM line_owner WHERE company = ?1 AND format = ?2",
            row => row.GetInt64(0), company.Value, format).SingleOrDefault();

    /// <summary>Deletes all lines, and marks every source that has a charge of a company.</summary>
    public static void Reset(SqliteConnection connection, CompanyId company, int format)
    {
        connection.RunScript("DELETE FROM line_owner; DELETE FROM lines; DELETE FROM line_sums");
        connection.Execute("INSERT INTO line_owner VALUES (?1, ?2, 0)", company.Value, format);
        connection.Execute(
            """
            INSERT OR IGNORE INTO lines (source, marks, marked_at)
            SELECT source, 1, height FROM charges, tip WHERE debtor = ?1 OR creditor = ?1
            """,
            company.Value);
    }

    /// <summary>Marks a source if the company is one of two parties, or if it has a row.</summary>
    public static void Mark(SqliteConnection connection, long source, string one, string other) =>
        connection.Execute(
            """
            INSERT INTO lines (source, marks, marked_at)
            SELECT ?1, 1, tip.height FROM line_owner, tip
            WHERE company IN (?2, ?3) OR EXISTS (SELECT 1 FROM lines WHERE source = ?1)
            ON CONFLICT DO UPDATE SET marks = marks + 1, marked_at = excluded.marked_at
            """,
            source, one, other);

    public static List<MarkedSource> ListMarked(SqliteConnection connection, int max) =>
        connection.Select(
            "SELECT source, marks FROM lines WHERE marks > 0 ORDER BY source LIMIT ?1",
            row => new MarkedSource(row.GetInt64(0), row.GetInt64(1)), max);

    /// <summary>Reads the lines of those sources whose rows are valid at a height.</summary>
    public static List<(long Source, byte[] Bytes)> Read(
        SqliteConnection connection, IEnumerable<long> sources, long height) => connection.Select(
        """
        SELECT source, height, bytes, sha256 FROM json_each(?1) CROSS JOIN lines ON source = value
        WHERE marks = 0 AND height <= ?2
        """,
        row => (row.GetInt64(0), ReadBytes(row)), $"[{string.Join(',', sources)}]", height);

    /// <summary>
    /// Stores a source's lines as they are at a height. It stays marked if it has changed since.
    /// </summary>
    /// <returns>The earlier lines; null if the file was replaced in the meantime.</returns>
    public static byte[]? Replace(
        SqliteConnection connection, MarkedSource marked, long height, byte[] bytes)
    {
        byte[]? earlier = connection.Select(
            "SELECT source, height, bytes, sha256 FROM lines WHERE source = ?1",
            row => row.IsDBNull(1) ? [] : ReadBytes(row), marked.Source).SingleOrDefault();
        connection.Execute(
            """
            UPDATE lines SET marks = iif(marked_at <= ?3 AND marks = ?2, 0, marks),
            height = ?3, bytes = ?4, sha256 = ?5 WHERE source = ?1
            """,
            marked.Source, marked.Marks, height, bytes,
            RowHash.Of("lines", KeyOf(marked.Source, height), bytes));
        connection.Execute("UPDATE line_owner SET height = ?1 WHERE height < ?1", height);
        return earlier;
    }

    /// <summary>Reads one sum of a period, or all of them.</summary>
    public static List<byte[]> ReadSums(
        SqliteConnection connection, int period, string? key = null) => connection.Select(
        "SELECT key, bytes, sha256 FROM line_sums WHERE period = ?1 AND key BETWEEN ?2 AND ?3",
        row => RowHash.Check(
            "line_sums", KeyOf(period, row.GetString(0)), row.Blob(1), row.Blob(2)),
        period, key ?? "", key ?? "~");

    public static void WriteSum(
        SqliteConnection connection, int period, string key, byte[] bytes) => connection.Execute(
        "INSERT OR REPLACE INTO line_sums VALUES (?1, ?2, ?3, ?4)",
        period, key, bytes, RowHash.Of("line_sums", KeyOf(period, key), bytes));

    private static byte[] ReadBytes(SqliteDataReader row) =>
        RowHash.Check("lines", KeyOf(row.GetInt64(0), row.GetInt64(1)), row.Blob(2), row.Blob(3));

    private static string KeyOf<T>(long number, T rest) =>
        string.Create(CultureInfo.InvariantCulture, $"{number}/{rest}");
}
