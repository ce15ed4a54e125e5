using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Rows;

/// <summary>Stores the watches of legs at MQTT and OCPP stations.</summary>
internal static class WatchRows
{
    /// <summary>
    /// Returns when this company first watched legs. The row without a leg holds that time, so that
    /// the time under an earlier release does not count as an outage.
    /// </summary>
    public static Timestamp Begin(SqliteConnection db, Timestamp now)
    {
        db.Execute("INSERT OR IGNORE INTO station_watches VALUES ('', ?1, NULL, NULL)", now.UnixMs);
        return new Timestamp(db.Number("SELECT usable_at FROM station_watches WHERE leg = ''"));
    }

    public static List<(LegId Leg, LegWatch Watch)> Read(SqliteConnection db) => db.Select(
        "SELECT leg, usable_at, denied, moved_for FROM station_watches WHERE leg <> ''",
        row => (LegId.Parse(row.GetString(0)), WatchOf(row)));

    /// <summary>
    /// Returns the watch of a fee's leg. It returns null if the reservation began before the first
    /// watch, because a new watch takes all earlier time for usable.
    /// </summary>
    public static LegWatch? Find(SqliteConnection db, NoShowFee fee) => db.Select(
        "SELECT leg, usable_at, denied, moved_for FROM station_watches WHERE leg = ?1 "
            + "AND (SELECT usable_at FROM station_watches WHERE leg = '') <= max(?2, ?3)",
        WatchOf, $"{fee.Booked.Leg}", fee.Leg.Request.Window.From.UnixMs,
        fee.Trip.ProposedAt.UnixMs).FirstOrDefault();

    /// <summary>Saves a leg's watch. Null deletes it.</summary>
    public static int Save(SqliteConnection db, LegId leg, LegWatch? watch) => watch is null
        ? db.Execute("DELETE FROM station_watches WHERE leg = ?1", leg.ToString())
        : db.Execute(
            "INSERT INTO station_watches VALUES (?1, ?2, ?3, ?4) "
            + "ON CONFLICT DO UPDATE SET usable_at = ?2, denied = ?3, moved_for = ?4",
            leg.ToString(), watch.UsableAt.UnixMs, OrNull(watch.Denied),
            watch.Excuse == LegExcuse.None ? DBNull.Value : (int)watch.Excuse);

    private static LegWatch WatchOf(SqliteDataReader row) => new(
        new Timestamp(row.GetInt64(1)), ReasonOf(row, 2),
        LegWatch.ReadExcuse(row.IsDBNull(3) ? null : row.GetInt64(3)));

    private static BreakReason? ReasonOf(SqliteDataReader row, int column) =>
        row.IsDBNull(column) ? null : (BreakReason)row.GetInt32(column);

    private static object OrNull(BreakReason? reason) => (object?)(int?)reason ?? DBNull.Value;
}
