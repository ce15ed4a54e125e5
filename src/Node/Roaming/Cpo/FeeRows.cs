using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>The block up to which every fee has a row.</summary>
/// <param name="Since">When this data began to record fees.</param>
/// <param name="IsUpgrade">Whether an earlier release had the data until then.</param>
/// <param name="At">The time of the block.</param>
/// <param name="Batch">The newest batch of the archive in that block.</param>
internal sealed record FeePlace(Timestamp Since, bool IsUpgrade, Timestamp At, int Batch);

/// <summary>Stores the company's no-show fees, and the place of their follower.</summary>
internal static class FeeRows
{
    /// <summary>The newest block at the upgrade marks which fees an earlier release has checked.
    /// A fee is open until it is decided, and its reason is a <see cref="CreditReason"/>.</summary>
    public const string Migration = """
        CREATE TABLE cpo_no_shows (
            id TEXT PRIMARY KEY, location TEXT NOT NULL, home TEXT NOT NULL, at_ms INTEGER NOT NULL,
            is_open INTEGER NOT NULL, reason INTEGER, bytes BLOB NOT NULL, sha256 BLOB NOT NULL)
            STRICT;
        CREATE INDEX cpo_no_shows_near ON cpo_no_shows (location, home, at_ms);
        CREATE INDEX cpo_no_shows_open ON cpo_no_shows (id) WHERE is_open = 1;
        CREATE TABLE cpo_fee_place (
            only INTEGER PRIMARY KEY CHECK (only = 1), upgrade_height INTEGER, since_ms INTEGER,
            at_ms INTEGER, batch INTEGER) STRICT;
        INSERT INTO cpo_fee_place (only, upgrade_height)
            SELECT 1, height FROM blocks ORDER BY height DESC LIMIT 1;
        """;

    private const string Table = "cpo_no_shows";

    /// <summary>Adds open fees, unless they have a row or it may have been pruned.</summary>
    public static void Add(SqliteConnection db, LedgerState state, NoShowFee[] fees)
    {
        foreach (NoShowFee fee in
            fees.Where(each => state.Time.Since(each.Booked.At) < CpoLimits.Retention))
        {
            (string id, byte[] bytes) = ($"{fee.Booked.Leg}", NoShowFee.Codec.Encode(fee));
            db.Execute(
                "INSERT OR IGNORE INTO cpo_no_shows VALUES (?1, ?2, ?3, ?4, 1, NULL, ?5, ?6)",
                id, LocationOf(state, fee.Leg.Request.Evse), $"{fee.Trip.Home}",
                fee.Booked.At.UnixMs, bytes, RowHash.Of(Table, id, bytes));
        }
    }

    /// <summary>Stores a fee's watch and its decision. The first reason is final.</summary>
    public static void Save(SqliteConnection db, NoShowFee fee, bool isOpen, CreditReason? reason)
    {
        (string id, byte[] bytes) = ($"{fee.Booked.Leg}", NoShowFee.Codec.Encode(fee));
        db.Execute(
            "UPDATE cpo_no_shows SET is_open = ?2, reason = ?3, bytes = ?4, sha256 = ?5 "
                + "WHERE id = ?1 AND reason IS NULL",
            id, isOpen, CardTables.OrNull((int?)reason), bytes, RowHash.Of(Table, id, bytes));
    }

    public static NoShowFee? Find(SqliteConnection db, LegId leg) =>
        Read(db, "id = ?1", $"{leg}").FirstOrDefault();

    public static List<NoShowFee> ListOpen(SqliteConnection db) => Read(db, "is_open = 1");

    /// <summary>Lists the standing fees that a session may disprove.</summary>
    public static List<NoShowFee> ListNear(
        SqliteConnection db, LedgerState state, CpoSession session) => Read(
        db, "location = ?1 AND home = ?2 AND at_ms >= ?3 AND reason IS NULL",
        LocationOf(state, session.Report.Evse), $"{session.Home}",
        session.Start.UnixMs - (long)CpoLimits.FeeBeforeSessionMax.TotalMilliseconds);

    /// <summary>Returns whether a fee waits for its watch; null if it has no row.</summary>
    public static bool? NeedsWatch(SqliteConnection db, LegId leg) => db.Select<bool?>(
        "SELECT id, bytes, sha256, is_open FROM cpo_no_shows WHERE id = ?1",
        row => row.GetBoolean(3) && Decode(row).Watch is null, $"{leg}").FirstOrDefault();

    public static CreditReason? FindReason(SqliteConnection db, LegId leg) => db.Select(
        "SELECT reason FROM cpo_no_shows WHERE id = ?1",
        row => (CreditReason?)row.NumberOrNull(0), $"{leg}").FirstOrDefault();

    public static int Prune(SqliteConnection db, Timestamp now) => db.Execute(
        "DELETE FROM cpo_no_shows WHERE at_ms < ?1",
        now.UnixMs - (long)CpoLimits.Retention.TotalMilliseconds);

    /// <summary>Returns null before the follower's first write.</summary>
    public static FeePlace? FindPlace(SqliteConnection db) => db.Select(
        "SELECT since_ms, upgrade_height, at_ms, batch FROM cpo_fee_place WHERE at_ms IS NOT NULL",
        row => new FeePlace(
            new(row.GetInt64(0)), !row.IsDBNull(1), new(row.GetInt64(2)), row.GetInt32(3)))
        .FirstOrDefault();

    public static void Save(SqliteConnection db, FeePlace place) => db.Execute(
        "INSERT INTO cpo_fee_place VALUES (1, NULL, ?1, ?2, ?3) "
            + "ON CONFLICT DO UPDATE SET since_ms = ?1, at_ms = ?2, batch = ?3",
        place.Since.UnixMs, place.At.UnixMs, place.Batch);

    private static string LocationOf(LedgerState state, EvseId evse) =>
        $"{state.Evses.GetValueOrDefault(evse)?.Published.Location}";

    private static List<NoShowFee> Read(
        SqliteConnection db, string where, params object[] values) =>
        db.Select($"SELECT id, bytes, sha256 FROM {Table} WHERE {where}", Decode, values);

    private static NoShowFee Decode(SqliteDataReader row) =>
        NoShowFee.Codec.Decode(RowHash.Check(Table, row.GetString(0), row.Blob(1), row.Blob(2)));
}
