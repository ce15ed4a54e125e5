using System.Text;
using System.Text.Json;
using Microsoft.Data.Sqlite;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Devices.Rows;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Devices;

/// <summary>
/// What a node keeps about its devices: their messages, credentials, replies, reservations. All of
/// it follows from one log, and is changed in the same write. Replies go after a day; reservations
/// when the device has <see cref="HistoryMax"/> newer ones whose trips have left the ledger's state
/// too; credentials never, because a device's way in has no other home.
/// </summary>
public sealed class DeviceStore
{
    /// <summary>Largest number of reservations that one read returns.</summary>
    public const int HistoryMax = 100;

    private readonly NodeStore _store;
    private readonly LogRows _log;

    /// <param name="store">Opened with <see cref="Extension"/>.</param>
    /// <param name="findMoment">Returns the ledger's height and time for a new row.</param>
    public DeviceStore(NodeStore store, Func<LogMoment>? findMoment = null)
    {
        (_store, _log) = (store, new LogRows(findMoment));
        LogOlder();
    }

    /// <summary>The tables; give it to <see cref="NodeStore.Open"/>.</summary>
    public static StoreExtension Extension => DeviceTables.Extension;

    /// <inheritdoc cref="NodeStore.Holds"/>
    public RestoreHolds Holds => _store.Holds;

    internal Database Database => _store.Database;

    internal LogRows Rows => _log;

    /// <summary>For tests that do not write a million rows.</summary>
    internal long LogRowsMax
    {
        init => _log.RowsMax = value;
    }

    /// <summary>As before.</summary>
    internal long SessionRowsMax
    {
        init => _log.SessionRowsMax = value;
    }

    /// <inheritdoc cref="CarEraser.RowsMax"/>
    internal int ErasedRowsMax { get; set; } = CarEraser.RowsMax;

    public void PutCredentials(params (string Device, byte[] Hmac)[] all) =>
        _store.Write(connection =>
        {
            foreach ((string device, byte[] hmac) in all)
            {
                Happen(connection, CredentialRows.EventOf(device, hmac));
            }

            return true;
        });

    public void RemoveCredential(string device) => Happen(CredentialRows.EventOf(device, []));

    public IReadOnlyList<(string Device, byte[] Hmac)> ReadCredentials() =>
        _store.Read(CredentialRows.Read);

    public void PutProof(KeptProof kept) => Happen(ProofRows.EventOf(kept));

    public void RemoveProof(string device, CredentialKind kind) =>
        Happen(ProofRows.RemovalOf(device, kind));

    public IReadOnlyList<KeptProof> ReadProofs() => _store.Read(ProofRows.Read);

    /// <summary>Writes messages together; they are on disk when this returns.</summary>
    public void Append(IReadOnlyList<LoggedMessage> messages) => _store.Write(connection =>
    {
        foreach (LoggedMessage each in messages)
        {
            _log.Write(connection, each);
        }

        return _log.Prune(connection, messages);
    });

    /// <summary>Messages on a topic, oldest first.</summary>
    public IReadOnlyList<LoggedMessage> ReadLog(string topic) =>
        _store.Read(connection => LogRows.Read(connection, topic));

    /// <summary>Rows of the log that are about the company's own doings, oldest first.</summary>
    public IReadOnlyList<LoggedMessage> ReadEvents() => _store.Read(LogRows.ReadEvents);

    /// <inheritdoc cref="LogRows.ReadSessions"/>
    public IReadOnlyList<(SessionId Id, Timestamp? Last)> ReadSessions() =>
        _store.Read(connection => LogRows.ReadSessions(connection).ToList());

    /// <summary>
    /// What this company's devices said about a trip, and what it did for it beside the ledger.
    /// </summary>
    /// <param name="trip">The trip.</param>
    /// <param name="evses">Names of this company's EVSEs in it.</param>
    /// <param name="fromHeight">Of its proposal: what EVSEs said before is not about it.</param>
    /// <returns>In the log's order; and whether a limit left something out.</returns>
    public (IReadOnlyList<LoggedRow> Rows, bool IsCut) ReadTrip(
        TripId trip, IReadOnlyList<string> evses, long fromHeight) =>
        _store.Read(connection => TripRows.Read(connection, trip, evses, fromHeight));

    public KeptReply? FindReply(string device, MessageId id) =>
        _store.Read(connection => ReplyRows.Find(connection, device, id));

    /// <summary>When a request was taken, or answered; null when it is not known.</summary>
    public Timestamp? FindReplyTime(string device, MessageId id) =>
        _store.Read(connection => ReplyRows.FindTime(connection, device, id));

    /// <summary>
    /// Keeps a request's reply for a day; without one it stands for "being worked on".
    /// </summary>
    public void PutReply(string device, MessageId id, KeptReply reply, Timestamp wallNow) =>
        Happen(ReplyRows.EventOf(device, id, reply, wallNow));

    /// <summary>Stores an open request with its transaction, and with a new trip's secrets.
    /// </summary>
    public void PutRequest(
        string device, Envelope request, Transaction transaction, byte[]? legs,
        Timestamp wallNow) => _store.Write(db =>
        {
            MessageId id = request.Id;
            Happen(db, ReplyRows.EventOf(device, id, new(request.BodyHash, null), wallNow));
            byte[] bytes = Transaction.Codec.Encode(transaction);
            _log.Write(db, new(device, EventTopic.Transaction + id, bytes));
            if (legs is not null)
            {
                Happen(db, ReservationRows.EventOf(device, id, legs));
            }

            return true;
        });

