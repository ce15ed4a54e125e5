using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

/// <summary>Names a reservation or an ad hoc session whose bill may be outdated.</summary>
/// <param name="Number">It changes whenever the leg is marked again.</param>
/// <param name="Leg">The reserved leg, or the voucher's leg.</param>
/// <param name="Since">The time of the change; null if an earlier release recorded it.</param>
/// <param name="Tries">How often it could not be priced.</param>
internal sealed record BillMark(long Number, LegId Leg, Timestamp? Since, int Tries);

/// <summary>The tables of <see cref="EmspStore"/> for what is yet to be booked, the credits outside
/// the ledger, and the drivers' exported months.</summary>
internal sealed class BillRows(SqliteConnection connection)
{
    public const string Schema = """
        CREATE TABLE bill_lines (
            number INTEGER PRIMARY KEY, month TEXT NOT NULL, leg TEXT NOT NULL, driver TEXT,
            name TEXT, bytes BLOB NOT NULL, sha256 BLOB NOT NULL) STRICT;
        CREATE INDEX bill_lines_month ON bill_lines (month);
        CREATE INDEX bill_lines_leg ON bill_lines (leg);
        CREATE INDEX bill_lines_driver ON bill_lines (driver) WHERE driver IS NOT NULL;
        CREATE TABLE bill_marks (
            number INTEGER PRIMARY KEY AUTOINCREMENT, leg TEXT NOT NULL, since_ms INTEGER,
            tries INTEGER NOT NULL, retry_ms INTEGER NOT NULL) STRICT;
        CREATE INDEX bill_marks_leg ON bill_marks (leg);
        CREATE TABLE bill_credits (
            id TEXT PRIMARY KEY, charge TEXT NOT NULL, bytes BLOB NOT NULL,
            sha256 BLOB NOT NULL) STRICT;
        CREATE INDEX bill_credits_charge ON bill_credits (charge);
        CREATE TABLE bill_exports (month TEXT PRIMARY KEY) STRICT;
        CREATE TABLE bill_periods (period INTEGER PRIMARY KEY) STRICT;
        INSERT INTO bill_marks SELECT NULL, leg, NULL, 0, 0 FROM sessions
            WHERE NOT is_unbilled AND open_until_ms IS NULL ORDER BY number;
        """;

    public const string Repeats =
        "ALTER TABLE bill_exports ADD COLUMN may_repeat INTEGER NOT NULL DEFAULT 0;";

    private const string Credits = "bill_credits";
    private const string SelectMarks = "SELECT number, leg, since_ms, tries FROM bill_marks";

    public JournalRows Journal => new(connection);

    public OutsideLineRows Outside => new(connection);

    public ListRows Listed => new(connection);

    /// <summary>Marks a leg. A change that is not booked yet keeps its time.</summary>
    /// <param name="leg">The leg.</param>
    /// <param name="now">The ledger's time.</param>
    /// <param name="isChange">False for a check or a credit, which must not move a session that an
    /// earlier release has billed into the current month.</param>
    public void Mark(LegId leg, Timestamp now, bool isChange = true)
    {
        BillMark? old = FindMark(leg);
        bool keepsTime = old is { Tries: 0 } || (old is { Since: null } && !isChange);
        connection.Execute("DELETE FROM bill_marks WHERE leg = ?1", $"{leg}");
        connection.Execute(
            "INSERT INTO bill_marks VALUES (NULL, ?1, ?2, 0, 0)",
            $"{leg}", OrNull((keepsTime ? old!.Since : now)?.UnixMs));
    }

    public BillMark? FindMark(LegId leg) =>
        connection.Select(SelectMarks + " WHERE leg = ?1", ReadMark, $"{leg}").FirstOrDefault();

    public List<BillMark> ListDue(long after, Timestamp now, int limit) => connection.Select(
        SelectMarks + " WHERE number > ?1 AND retry_ms <= ?2 ORDER BY number LIMIT ?3",
        ReadMark, after, now.UnixMs, limit);

    /// <summary>Lists the own drivers' ad hoc sessions below a number, the newest first.</summary>
    public List<(long Number, LegId Leg)> ListAdHoc(long below, int limit) => connection.Select(
        "SELECT number, leg FROM sessions WHERE is_ad_hoc AND number < ?1 "
            + "ORDER BY number DESC LIMIT ?2",
        row => (row.GetInt64(0), LegId.Parse(row.GetString(1))), below, limit);

