using Microsoft.Data.Sqlite;
using Tomada.DeviceApi;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Rows;

/// <summary>
/// Reservations of cars, their trips, and how those ended that have left the ledger's state. One
/// goes, with its log rows, when the device has <see cref="DeviceStore.HistoryMax"/> newer ones
/// that ended.
/// </summary>
internal static class ReservationRows
{
    private const string Table = "device_reservations";
    private const string Ends = "device_reservations end";
    private const string Columns =
        "SELECT device, id, trip, bytes, sha256, end_bytes, end_sha256 FROM device_reservations";

    public static LoggedMessage EventOf(string device, MessageId id, byte[] legs) =>
        new(device, EventTopic.Reservation + id, legs);

    public static LoggedMessage TripOf(string device, MessageId id, TripId trip) =>
        new(device, EventTopic.Trip + id, trip.Digest.ToArray());

    public static LoggedMessage EndOf(KeptReservation kept, byte[] end) =>
        new(kept.Device, EventTopic.End + kept.Request, end);

    /// <summary>Does what a row of the log says, when it is about a reservation.</summary>
    public static bool TryApply(SqliteConnection connection, LoggedMessage message)
    {
        bool isNew =
            EventTopic.TryReadId(message.Topic, EventTopic.Reservation, out MessageId reserved);
        if (isNew || EventTopic.TryReadId(message.Topic, EventTopic.Itinerary, out reserved))
        {
            connection.Execute(
                isNew
                    ? "INSERT INTO device_reservations (device, id, bytes, sha256) "
                        + "VALUES (?1, ?2, ?3, ?4)"
                    : "UPDATE device_reservations SET bytes = ?3, sha256 = ?4 "
                        + "WHERE device = ?1 AND id = ?2",
                message.Device, reserved.ToString(), message.Payload, RowHash.Of(
                    Table, KeyOf(message.Device, reserved), message.Payload));
            return true;
        }

        if (EventTopic.TryReadId(message.Topic, EventTopic.Trip, out MessageId trip))
        {
            connection.Execute(
                "UPDATE device_reservations SET trip = ?3 WHERE device = ?1 AND id = ?2",
                message.Device, trip.ToString(), message.Payload);
            return true;
        }

        if (EventTopic.TryReadId(message.Topic, EventTopic.End, out MessageId ended))
        {
            connection.Execute(
                "UPDATE device_reservations SET end_bytes = ?3, end_sha256 = ?4 "
                + "WHERE device = ?1 AND id = ?2",
                message.Device, ended.ToString(), message.Payload,
                RowHash.Of(Ends, KeyOf(message.Device, ended), message.Payload));
            ForgetOldest(connection, message.Device);
            return true;
        }

        return false;
    }

    public static KeptReservation? Find(
        SqliteConnection connection, string device, MessageId id) =>
        connection.Select(
            Columns + " WHERE device = ?1 AND id = ?2", Read, device, id.ToString())
            .FirstOrDefault();

    public static KeptReservation? Find(SqliteConnection connection, TripId trip) =>
        connection.Select(Columns + " WHERE trip = ?1", Read, trip.Digest.ToArray())
            .FirstOrDefault();

    /// <summary>A device's reservations that became trips, the newest first.</summary>
    public static List<KeptReservation> ReadTrips(
        SqliteConnection connection, string device, int max) => connection.Select(
        Columns + " WHERE device = ?1 AND trip IS NOT NULL ORDER BY sequence DESC LIMIT ?2",
        Read, device, max);

    /// <summary>Those whose trips have no kept end yet, the oldest first.</summary>
    public static List<KeptReservation> ReadOpen(SqliteConnection connection) =>
        connection.Select(
            Columns + " WHERE trip IS NOT NULL AND end_bytes IS NULL ORDER BY sequence", Read);

    /// <summary>The log rows that make these rows, oldest first.</summary>
    public static IEnumerable<LoggedMessage> ToEvents(SqliteConnection connection)
    {
        foreach (KeptReservation each in connection.Select(Columns + " ORDER BY sequence", Read))
        {
            yield return EventOf(each.Device, each.Request, each.Legs);
            if (each.Trip is { } trip)
            {
                yield return TripOf(each.Device, each.Request, trip);
            }

            if (each.End is { } end)
            {
                yield return EndOf(each, end);
            }
        }
    }

    /// <summary>One reservation, with the rows of the log that make it.</summary>
    public static void Erase(SqliteConnection connection, string device, MessageId id)
    {
        connection.Execute(
            "DELETE FROM device_reservations WHERE device = ?1 AND id = ?2", device, id.ToString());
        LogRows.Remove(connection, device, EventTopic.Reservation + id);
        LogRows.Remove(connection, device, EventTopic.Trip + id);
        LogRows.Remove(connection, device, EventTopic.Itinerary + id);
        LogRows.Remove(connection, device, EventTopic.End + id);
    }

    public static void Clear(SqliteConnection connection) =>
        connection.Execute("DELETE FROM device_reservations");

    /// <summary>Every row as a text, in an order of their own.</summary>
    public static List<string> Dump(SqliteConnection connection) => connection.Select(
        "SELECT device || ' ' || id || ' ' || coalesce(hex(trip), '') || ' ' || hex(bytes) "
        + "|| hex(sha256) || coalesce(' ' || hex(end_bytes) || hex(end_sha256), '') "
        + "FROM device_reservations ORDER BY sequence",
        row => row.GetString(0));

    private static void ForgetOldest(SqliteConnection connection, string device)
    {
        foreach (string old in connection.Select(
            "SELECT id FROM device_reservations WHERE device = ?1 AND end_bytes IS NOT NULL "
            + "ORDER BY sequence DESC LIMIT -1 OFFSET ?2",
            row => row.GetString(0),
            device,
            DeviceStore.HistoryMax))
        {
            Erase(connection, device, MessageId.Parse(old));
        }
    }

    private static KeptReservation Read(SqliteDataReader row)
    {
        string device = row.GetString(0);
        MessageId id = MessageId.Parse(row.GetString(1));
        TripId? trip = row.IsDBNull(2) ? null : new TripId(new Digest(row.Blob(2)));
        string key = KeyOf(device, id);
        byte[] legs = RowHash.Check(Table, key, row.Blob(3), row.Blob(4));
        byte[]? end = row.IsDBNull(5)
            ? null
            : RowHash.Check(Ends, key, row.Blob(5), row.Blob(6));
        return new KeptReservation(device, id, legs, trip, end);
    }

    private static string KeyOf(string device, MessageId id) => $"{device} {id}";
}