    /// <summary>Returns a request's newest transaction. It is kept as long as the reply.</summary>
    public Transaction? FindTransaction(string device, MessageId id) =>
        ReadLog(EventTopic.Transaction + id).LastOrDefault(each => each.Device == device) is { } row
            ? Transaction.Codec.Decode(row.Payload)
            : null;

    /// <summary>Keeps the secrets of a trip before the ledger is asked for it.</summary>
    public void PutReservation(string device, MessageId id, byte[] legs) =>
        Happen(ReservationRows.EventOf(device, id, legs));

    public void SetTrip(string device, MessageId id, TripId trip) =>
        Happen(ReservationRows.TripOf(device, id, trip));

    public KeptReservation PutItinerary(KeptReservation old, JsonElement itinerary)
    {
        KeptReservation kept = old.With(itinerary);
        string topic = EventTopic.Itinerary + kept.Request;
        return _store.Write(connection =>
        {
            // An erasure may have come first, and nothing would delete the row afterwards.
            if (ReservationRows.Find(connection, kept.Device, kept.Request) is not null)
            {
                LogRows.Remove(connection, kept.Device, topic);
                Happen(connection, new(kept.Device, topic, kept.Legs));
            }

            return kept;
        });
    }

    public KeptReservation? FindReservation(string device, MessageId id) =>
        _store.Read(connection => ReservationRows.Find(connection, device, id));

    public KeptReservation? FindReservation(TripId trip) =>
        _store.Read(connection => ReservationRows.Find(connection, trip));

    /// <summary>A device's reservations that became trips, the newest first.</summary>
    public IReadOnlyList<KeptReservation> ReadHistory(string device, int max) => _store.Read(
        connection => ReservationRows.ReadTrips(connection, device, Math.Min(max, HistoryMax)));

    /// <summary>
    /// Keeps how trips ended, as one write; those of no device here are left out.
    /// </summary>
    /// <param name="ends">With the <see cref="KeptReservation.End"/> of each.</param>
    public void EndTrips(IReadOnlyList<(TripId Trip, byte[] End)> ends) =>
        _store.Write(connection =>
        {
            int kept = 0;
            foreach ((TripId trip, byte[] end) in ends)
            {
                if (ReservationRows.Find(connection, trip) is { End: null } found)
                {
                    Happen(connection, ReservationRows.EndOf(found, end));
                    kept++;
                }
            }

            return kept;
        });

    /// <summary>Reservations whose trips have no kept end yet, the oldest first.</summary>
    public IReadOnlyList<KeptReservation> ReadOpenTrips() =>
        _store.Read(ReservationRows.ReadOpen);

    /// <summary>
    /// How high the ledger was when this node saw the reservation's trip there; null when the row
    /// does not know.
    /// </summary>
    public long? FindHeightSeen(KeptReservation kept) => _store.Read(
        connection => LogRows.FindHeight(
            connection, kept.Device, EventTopic.Trip + kept.Request));

    /// <summary>Removes every row of a car; none while the desks still work with them.</summary>
    internal Erasure Erase(string car, Func<TripId, bool> goesOn, Timestamp wallNow)
    {
        // Also for a driver without rows here, because the caller erases cards and sessions next.
        _store.Write(connection => ErasureMark.Write(connection, wallNow.UnixMs));
        return new CarEraser(_store, car, goesOn, wallNow).Run(ErasedRowsMax);
    }

    /// <summary>
    /// Throws away what follows from the log and makes it again, as one write.
    /// </summary>
    /// <returns>Digest of the tables before and after, and their rows after.</returns>
    internal (Digest Before, Digest After, int Rows) Rebuild() => _store.Write(connection =>
    {
        (Digest before, _) = Dump(connection);
        CredentialRows.Clear(connection);
        ProofRows.Clear(connection);
        ReplyRows.Clear(connection);
        ReservationRows.Clear(connection);
        foreach (LoggedMessage each in LogRows.ReadEvents(connection))
        {
            Apply(connection, each);
        }

        (Digest after, int rows) = Dump(connection);
        return (before, after, rows);
    });

    private void Happen(LoggedMessage message) => _store.Write(connection =>
    {
        Happen(connection, message);
        return true;
    });

    private void Happen(SqliteConnection connection, LoggedMessage message)
    {
        _log.Write(connection, message);
        Apply(connection, message);
    }

    private static void Apply(SqliteConnection connection, LoggedMessage message) =>
        _ = CredentialRows.TryApply(connection, message)
            || ProofRows.TryApply(connection, message)
            || ReplyRows.TryApply(connection, message)
            || ReservationRows.TryApply(connection, message);

    /// <summary>Before there were events, these tables were written alone.</summary>
    private void LogOlder() => _store.Write(connection =>
    {
        if (LogRows.HasEvents(connection))
        {
            return 0;
        }

        List<LoggedMessage> found =
        [
            .. CredentialRows.Read(connection)
                .Select(each => CredentialRows.EventOf(each.Device, each.Hmac)),
            .. ProofRows.Read(connection).Select(ProofRows.EventOf),
            .. ReplyRows.ToEvents(connection),
            .. ReservationRows.ToEvents(connection),
        ];
        found.ForEach(each => _log.Write(connection, each));
        return found.Count;
    });

    /// <summary>Everything that is in the tables, in an order of their own.</summary>
    private static (Digest Digest, int Rows) Dump(SqliteConnection connection)
    {
        string[] rows =
        [
            .. CredentialRows.Dump(connection),
            .. ProofRows.Dump(connection),
            .. ReplyRows.Dump(connection),
            .. ReservationRows.Dump(connection),
        ];
        return (Digest.Of(Encoding.UTF8.GetBytes(string.Join('\n', rows))), rows.Length);
    }
}
