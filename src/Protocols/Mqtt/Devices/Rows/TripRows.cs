using Microsoft.Data.Sqlite;
using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Rows;

/// <summary>What the log says of one trip.</summary>
internal static class TripRows
{
    /// <summary>Rows that are read for each kind of message of a time line.</summary>
    private const int RowsMax = 10_000;

    /// <inheritdoc cref="DeviceStore.ReadTrip"/>
    public static (IReadOnlyList<LoggedRow> Rows, bool IsCut) Read(
        SqliteConnection connection, TripId trip, IReadOnlyList<string> evses, long fromHeight)
    {
        List<List<LoggedRow>> parts =
        [
            // '.' follows '-' in the order of texts.
            LogRows.ReadRows(
                connection,
                "WHERE topic >= ?1 AND topic < ?2 ORDER BY sequence LIMIT ?3",
                $"session/{trip}-", $"session/{trip}.", RowsMax),
        ];
        if (ReservationRows.Find(connection, trip) is { } kept)
        {
            foreach (string topic in (string[])
                [EventTopic.Reservation, EventTopic.Trip, EventTopic.Reply])
            {
                parts.Add(LogRows.ReadRows(
                    connection,
                    "WHERE topic = ?1 AND device = ?2 ORDER BY sequence LIMIT ?3",
                    topic + kept.Request, kept.Device, RowsMax));
            }

            parts.Add(RequestsOf(connection, kept, trip));
        }

        foreach (string evse in evses)
        {
            parts.Add(LogRows.ReadRows(
                connection,
                "WHERE topic = ?1 AND height >= ?2 ORDER BY sequence LIMIT ?3",
                new UpTopic.EvseState(evse).Path, fromHeight, RowsMax));
        }

        return (
            [.. parts.SelectMany(part => part).OrderBy(row => row.Sequence)],
            parts.Exists(part => part.Count == RowsMax));
    }

    /// <summary>What the car asked: the reservation itself, and the receipt.</summary>
    private static List<LoggedRow> RequestsOf(
        SqliteConnection connection, KeptReservation kept, TripId trip) =>
    [
        .. Newest(connection, kept.Device, RequestOp.Reserve)
            .Concat(Newest(connection, kept.Device, RequestOp.Replace))
            .Concat(Newest(connection, kept.Device, RequestOp.Charge))
            .Where(row => Envelope.TryDecode(row.Message.Payload, out Envelope? said, out _)
                && said.Id == kept.Request),
        .. Newest(connection, kept.Device, RequestOp.Receipt)
            .Where(row => Envelope.TryDecode(row.Message.Payload, out Envelope? said, out _)
                && said.TryRead(out ReceiptRequest? asked, out _) && asked.Trip == trip),
    ];

    private static List<LoggedRow> Newest(
        SqliteConnection connection, string device, RequestOp op) => LogRows.ReadRows(
        connection,
        "WHERE topic = ?1 AND device = ?2 ORDER BY sequence DESC LIMIT ?3",
        new UpTopic.Request(op).Path, device, RowsMax);
}
