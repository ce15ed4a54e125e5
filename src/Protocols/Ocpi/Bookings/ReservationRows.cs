using Microsoft.Data.Sqlite;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Bookings;

/// <summary>A reservation with its place in the database.</summary>
/// <param name="Number">Its position in the order of creation; 0 before it is stored.</param>
/// <param name="Connection">The name of the backend's connection.</param>
/// <param name="Updated">The wall time of the last change that the backend can see.</param>
/// <param name="Value">The reservation.</param>
internal sealed record ReservationRow(
    long Number, string Connection, DateTimeOffset Updated, Reservation Value);

/// <summary>The tables of the backends' reservations in ocpi.db.</summary>
internal static class ReservationRows
{
    private const string Columns = "SELECT number, connection, updated, data FROM reservations ";

    private const string InPeriod =
        "WHERE connection = ?1 AND kind = 1 AND updated >= ?2 AND updated < ?3 ";

    // A replaced leg keeps its row, because its no-show fee can come later.
    public static StoreExtension Tables { get; } = new("reservations", [
        """
        CREATE TABLE reservations (
            number INTEGER PRIMARY KEY AUTOINCREMENT, connection TEXT NOT NULL,
            kind INTEGER NOT NULL, id TEXT COLLATE NOCASE, trip TEXT COLLATE NOCASE,
            updated INTEGER NOT NULL, is_open INTEGER NOT NULL, due INTEGER,
            keep_until INTEGER NOT NULL, data BLOB NOT NULL);
        CREATE UNIQUE INDEX reservations_id ON reservations (connection, kind, id);
        CREATE INDEX reservations_updated ON reservations (connection, kind, updated);
        CREATE INDEX reservations_trip ON reservations (trip) WHERE trip IS NOT NULL;
        CREATE INDEX reservations_open ON reservations (number) WHERE is_open;
        CREATE INDEX reservations_due ON reservations (due) WHERE due IS NOT NULL;
        CREATE INDEX reservations_kept ON reservations (keep_until);
        CREATE TABLE reservation_legs (
            secret_hash BLOB PRIMARY KEY, reservation INTEGER NOT NULL, leg TEXT,
            stop BLOB NOT NULL);
        CREATE INDEX reservation_legs_leg ON reservation_legs (leg);
        CREATE INDEX reservation_legs_reservation ON reservation_legs (reservation);
        """,
        """
        -- A rejected reservation has ended without ever having a leg.
        ALTER TABLE reservations ADD COLUMN is_rejected INTEGER NOT NULL DEFAULT 0;
        CREATE INDEX reservations_rejected ON reservations (connection, number) WHERE is_rejected;
        """,
        """
        -- A leg is settled once its trip has left the state and its no-show fee, if any, is noted.
        ALTER TABLE reservation_legs ADD COLUMN is_settled INTEGER NOT NULL DEFAULT 0;
        CREATE INDEX reservation_legs_unsettled ON reservation_legs (leg) WHERE NOT is_settled;
        """,
    ]);

    public static ReservationRow? Find(SqliteConnection db, long number) =>
        db.Select(Columns + "WHERE number = ?1", Read, number).FirstOrDefault();

    public static ReservationRow? Find(
        SqliteConnection db, string connection, ReservationKind kind, string id) => db.Select(
        Columns + "WHERE connection = ?1 AND kind = ?2 AND id = ?3", Read,
        connection, (int)kind, id).FirstOrDefault();

    public static ReservationRow? FindBySecret(SqliteConnection db, Digest hash) => db.Select(
        Columns + "JOIN reservation_legs ON number = reservation WHERE secret_hash = ?1", Read,
        hash.ToArray()).FirstOrDefault();

    public static ReservedStop? FindStop(SqliteConnection db, LegId leg) => db.Select(
        "SELECT stop FROM reservation_legs WHERE leg = ?1",
        row => ReservedStop.Codec.Decode(row.Blob(0)), leg.ToString()).FirstOrDefault();

    public static List<LegId> ListUnsettled(SqliteConnection db) => db.Select(
        "SELECT leg FROM reservation_legs WHERE NOT is_settled AND leg IS NOT NULL",
        row => LegId.Parse(row.GetString(0)));

    public static void Settle(SqliteConnection db, LegId leg) =>
        db.Execute("UPDATE reservation_legs SET is_settled = 1 WHERE leg = ?1", leg.ToString());

    /// <summary>Lists the bookings of a trip in driving order.</summary>
    public static List<ReservationRow> ListTrip(
        SqliteConnection db, string connection, string trip) => db.Select(
        Columns + "WHERE trip = ?2 AND +connection = ?1 ORDER BY number", Read, connection, trip);