    /// <summary>Lists the marks of this release that could not be priced.</summary>
    public List<BillMark> ListWaiting() =>
        connection.Select(SelectMarks + " WHERE tries > 0 AND since_ms IS NOT NULL", ReadMark);

    /// <summary>Removes a mark. Returns false if it was removed or renewed meanwhile.</summary>
    public bool Remove(BillMark mark) =>
        connection.Execute("DELETE FROM bill_marks WHERE number = ?1", mark.Number) > 0;

    public void Postpone(BillMark mark, Timestamp until) => connection.Execute(
        "UPDATE bill_marks SET tries = tries + 1, retry_ms = ?2 WHERE number = ?1",
        mark.Number, until.UnixMs);

    /// <summary>Ends the wait of a mark whose records have arrived.</summary>
    public void Wake(LegId leg) =>
        connection.Execute("UPDATE bill_marks SET retry_ms = 0 WHERE leg = ?1", $"{leg}");

    /// <summary>Stores a credit from outside the ledger, and returns whether it was new.</summary>
    public bool AddCredit(string adjustment, ChargeId charge, Money amount)
    {
        byte[] bytes = Money.Codec.Encode(amount);
        return connection.Execute(
            "INSERT OR IGNORE INTO bill_credits VALUES (?1, ?2, ?3, ?4)",
            $"{charge} {adjustment}", $"{charge}", bytes,
            RowHash.Of(Credits, $"{charge}", bytes)) > 0;
    }

    public bool HasCredit(string adjustment, ChargeId charge) => connection.Select(
        "SELECT 1 FROM bill_credits WHERE id = ?1", _ => true, $"{charge} {adjustment}").Count > 0;

    public Money SumCredits(string charge, Currency currency) => new(
        connection.Select(
            "SELECT bytes, sha256 FROM bill_credits WHERE charge = ?1",
            row => Money.Codec.Decode(RowHash.Check(Credits, charge, row.Blob(0), row.Blob(1))),
            charge).Where(each => each.Currency == currency).Sum(each => each.Amount),
        currency);

    /// <summary>Lists the months that staff have closed, the oldest first.</summary>
    public List<string> ListExported() =>
        connection.Select("SELECT month FROM bill_exports ORDER BY month", row => row.GetString(0));

    /// <summary>Lists the months with lines for drivers. It steps through the index.</summary>
    public List<string> ListBilledMonths() => connection.Select(
        """
        WITH RECURSIVE months(n) AS (SELECT 0 UNION ALL SELECT (
            SELECT min(period) FROM journal WHERE period > 0 AND period > n AND account = ?1)
            FROM months WHERE n IS NOT NULL)
        SELECT printf('%04d-%02d', n / 100, n % 100) FROM months WHERE n > 0
        """,
        row => row.GetString(0), (int)JournalAccount.Drivers);

    public int AddExported(string month, bool mayRepeat) => connection.Execute(
        "INSERT OR IGNORE INTO bill_exports VALUES (?1, ?2)", month, mayRepeat ? 1 : 0);

    /// <summary>Returns whether a closed month can repeat billed lines; null if it is open.
    /// </summary>
    public bool? FindMayRepeat(string month) => connection.Select(
        "SELECT may_repeat FROM bill_exports WHERE month = ?1",
        row => (bool?)row.GetBoolean(0), month).SingleOrDefault();

    /// <summary>Returns the last settlement period that was compared with the bills, or 0.
    /// </summary>
    public int FindCompared() =>
        (int)connection.Number("SELECT ifnull(max(period), 0) FROM bill_periods");

    public int AddCompared(int period) =>
        connection.Execute("INSERT OR IGNORE INTO bill_periods VALUES (?1)", period);

    public int Forget(string driver) => Journal.Forget(driver) + Listed.Forget(driver);

    private static object OrNull(object? value) => value ?? DBNull.Value;

    private static BillMark ReadMark(SqliteDataReader row) => new(
        row.GetInt64(0), LegId.Parse(row.GetString(1)),
        row.IsDBNull(2) ? null : new Timestamp(row.GetInt64(2)), row.GetInt32(3));
}
