using System.Globalization;
using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Storage.History;

/// <summary>Where an ad hoc session was reported in the log.</summary>
/// <param name="Index">The log index of its ReportCharge.</param>
/// <param name="Session">The session.</param>
/// <param name="IssuedAt">The block time. Two companies can use an id again after its session has
/// left the state, so only both values identify a CDR.</param>
/// <param name="Transaction">The ReportCharge.</param>
internal sealed record ReportPlace(
    long Index, SessionId Session, Timestamp IssuedAt, TransactionId Transaction);

/// <summary>Lists the reports of ad hoc sessions, whose CDRs no trip leads to.</summary>
internal static class ReportRows
{
    public const string Tables =
        """
        CREATE TABLE IF NOT EXISTS reports (
            log_index INTEGER PRIMARY KEY, session TEXT NOT NULL, issued_at INTEGER NOT NULL,
            id BLOB NOT NULL, sha256 BLOB NOT NULL) STRICT;
        CREATE INDEX IF NOT EXISTS reports_by_session ON reports (session);
        """;

    private const string Reports = "reports";

    public static void Write(SqliteConnection connection, ReportPlace place)
    {
        byte[] id = place.Transaction.Digest.ToArray();
        connection.Execute(
            "INSERT OR REPLACE INTO reports VALUES (?1, ?2, ?3, ?4, ?5)",
            place.Index, place.Session.ToString(), place.IssuedAt.UnixMs, id,
            RowHash.Of(Reports, KeyOf(place.Index, place.Session.ToString(), place.IssuedAt), id));
    }

    /// <summary>Reads the reports below a log index, newest first.</summary>
    public static List<ReportPlace> Read(SqliteConnection connection, long below, int max) =>
        connection.Select(
            "SELECT * FROM reports WHERE log_index < ?1 ORDER BY log_index DESC LIMIT ?2",
            Read, below, max);

    /// <summary>Reads a session's newest report below a log index, or returns null.</summary>
    public static ReportPlace? Find(SqliteConnection connection, SessionId session, long below) =>
        connection.Select(
            """
            SELECT * FROM reports WHERE session = ?1 AND log_index < ?2
            ORDER BY log_index DESC LIMIT 1
            """,
            Read, session.ToString(), below).SingleOrDefault();

    /// <summary>Reads the reports whose session's ID starts with hexadecimal digits.</summary>
    public static List<ReportPlace> Find(SqliteConnection connection, string prefix, int max) =>
        connection.Select(
            "SELECT * FROM reports WHERE session >= ?1 AND session < ?2 LIMIT ?3",
            Read, prefix, prefix + "g", max);

    private static ReportPlace Read(SqliteDataReader row)
    {
        (long index, string session) = (row.GetInt64(0), row.GetString(1));
        Timestamp at = new(row.GetInt64(2));
        byte[] id = RowHash.Check(Reports, KeyOf(index, session, at), row.Blob(3), row.Blob(4));
        return new ReportPlace(index, SessionId.Parse(session), at, new(new Digest(id)));
    }

    private static string KeyOf(long index, string session, Timestamp at) =>
        string.Create(CultureInfo.InvariantCulture, $"{index}/{session}/{at.UnixMs}");
}
