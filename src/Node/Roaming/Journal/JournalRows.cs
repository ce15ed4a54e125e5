using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

/// <summary>
/// The journal's lines and their sums, which change in the same write. Lines are only appended.
/// Erasing a driver clears two columns, and nothing else changes a line.
/// </summary>
internal sealed class JournalRows(SqliteConnection db)
{
    public const string Schema = """
        CREATE TABLE journal (
            number INTEGER PRIMARY KEY, account INTEGER NOT NULL, key TEXT NOT NULL,
            day INTEGER NOT NULL, period INTEGER NOT NULL, corrects INTEGER, driver TEXT,
            name TEXT, bytes BLOB NOT NULL, sha256 BLOB NOT NULL) STRICT;
        CREATE INDEX journal_key ON journal (key, account);
        CREATE INDEX journal_day ON journal (day);
        CREATE INDEX journal_period ON journal (period, account) WHERE period > 0;
        CREATE INDEX journal_driver ON journal (driver) WHERE driver IS NOT NULL;
        CREATE TABLE journal_sums (
            kind INTEGER NOT NULL, at INTEGER NOT NULL, class TEXT NOT NULL,
            value INTEGER NOT NULL, PRIMARY KEY (kind, at, class)) STRICT, WITHOUT ROWID;
        CREATE TABLE journal_counts (
            key TEXT NOT NULL, kind INTEGER NOT NULL, at INTEGER NOT NULL, class TEXT NOT NULL,
            value INTEGER NOT NULL, PRIMARY KEY (key, kind)) STRICT, WITHOUT ROWID;
        CREATE TABLE journal_recovered (
            number INTEGER PRIMARY KEY, leg TEXT NOT NULL UNIQUE, started_ms INTEGER NOT NULL)
            STRICT;
        CREATE TABLE journal_places (
            name TEXT PRIMARY KEY, value INTEGER NOT NULL) STRICT, WITHOUT ROWID;
        """;

    private const string Table = "journal";
    private const string OpenFrom = "open-from";

    private const string Select =
        "SELECT number, account, key, day, period, corrects, driver, name, bytes, sha256 "
        + "FROM journal j";

    /// <summary>The first day that can still get lines.</summary>
    public DateOnly FirstOpenDay => DateOnly.FromDayNumber((int)(FindPlace(OpenFrom) ?? 0));

    public JournalLine? FindLast(JournalAccount account, string key) => db.Select(
        Select + " WHERE key = ?1 AND account = ?2 ORDER BY number DESC LIMIT 1",
        Read, key, (int)account).SingleOrDefault();

    public List<JournalLine> List(DateOnly day, long after, int limit) => db.Select(
        Select + " WHERE day = ?1 AND number > ?2 ORDER BY number LIMIT ?3",
        Read, day.DayNumber, after, limit);

    /// <summary>Lists lines of all days, in the order of booking.</summary>
    public List<JournalLine> List(long after, int limit) =>
        db.Select(Select + " WHERE number > ?1 ORDER BY number LIMIT ?2", Read, after, limit);

    /// <summary>Lists the lines of a month's bills or invoices. A partner's sale that was taken
    /// back in that month is left out, with the line that took it back.</summary>
    public List<JournalLine> List(JournalAccount account, int period, long after, int limit) =>
        db.Select(
            Select + """
             WHERE period = ?1 AND period > 0 AND account = ?2 AND number > ?3
                AND corrects IS NOT period AND (corrects IS NOT NULL OR NOT EXISTS (
                    SELECT 1 FROM journal later WHERE later.key = j.key
                        AND later.corrects = j.period AND +later.period = j.period
                        AND +later.number > j.number))
            ORDER BY number LIMIT ?4
            """,
            Read, period, (int)account, after, limit);

    /// <summary>Books the difference between an item and its lines. It can always be repeated.
    /// </summary>
    public void Book(JournalAccount account, JournalItem item, Timestamp at, JournalDays days)
    {
        JournalLine? last = FindLast(account, JournalLine.KeyOf(account, item));
        if (last is not null && item.IsOlderThan(last.Item))
        {
            return;
        }

        foreach (JournalLine line in JournalLine.After(last, item, at))
        {
            Append(line with { Account = account }, days);
        }
    }

    /// <summary>Adds a line on its day, or on the first open day if that month is closed.</summary>
    public void Append(JournalLine line, JournalDays days)
    {
        (DateOnly own, DateOnly open) = (days.Of(line), FirstOpenDay);
        line = line with { Day = own < open ? open : own };
        byte[] bytes = JournalLine.Codec.Encode(line);
        db.Execute(
            "INSERT INTO journal VALUES (NULL, ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9)",
            (int)line.Account, line.Key, line.Day.DayNumber, line.Period,
            CardTables.OrNull(line.CorrectsPeriod), CardTables.OrNull(line.Item.Driver),
            CardTables.OrNull(line.Item.DriverName), bytes,
            RowHash.Of(Table, HashKeyOf(line, line.Key), bytes));
        Add(JournalSum.Of(line));
    }

