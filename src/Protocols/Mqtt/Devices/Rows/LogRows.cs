using Microsoft.Data.Sqlite;
using Tomada.DeviceApi;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Rows;

/// <summary>
/// The log of local truth: what devices said, and what the company did that is on no ledger
/// (<see cref="EventTopic"/>), in one order. Messages of devices go when they are older than the
/// newest <see cref="BrokerLimits.LogRowsMax"/> rows, those about sessions when
/// <see cref="BrokerLimits.SessionRowsMax"/> newer ones of their kind are there. One writer.
/// </summary>
/// <param name="findMoment">Returns the ledger's height and time for a new row.</param>
internal sealed class LogRows(Func<LogMoment>? findMoment)
{
    private const string Table = "device_log";
    private const string SessionsFrom = "session/";
    private const string SessionsTo = "session0";
    private const string Columns =
        "SELECT sequence, height, ledger_ms, device, topic, bytes, sha256 FROM device_log ";

    private long _prunedTo;
    private long? _sessionRows;

    public long RowsMax { get; set; } = BrokerLimits.LogRowsMax;

    public long SessionRowsMax { get; set; } = BrokerLimits.SessionRowsMax;

    public void Write(SqliteConnection connection, LoggedMessage message)
    {
        LogMoment? moment = findMoment?.Invoke();
        connection.Execute(
            "INSERT INTO device_log (device, topic, bytes, sha256, height, ledger_ms) "
            + "VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
            message.Device, message.Topic, message.Payload,
            RowHash.Of(Table, KeyOf(message), message.Payload),
            (object?)moment?.Height ?? DBNull.Value,
            (object?)moment?.LedgerNow.UnixMs ?? DBNull.Value);
    }

    /// <summary>Takes away what is too old.</summary>
    /// <param name="connection">Of the write.</param>
    /// <param name="written">What this write added.</param>
    /// <returns>Rows that went.</returns>
    public int Prune(SqliteConnection connection, IEnumerable<LoggedMessage> written) =>
        PruneAll(connection) + PruneSessions(connection, written.Count(
            each => each.Topic.StartsWith(SessionsFrom, StringComparison.Ordinal)));

    /// <summary>Messages on a topic, oldest first.</summary>
    public static List<LoggedMessage> Read(SqliteConnection connection, string topic) =>
        connection.Select(
            "SELECT device, topic, bytes, sha256 FROM device_log WHERE topic = ?1 "
            + "ORDER BY sequence",
            ReadMessage,
            topic);

    /// <summary>What the company did, oldest first.</summary>
    public static List<LoggedMessage> ReadEvents(SqliteConnection connection) =>
        connection.Select(
            "SELECT device, topic, bytes, sha256 FROM device_log "
            + "WHERE topic >= ?1 AND topic < ?2 ORDER BY sequence",
            ReadMessage,
            EventTopic.From,
            EventTopic.To);

    public static bool HasEvents(SqliteConnection connection) => connection.Select(
        "SELECT 1 FROM device_log WHERE topic >= ?1 AND topic < ?2 LIMIT 1",
        row => row.GetInt32(0), EventTopic.From, EventTopic.To).Count > 0;

    /// <summary>Rows with their place and moment.</summary>
    /// <param name="connection">Of the read.</param>
    /// <param name="which">What follows the table's name in the query.</param>
    /// <param name="values">Its parameters.</param>
    public static List<LoggedRow> ReadRows(
        SqliteConnection connection, string which, params ReadOnlySpan<object> values) =>
        connection.Select(
            Columns + which,
            row =>
            {
                LoggedMessage message = new(row.GetString(3), row.GetString(4), row.Blob(5));
                RowHash.Check(Table, KeyOf(message), message.Payload, row.Blob(6));
                LogMoment? moment = row.IsDBNull(1)
                    ? null
                    : new LogMoment(row.GetInt64(1), new Timestamp(row.GetInt64(2)));
                return new LoggedRow(row.GetInt64(0), moment, message);
            },
            values);