    /// <summary>Lists the numbers of the reservations that are open or being changed.</summary>
    /// <param name="db">The database.</param>
    /// <param name="connection">A connection; by default all.</param>
    public static List<long> ListOpen(SqliteConnection db, string connection = "") => db.Select(
        "SELECT number FROM reservations WHERE is_open AND ?1 IN ('', connection)",
        row => row.GetInt64(0), connection);

    public static List<ReservationRow> ListDue(SqliteConnection db, Timestamp wallNow) => db.Select(
        Columns + "WHERE due <= ?1 ORDER BY due LIMIT ?2", Read,
        wallNow.UnixMs, BookingLimits.BatchMax);

    /// <summary>Lists a page of bookings and, if there is one, the first of the next.</summary>
    public static (List<ReservationRow> Rows, long Total) ListBookings(
        SqliteConnection db, string connection, PageQuery page, long after)
    {
        long from = page.From?.ToUnixTimeMilliseconds() ?? 0;
        long to = page.To?.ToUnixTimeMilliseconds() ?? long.MaxValue;
        return (
            db.Select(
                Columns + InPeriod + "AND number > ?4 ORDER BY number LIMIT ?5 OFFSET ?6", Read,
                connection, from, to, after, page.Limit + 1, page.Offset),
            db.Select(
                "SELECT count(*) FROM reservations " + InPeriod, row => row.GetInt64(0),
                connection, from, to)[0]);
    }

    /// <summary>Stores a reservation, and returns its number.</summary>
    public static long Put(SqliteConnection db, ReservationRow row, DateTimeOffset keepUntil)
    {
        Reservation value = row.Value;
        bool isOpen = value.IsOpen || value.Change is not null;
        long number = db.Select(
            """
            INSERT INTO reservations
            VALUES (nullif(?1, 0), ?2, ?3, ?4, nullif(?5, ''), ?6, ?7, nullif(?8, -1), ?9, ?10, ?11)
            ON CONFLICT (number) DO UPDATE
            SET updated = ?6, is_open = ?7, due = nullif(?8, -1), keep_until = ?9, data = ?10,
                is_rejected = ?11
            RETURNING number
            """,
            read => read.GetInt64(0),
            row.Number, row.Connection, (int)value.Kind, value.Id, value.TripId ?? "",
            row.Updated.ToUnixTimeSeconds() * 1_000, isOpen,
            value.DueAt?.UnixMs ?? -1, keepUntil.ToUnixTimeMilliseconds(),
            Reservation.Codec.Encode(value), !isOpen && value.Stop.Leg is null)[0];
        PutStop(db, number, value.Stop);
        if (value is { Change: { } change, IsExtending: false })
        {
            PutStop(db, number, change);
        }

        return number;
    }

    /// <summary>Lets a new reservation use the ID of one that has ended.</summary>
    public static void ReleaseId(SqliteConnection db, long number) =>
        db.Execute("UPDATE reservations SET id = NULL WHERE number = ?1", number);

    public static List<long> ListExpired(SqliteConnection db, Timestamp wallNow) => db.Select(
        "SELECT number FROM reservations WHERE keep_until < ?1 AND NOT is_open LIMIT ?2",
        row => row.GetInt64(0), wallNow.UnixMs, BookingLimits.BatchMax);

    /// <summary>Deletes a connection's oldest rejected reservations beyond the limit.</summary>
    public static void TrimRejected(SqliteConnection db, string connection) => Delete(db, db.Select(
        "SELECT number FROM reservations WHERE connection = ?1 AND is_rejected "
        + "ORDER BY number DESC LIMIT ?2 OFFSET ?3",
        row => row.GetInt64(0), connection, BookingLimits.BatchMax, BookingLimits.RejectedMax));

    public static List<long> ListOf(SqliteConnection db, string connection) => db.Select(
        "SELECT number FROM reservations WHERE connection = ?1", row => row.GetInt64(0),
        connection);

    public static void Delete(SqliteConnection db, IEnumerable<long> numbers)
    {
        foreach (long number in numbers)
        {
            db.Execute("DELETE FROM reservation_legs WHERE reservation = ?1", number);
            db.Execute("DELETE FROM reservations WHERE number = ?1", number);
        }
    }

    private static void PutStop(SqliteConnection db, long number, ReservedStop stop) => db.Execute(
        """
        INSERT INTO reservation_legs VALUES (?1, ?2, nullif(?3, ''), ?4, 0)
        ON CONFLICT DO UPDATE SET leg = coalesce(nullif(?3, ''), leg), stop = ?4
        """,
        stop.Terms.SecretHash.ToArray(), number, stop.Leg?.ToString() ?? "",
        ReservedStop.Codec.Encode(stop));

    private static ReservationRow Read(SqliteDataReader row) => new(
        row.GetInt64(0), row.GetString(1), DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(2)),
        Reservation.Codec.Decode(row.Blob(3)));
}
