using Microsoft.Data.Sqlite;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Cpo.Reservations;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Reservations;

/// <summary>A RESERVE_NOW or a booking. It is stored before it is sent.</summary>
/// <param name="Id">Its <c>reservation_id</c> or <c>request_id</c>.</param>
/// <param name="Leg">The leg that it holds the EVSE for.</param>
/// <param name="Connection">The connection's name.</param>
/// <param name="Evse">The EVSE.</param>
/// <param name="Home">The eMSP.</param>
/// <param name="BookingLocation">Present for a booking.</param>
/// <param name="Window">The ledger times that were last requested.</param>
/// <param name="IsHeld">Whether the backend has confirmed it.</param>
/// <param name="Rejection">The result or status with which the backend rejected or ended it.
/// </param>
internal sealed record EvseLock(
    string Id, LegId Leg, string Connection, EvseId Evse, CompanyId Home, string? BookingLocation,
    TimeWindow Window, bool IsHeld = false, string? Rejection = null)
{
    public bool IsBooking => BookingLocation is not null;
}

/// <summary>Stores what the ledger does not know about reservations at a backend.</summary>
internal static class KeptLegRows
{
    private const string SelectLocks =
        "SELECT id, leg, connection, evse, home, booking_location, starts_at, ends_at, is_held, "
        + "rejection FROM evse_locks WHERE ";

    public static StoreExtension Tables { get; } = new("kept-legs", [
        """
        -- All times are ledger times. denied is a BreakReason.
        CREATE TABLE leg_watches (
            leg TEXT PRIMARY KEY, usable_at INTEGER NOT NULL, denied INTEGER) WITHOUT ROWID;

        -- A released lock waits in the outbox for its cancellation.
        CREATE TABLE evse_locks (
            id TEXT PRIMARY KEY COLLATE NOCASE, leg TEXT NOT NULL, connection TEXT NOT NULL,
            evse TEXT NOT NULL, home TEXT NOT NULL, booking_location TEXT,
            starts_at INTEGER NOT NULL, ends_at INTEGER NOT NULL, is_held INTEGER NOT NULL,
            rejection TEXT, booking TEXT COLLATE NOCASE, is_released INTEGER NOT NULL);
        CREATE INDEX evse_locks_leg ON evse_locks (leg);
        CREATE INDEX evse_locks_booking ON evse_locks (booking) WHERE booking IS NOT NULL;
        """,
        "ALTER TABLE leg_watches ADD COLUMN moved_for INTEGER;",
    ]);

    /// <summary>Lists the legs that have a lock that is not released.</summary>
    public static List<LegId> ListLegs(SqliteConnection db) => db.Select(
        "SELECT DISTINCT leg FROM evse_locks WHERE is_released = 0",
        row => LegId.Parse(row.GetString(0)));

    /// <summary>Moves the watches that releases up to 1.4 stored here to the node's table. After
    /// a crash in between, the copy is repeated.</summary>
    public static void MoveWatches(Database database, LegWatches watches)
    {
        if (database.Read(db => LegWatches.Read(db, "leg_watches")) is { Count: > 0 } open)
        {
            watches.Import(open);
            database.Write(db => db.Execute("DELETE FROM leg_watches"));
        }
    }

    /// <summary>Lists a leg's locks that are not released.</summary>
    public static List<EvseLock> ListLocks(SqliteConnection db, LegId leg) =>
        db.Select(SelectLocks + "leg = ?1 AND is_released = 0", ReadLock, leg.ToString());

    /// <summary>Finds a lock by the node's ID, or a booking by the backend's ID.</summary>
    public static EvseLock? FindLock(SqliteConnection db, string connection, string id) =>
        db.Select(
            SelectLocks + "connection = ?1 AND (id = ?2 OR booking = ?2)", ReadLock, connection, id)
        .FirstOrDefault();

    /// <summary>Adds a lock, or changes its window.</summary>
    public static void Save(SqliteConnection db, EvseLock sent) => db.Execute(
        "INSERT INTO evse_locks VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, 0, NULL, NULL, 0) "
        + "ON CONFLICT DO UPDATE SET ends_at = ?8",
        sent.Id, sent.Leg.ToString(), sent.Connection, sent.Evse.ToString(), sent.Home.Value,
        CardTables.OrNull(sent.BookingLocation), sent.Window.From.UnixMs, sent.Window.Until.UnixMs);

    public static void SetResult(SqliteConnection db, string id, bool isHeld, string? rejection) =>
        db.Execute(
            "UPDATE evse_locks SET is_held = ?2, rejection = ?3 WHERE id = ?1",
            id, isHeld, CardTables.OrNull(rejection));

    public static void SetBooking(SqliteConnection db, string id, string booking) =>
        db.Execute("UPDATE evse_locks SET booking = ?2 WHERE id = ?1", id, booking);

    public static void SetReleased(SqliteConnection db, string id) =>
        db.Execute("UPDATE evse_locks SET is_released = 1 WHERE id = ?1", id);

    public static void DeleteLock(SqliteConnection db, string id) =>
        db.Execute("DELETE FROM evse_locks WHERE id = ?1", id);

    public static void DeleteLocks(SqliteConnection db, string connection) =>
        db.Execute("DELETE FROM evse_locks WHERE connection = ?1", connection);

    private static EvseLock ReadLock(SqliteDataReader row) => new(
        row.GetString(0), LegId.Parse(row.GetString(1)), row.GetString(2),
        EvseId.Parse(row.GetString(3)), CompanyId.Parse(row.GetString(4)), row.TextOrNull(5),
        new TimeWindow(new Timestamp(row.GetInt64(6)), new Timestamp(row.GetInt64(7))),
        row.GetBoolean(8), row.TextOrNull(9));
}
