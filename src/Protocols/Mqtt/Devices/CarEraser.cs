using Microsoft.Data.Sqlite;
using Tomada.DeviceApi;
using Tomada.Node.Devices.Rows;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Devices;

/// <summary>
/// Forgets one car. Votes wait for the store's writer, so the log is searched by a reader, and
/// rows go in small writes. They go oldest first, each with what follows from it: wherever this
/// is interrupted, the tables are what the rest of the log makes.
/// </summary>
internal sealed class CarEraser(
    NodeStore store, string car, Func<TripId, bool> goesOn, Timestamp wallNow)
{
    /// <summary>Rows of the log that are looked up for one write.</summary>
    public const int RowsMax = 500;

    // Up to where the log was searched, or is left to the reader.
    private long _seen;
    private bool _hasErased;

    public Erasure Run(int rowsMax)
    {
        _seen = store.Read(LogRows.Newest);
        long after = 0;
        while (true)
        {
            List<(long Sequence, string Topic)> rows =
                store.Read(connection => LogRows.Find(connection, car, after, _seen, rowsMax));
            if (store.Write(connection => Erase(connection, rows, rows.Count < rowsMax)) is { } end)
            {
                return end;
            }

            after = rows[^1].Sequence;
        }
    }

    /// <summary>Null while there is more to do.</summary>
    private Erasure? Erase(
        SqliteConnection connection, List<(long Sequence, string Topic)> rows, bool isLast)
    {
        long newest = LogRows.Newest(connection);
        List<(long Sequence, string Topic)> newer =
            LogRows.Find(connection, car, _seen, newest, int.MaxValue);
        _seen = newest;
        if (newer.Exists(each => each.Topic == EventTopic.Credential
            || each.Topic.StartsWith(EventTopic.Proof, StringComparison.Ordinal)))
        {
            // It was enrolled again meanwhile.
            return Erasure.NotRevoked;
        }

        if ((!_hasErased || newer.Count > 0) && IsUnderWay(connection))
        {
            return Erasure.UnderWay;
        }

        foreach ((long sequence, string topic) in isLast ? rows.Concat(newer) : rows)
        {
            Erase(connection, sequence, topic);
            _hasErased = true;
        }

        return !isLast ? null : _hasErased ? Erasure.Done : Erasure.Unknown;
    }

    private void Erase(SqliteConnection connection, long sequence, string topic)
    {
        if (EventTopic.TryReadId(topic, EventTopic.Reply, out MessageId id))
        {
            ReplyRows.Erase(connection, car, id);
        }
        else if (EventTopic.TryReadId(topic, EventTopic.Reservation, out id))
        {
            ReservationRows.Erase(connection, car, id);
        }
        else
        {
            LogRows.Remove(connection, sequence);
        }
    }

    private bool IsUnderWay(SqliteConnection connection) =>
        ReplyRows.IsWorkedOn(connection, car, wallNow)
        || ReservationRows.ReadTrips(connection, car, int.MaxValue)
            .Exists(kept => goesOn(kept.Trip!.Value));
}
