using Microsoft.Data.Sqlite;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Node.Common.Work;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Devices.Rows;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Devices;

/// <summary>
/// Deletes what cars have sent once nothing needs it: queries after a few days, and reservations
/// with their itineraries when their receipts go. Votes wait for the database's writer, so a reader
/// searches the log, and rows go in small writes.
/// </summary>
internal sealed class CarRetention(Database file, int rowsMax = CarEraser.RowsMax)
{
    // Rows of the first release have no time. They are older than a later row that is old.
    private const string IsOld = "ifnull(ledger_ms < ?3, sequence < ?4)";

    private const string IsMessage = "topic NOT GLOB 'node/*'";

    private const string IsEndedReservation =
        $"""
        topic GLOB '{EventTopic.Reservation}*' AND NOT EXISTS (
          SELECT 1 FROM device_log later WHERE later.device = log.device AND later.ledger_ms >= ?3
            AND later.topic = replace(log.topic, '{EventTopic.Reservation}', '{EventTopic.End}'))
        """;

    /// <summary>The requests that a trip's timeline shows.</summary>
    private static readonly string s_tripTopics = string.Join(
        ", ",
        from op in (RequestOp[])
            [RequestOp.Reserve, RequestOp.Replace, RequestOp.Charge, RequestOp.Receipt]
        select $"'{new UpTopic.Request(op).Path}'");

    public Worker CreateWorker(Func<Timestamp> ledgerNow, TimeProvider wall) =>
        new("old car data", async stop =>
        {
            Timestamp wallNow = new(wall.GetUtcNow().ToUnixTimeMilliseconds());
            await Database.RunLongAsync(() => Run(ledgerNow(), wallNow, stop));
            return Due.In(BrokerLimits.CarDataCheckPeriod);
        })
        { Retry = new Backoff(BrokerLimits.CarDataCheckPeriod, BrokerLimits.CarDataCheckPeriod) };

    /// <summary>Returns the number of messages, replies and reservations that it deleted.</summary>
    public int Run(Timestamp ledgerNow, Timestamp wallNow, CancellationToken stop)
    {
        long queries = ledgerNow.Plus(-BrokerLimits.CarQueryKept).UnixMs;
        long trips = ledgerNow.Plus(-EmspLimits.SessionKept).UnixMs;
        int deleted = Delete($"{IsMessage} AND topic NOT IN ({s_tripTopics})", queries, stop)
            + Delete($"({IsMessage} OR {IsEndedReservation})", trips, stop);

        // A reply otherwise goes only when a later one is stored.
        long replies = wallNow.Plus(-DeviceLimits.ReplyKept).UnixMs;
        if (file.Read(db => ReplyRows.HasOlder(db, replies)))
        {
            deleted += file.Write(db => ReplyRows.Forget(db, replies));
        }

        if (deleted > 0)
        {
            file.Checkpoint();
        }

        return deleted;
    }

    private static int Delete(SqliteConnection db, List<Row> rows)
    {
        foreach (Row row in rows)
        {
            if (EventTopic.TryReadId(row.Topic, EventTopic.Reservation, out MessageId id))
            {
                ReservationRows.Erase(db, row.Device, id);
            }
            else
            {
                LogRows.Remove(db, row.Sequence);
            }
        }

        return rows.Count;
    }

    private int Delete(string condition, long beforeMs, CancellationToken stop)
    {
        long lastOld = file.Read(db => db.Number(
            "SELECT ifnull(max(sequence), 0) FROM device_log WHERE ledger_ms < ?1", beforeMs));
        int deleted = 0;
        long after = 0;
        while (after < lastOld && file.Read(Find) is [.., var last] rows)
        {
            stop.ThrowIfCancellationRequested();
            deleted += file.Write(db => Delete(db, rows));
            after = last.Sequence;
        }

        return deleted;

        List<Row> Find(SqliteConnection db) => db.Select(
            "SELECT sequence, device, topic FROM device_log log WHERE sequence > ?1 "
            + $"AND sequence <= ?4 AND device GLOB 'car/*' AND {IsOld} AND {condition} "
            + "ORDER BY sequence LIMIT ?2",
            row => new Row(row.GetInt64(0), row.GetString(1), row.GetString(2)),
            after, rowsMax, beforeMs, lastOld);
    }

    private sealed record Row(long Sequence, string Device, string Topic);
}