    /// <summary>Closes a month and all before it.</summary>
    public void Close(BillMonth month) =>
        SetPlace(OpenFrom, Math.Max(FirstOpenDay.DayNumber, month.Plus(1).First.DayNumber));

    /// <summary>Reads what a session adds to the sums besides its amounts.</summary>
    public List<JournalSum> FindCounts(string key) =>
        db.Select("SELECT kind, at, class, value FROM journal_counts WHERE key = ?1", ReadSum, key);

    /// <summary>Replaces it.</summary>
    public void SetCounts(string key, List<JournalSum> counts)
    {
        List<JournalSum> old = FindCounts(key);
        if (old.ToHashSet().SetEquals(counts))
        {
            return;
        }

        db.Execute("DELETE FROM journal_counts WHERE key = ?1", key);
        counts.ForEach(each => db.Execute(
            "INSERT INTO journal_counts VALUES (?1, ?2, ?3, ?4, ?5)",
            key, (int)each.Kind, each.At, ClassOf(each), each.Value));
        Add(counts.Concat(old.Select(each => each.Negated())));
    }

    /// <summary>Notes a sale on the ledger whose session this node has lost.</summary>
    public void AddRecovered(LegId leg, Timestamp start) => db.Execute(
        "INSERT OR IGNORE INTO journal_recovered VALUES (NULL, ?1, ?2)", $"{leg}", start.UnixMs);

    public long CountRecovered() => db.Number("SELECT count(*) FROM journal_recovered");

    public void Add(IEnumerable<JournalSum> sums)
    {
        foreach (JournalSum sum in
            sums.GroupBy(x => x with { Value = 0 }, (key, same) => key with
            {
                Value = same.Sum(each => each.Value),
            }))
        {
            db.Execute(
                "INSERT INTO journal_sums VALUES (?1, ?2, ?3, ?4) "
                    + "ON CONFLICT DO UPDATE SET value = value + ?4",
                (int)sum.Kind, sum.At, ClassOf(sum), sum.Value);
        }
    }

    /// <summary>Adds up a range of <see cref="JournalSum.At"/>. The results have its start.
    /// </summary>
    public List<JournalSum> Sum(SumKind kind, long from, long until) => db.Select(
        "SELECT ?1, ?2, class, sum(value) FROM journal_sums "
            + "WHERE kind = ?1 AND at >= ?2 AND at < ?3 GROUP BY class",
        ReadSum, (int)kind, from, until);

    /// <summary>Reads how far the journal has followed one of its sources.</summary>
    public long? FindPlace(string name) => db.Select<long?>(
        "SELECT value FROM journal_places WHERE name = ?1", row => row.GetInt64(0), name)
        .SingleOrDefault();

    public void SetPlace(string name, long value) =>
        db.Execute("INSERT OR REPLACE INTO journal_places VALUES (?1, ?2)", name, value);

    public int Forget(string driver) =>
        db.Execute("UPDATE journal SET driver = NULL, name = NULL WHERE driver = ?1", driver);

    /// <summary>One column holds these, because shipping takes keys of at most four columns.
    /// </summary>
    private static string ClassOf(JournalSum sum) =>
        FormattableString.Invariant($"{(int)sum.Role}{(int)sum.Type}{sum.Currency}");

    private static JournalSum ReadSum(SqliteDataReader row)
    {
        string name = row.GetString(2);
        return new(
            (SumKind)row.GetInt32(0), row.GetInt64(1), (ChargeRole)(name[0] - '0'),
            (ChargeType)(name[1] - '0'), name[2..], row.GetInt64(3));
    }

    private static string HashKeyOf(JournalLine line, string key) => FormattableString.Invariant(
        $"{(int)line.Account} {key} {line.Day.DayNumber} {line.Period} {line.CorrectsPeriod}");

    private static JournalLine Read(SqliteDataReader row)
    {
        JournalLine place = new(0, default, null!, null)
        {
            Number = row.GetInt64(0),
            Account = (JournalAccount)row.GetInt32(1),
            Day = DateOnly.FromDayNumber(row.GetInt32(3)),
            Period = row.GetInt32(4),
            CorrectsPeriod = row.IsDBNull(5) ? null : row.GetInt32(5),
        };
        (int sequence, Timestamp at, JournalItem item, JournalItem? before) =
            JournalLine.Codec.Decode(
                RowHash.Check(Table, HashKeyOf(place, row.GetString(2)), row.Blob(8), row.Blob(9)));
        item = item with { Driver = row.TextOrNull(6), DriverName = row.TextOrNull(7) };
        return place with { Sequence = sequence, BookedAt = at, Item = item, Before = before };
    }
}