    /// <summary>
    /// Sessions of which there are messages, by the first of them, with the ledger time of the last
    /// one; null when no row knows it.
    /// </summary>
    public static IEnumerable<(SessionId Id, Timestamp? Last)> ReadSessions(
        SqliteConnection connection) => connection.Select(
            "SELECT topic, max(ledger_ms) FROM device_log WHERE topic >= ?1 AND topic < ?2 "
            + "GROUP BY topic ORDER BY min(sequence)",
            row => (
                Topic: UpTopic.TryParse(row.GetString(0), out UpTopic? topic) ? topic : null,
                Last: row.IsDBNull(1) ? (Timestamp?)null : new Timestamp(row.GetInt64(1))),
            SessionsFrom,
            SessionsTo)
        .Where(each => each.Topic is UpTopic.Session)
        .Select(each => (((UpTopic.Session)each.Topic!).Id, each.Last));

    /// <summary>How high the ledger was at a device's first row on a topic.</summary>
    public static long? FindHeight(SqliteConnection connection, string device, string topic) =>
        connection.Select<long?>(
            "SELECT height FROM device_log WHERE topic = ?1 AND device = ?2 ORDER BY sequence",
            row => row.IsDBNull(0) ? null : row.GetInt64(0),
            topic,
            device).FirstOrDefault();

    public static void Remove(SqliteConnection connection, string device, string topic) =>
        connection.Execute(
            "DELETE FROM device_log WHERE topic = ?1 AND device = ?2", topic, device);

    /// <summary>The place of the newest row; 0 when there is none.</summary>
    public static long Newest(SqliteConnection connection) => connection.Select(
        "SELECT coalesce(max(sequence), 0) FROM device_log", row => row.GetInt64(0))[0];

    /// <summary>A device's first rows between two places; no index helps, all are looked at.
    /// </summary>
    public static List<(long Sequence, string Topic)> Find(
        SqliteConnection connection, string device, long after, long upTo, int max) =>
        connection.Select(
            "SELECT sequence, topic FROM device_log WHERE sequence > ?1 AND sequence <= ?2 "
            + "AND device = ?3 ORDER BY sequence LIMIT ?4",
            row => (row.GetInt64(0), row.GetString(1)),
            after, upTo, device, max);

    public static void Remove(SqliteConnection connection, long sequence) =>
        connection.Execute("DELETE FROM device_log WHERE sequence = ?1", sequence);

    /// <summary>Each range is looked at once: what stays in it is not looked at again.</summary>
    private int PruneAll(SqliteConnection connection)
    {
        long to = Newest(connection) - RowsMax;
        if (to <= _prunedTo)
        {
            return 0;
        }

        int pruned = connection.Execute(
            "DELETE FROM device_log WHERE sequence > ?1 AND sequence <= ?2 "
            + "AND NOT (topic >= ?3 AND topic < ?4) AND NOT (topic >= ?5 AND topic < ?6)",
            _prunedTo, to, EventTopic.From, EventTopic.To, SessionsFrom, SessionsTo);
        _prunedTo = to;
        return pruned;
    }

    /// <summary>
    /// They are counted once and then along; some more than the bound may stand, so that the oldest
    /// are not looked for at every write.
    /// </summary>
    private int PruneSessions(SqliteConnection connection, int written)
    {
        long rows = _sessionRows is { } before
            ? before + written
            : connection.Select(
                "SELECT count(*) FROM device_log WHERE topic >= ?1 AND topic < ?2",
                row => row.GetInt64(0),
                SessionsFrom,
                SessionsTo)[0];
        int pruned = rows <= SessionRowsMax + (SessionRowsMax / 100)
            ? 0
            : connection.Execute(
                "DELETE FROM device_log WHERE sequence IN (SELECT sequence FROM device_log "
                + "WHERE topic >= ?1 AND topic < ?2 ORDER BY sequence LIMIT ?3)",
                SessionsFrom, SessionsTo, rows - SessionRowsMax);
        _sessionRows = rows - pruned;
        return pruned;
    }

    private static LoggedMessage ReadMessage(SqliteDataReader row)
    {
        LoggedMessage message = new(row.GetString(0), row.GetString(1), row.Blob(2));
        RowHash.Check(Table, KeyOf(message), message.Payload, row.Blob(3));
        return message;
    }

    private static string KeyOf(LoggedMessage message) => $"{message.Device} {message.Topic}";
}
