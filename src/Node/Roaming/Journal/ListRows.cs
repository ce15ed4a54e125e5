using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

/// <summary>
/// The stored rows of the session list: one for each finished session or fee, under the key of its
/// counts in the journal. The <see cref="Bookkeeper"/> derives them from the records.
/// </summary>
internal sealed class ListRows(SqliteConnection db)
{
    public const string Table = "session_list";

    // The index by start has every column that a filter or a total reads.
    public const string Schema = $"""
        CREATE TABLE session_list (
            number INTEGER PRIMARY KEY, key TEXT NOT NULL UNIQUE, started_ms INTEGER NOT NULL,
            type INTEGER NOT NULL, state INTEGER NOT NULL, due_in INTEGER, role INTEGER NOT NULL,
            evse TEXT NOT NULL, driver TEXT, card INTEGER, emsp TEXT, currency TEXT,
            energy_wh INTEGER, is_estimate INTEGER, lacks_plan INTEGER, billed INTEGER,
            margin INTEGER, receivable INTEGER, payable INTEGER, keep_until_ms INTEGER,
            bytes BLOB NOT NULL, sha256 BLOB NOT NULL) STRICT;
        CREATE INDEX session_list_start ON session_list ({Searched});
        CREATE INDEX session_list_evse ON session_list (evse, started_ms);
        CREATE INDEX session_list_driver ON session_list (driver, started_ms)
            WHERE driver IS NOT NULL;
        CREATE INDEX session_list_keep ON session_list (keep_until_ms)
            WHERE keep_until_ms IS NOT NULL;
        """;

    /// <summary>The columns that <see cref="Read"/> expects.</summary>
    public const string Content = "key, driver, bytes, sha256";

    private const string Searched =
        "started_ms, type, state, due_in, role, evse, driver, card, emsp, currency, energy_wh, "
        + "is_estimate, lacks_plan, billed, margin, receivable, payable";

    public static ListedCharge Read(SqliteDataReader row) => ListedCharge.Codec.Decode(
        RowHash.Check(Table, row.GetString(0), row.Blob(2), row.Blob(3))) with
    {
        Driver = row.TextOrNull(1),
    };

    /// <summary>Replaces a row and its counts. Null removes them.</summary>
    public void Put(string key, ListedCharge? charge, Timestamp now)
    {
        new JournalRows(db).SetCounts(key, charge is null ? [] : [.. JournalSum.Count(charge)]);
        if (charge is null)
        {
            db.Execute("DELETE FROM session_list WHERE key = ?1", key);
        }
        else
        {
            PutRow(key, charge, now);
        }
    }

    public void PutRow(string key, ListedCharge charge, Timestamp now)
    {
        byte[] bytes = ListedCharge.Codec.Encode(charge);
        byte[] hash = RowHash.Of(Table, key, bytes);
        if (db.Number(
            "SELECT count(*) FROM session_list "
                + "WHERE key = ?1 AND bytes = ?2 AND sha256 = ?3 AND driver IS ?4",
            key, bytes, hash, CardTables.OrNull(charge.Driver)) == 0)
        {
            // A session that nobody has authorized can have the times of a wrong clock.
            Timestamp from = charge.Driver is null ? now : charge.At;
            Insert(Table, key, charge, from.Plus(EmspLimits.SessionKept).UnixMs, bytes, hash);
        }
    }

    /// <summary>Returns whether a session began at an EVSE within a time.</summary>
    public bool HasAny(EvseId evse, Timestamp from, Timestamp last) => db.Number(
        "SELECT count(*) FROM session_list WHERE evse = ?1 AND started_ms BETWEEN ?2 AND ?3 "
            + "AND type = ?4",
        $"{evse}", from.UnixMs, Math.Max(from.UnixMs, last.UnixMs - 1), (int)ChargeType.AdHoc) > 0;

    /// <summary>Adds a row to this table, or to a temporary one with the same columns.</summary>
    public void Insert(
        string table, string key, ListedCharge row, long keepUntilMs, byte[] bytes, byte[] hash)
    {
        string? way = row.IsEstimate ? null : ListedCharge.DirectionOf(row.Role, row.Type);
        object?[] values =
        [
            key, row.StartedAt.UnixMs, (int)row.Type, (int)row.Status, row.DueIn, (int)row.Role,
            $"{row.Evse}", row.Driver, row.Card, row.Emsp?.Value,
            way is null ? null : row.Remaining?.Currency.Code,
            row.IsSession ? row.EnergyWh : null, way is null ? 1 : null,
            row.IsPlanMissing ? 1 : null,
            way is "own" or "out" && row.Type != ChargeType.Penalty ? row.Billed?.Amount : null,
            way is null ? null : row.Retail?.Margin.Amount,
            way == "in" ? row.Billed?.Amount : null, way == "out" ? row.Owed?.Amount : null,
            keepUntilMs, bytes, hash,
        ];
        db.Execute(
            $"INSERT OR REPLACE INTO {table} VALUES ((SELECT number FROM {table} WHERE key = ?1), "
                + "?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13, ?14, ?15, ?16, ?17, "
                + "?18, ?19, ?20, ?21)",
            Array.ConvertAll(values, CardTables.OrNull));
    }

    /// <summary>Reads the rows that have these keys.</summary>
    public List<ListedCharge> Find(IEnumerable<string> keys) => db.Select(
        $"SELECT {Content} FROM session_list WHERE key IN {Query.ListAt(1)}", Read,
        Query.ToList(keys));

    public int Forget(string driver) =>
        db.Execute("UPDATE session_list SET driver = NULL WHERE driver = ?1", driver);

    /// <summary>A row lasts as long as its session's record. The ledger keeps reservations for
    /// good, so their rows only lose the driver.</summary>
    public void Prune(Timestamp now)
    {
        foreach (long number in db.Select(
            "SELECT number FROM session_list WHERE keep_until_ms < ?1 LIMIT ?2",
            row => row.GetInt64(0), now.UnixMs, EmspLimits.PruneMax))
        {
            db.Execute(
                "DELETE FROM session_list WHERE number = ?1 AND type = ?2",
                number, (int)ChargeType.AdHoc);
            db.Execute(
                "UPDATE session_list SET driver = NULL, keep_until_ms = NULL WHERE number = ?1",
                number);
        }
    }
}
