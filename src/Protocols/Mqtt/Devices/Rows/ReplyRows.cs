using System.Buffers.Binary;
using Microsoft.Data.Sqlite;
using Tomada.DeviceApi;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Rows;

/// <summary>Replies to requests of devices; they go after a day, and their log rows too.</summary>
internal static class ReplyRows
{
    private const string Table = "device_replies";
    private const int HeaderSize = 8 + Digest.Size;

    public static LoggedMessage EventOf(
        string device, MessageId id, KeptReply reply, Timestamp wallNow) =>
        new(
            device, EventTopic.Reply + id, Encode(wallNow, reply.BodyHash, reply.Reply ?? []));

    /// <summary>Does what a row of the log says, when it is about a reply.</summary>
    public static bool TryApply(SqliteConnection connection, LoggedMessage message)
    {
        if (!EventTopic.TryReadId(message.Topic, EventTopic.Reply, out MessageId id))
        {
            return false;
        }

        long atMs = BinaryPrimitives.ReadInt64BigEndian(message.Payload);
        byte[] bytes = message.Payload[HeaderSize..];
        Forget(connection, atMs - (long)DeviceLimits.ReplyKept.TotalMilliseconds);
        connection.Execute(
            "INSERT OR REPLACE INTO device_replies VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
            message.Device, id.ToString(), atMs, message.Payload[8..HeaderSize], bytes,
            RowHash.Of(Table, KeyOf(message.Device, id), bytes));
        return true;
    }

    public static KeptReply? Find(SqliteConnection connection, string device, MessageId id) =>
        connection.Select(
            "SELECT body_hash, bytes, sha256 FROM device_replies WHERE device = ?1 AND id = ?2",
            row => new KeptReply(
                new Digest(row.Blob(0)),
                RowHash.Check(Table, KeyOf(device, id), row.Blob(1), row.Blob(2))
                    is { Length: > 0 } reply ? reply : null),
            device,
            id.ToString()).FirstOrDefault();

    public static Timestamp? FindTime(SqliteConnection connection, string device, MessageId id) =>
        connection.Select<Timestamp?>(
            "SELECT at_ms FROM device_replies WHERE device = ?1 AND id = ?2",
            row => new Timestamp(row.GetInt64(0)),
            device,
            id.ToString()).FirstOrDefault();

    /// <summary>The log rows that make these rows, oldest first.</summary>
    public static List<LoggedMessage> ToEvents(SqliteConnection connection) => connection.Select(
        "SELECT device, id, at_ms, body_hash, bytes FROM device_replies ORDER BY at_ms",
        row => new LoggedMessage(
            row.GetString(0),
            EventTopic.Reply + row.GetString(1),
            Encode(new Timestamp(row.GetInt64(2)), new Digest(row.Blob(3)), row.Blob(4))));

    /// <summary>Whether a request of the last day still lacks its final reply.</summary>
    public static bool IsWorkedOn(SqliteConnection connection, string device, Timestamp wallNow) =>
        connection.Select(
            "SELECT 1 FROM device_replies WHERE device = ?1 AND length(bytes) = 0 AND at_ms >= ?2",
            row => row.GetInt32(0),
            device,
            wallNow.UnixMs - (long)DeviceLimits.ReplyKept.TotalMilliseconds).Count > 0;

    /// <summary>One reply, with the rows of the log that make it.</summary>
    public static void Erase(SqliteConnection connection, string device, MessageId id)
    {
        connection.Execute(
            "DELETE FROM device_replies WHERE device = ?1 AND id = ?2", device, id.ToString());
        LogRows.Remove(connection, device, EventTopic.Reply + id);
        LogRows.Remove(connection, device, EventTopic.Transaction + id);
    }

    public static void Clear(SqliteConnection connection) =>
        connection.Execute("DELETE FROM device_replies");

    /// <summary>Every row as a text, in an order of their own.</summary>
    public static List<string> Dump(SqliteConnection connection) => connection.Select(
        "SELECT device || ' ' || id || ' ' || at_ms || ' ' || hex(body_hash) || hex(bytes) "
        + "|| hex(sha256) FROM device_replies ORDER BY device, id",
        row => row.GetString(0));

    public static bool HasOlder(SqliteConnection connection, long beforeMs) => connection.Number(
        "SELECT EXISTS (SELECT 1 FROM device_replies WHERE at_ms < ?1)", beforeMs) == 1;

    /// <summary>Deletes the replies from before a time, and returns their number.</summary>
    public static int Forget(SqliteConnection connection, long beforeMs)
    {
        List<(string, string)> found = connection.Select(
            "SELECT device, id FROM device_replies WHERE at_ms < ?1",
            row => (row.GetString(0), row.GetString(1)),
            beforeMs);
        foreach ((string device, string old) in found)
        {
            Erase(connection, device, MessageId.Parse(old));
        }

        return found.Count;
    }

    private static byte[] Encode(Timestamp at, Digest bodyHash, byte[] reply)
    {
        byte[] bytes = new byte[HeaderSize + reply.Length];
        BinaryPrimitives.WriteInt64BigEndian(bytes, at.UnixMs);
        bodyHash.CopyTo(bytes.AsSpan(8));
        reply.CopyTo(bytes, HeaderSize);
        return bytes;
    }

    private static string KeyOf(string device, MessageId id) => $"{device} {id}";
}
