using System.Buffers.Binary;
using System.Globalization;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Storage.History;

/// <summary>
/// The records that the ledger has archived, as their batches prove them, but compressed. Every
/// version stays, also after its batch has expired. A batch is written whole or not at all.
/// </summary>
internal static class ArchiveRows
{
    public const string Tables =
        """
        CREATE TABLE IF NOT EXISTS archived (
            place INTEGER PRIMARY KEY, prefix INTEGER NOT NULL, bytes BLOB NOT NULL,
            sha256 BLOB NOT NULL) STRICT;
        CREATE INDEX IF NOT EXISTS archived_by_id ON archived (prefix);
        CREATE TABLE IF NOT EXISTS archived_times (
            evse INTEGER NOT NULL, until_ms INTEGER NOT NULL, place INTEGER NOT NULL,
            from_ms INTEGER NOT NULL, PRIMARY KEY (evse, until_ms, place)) WITHOUT ROWID, STRICT;
        """;

    private const string Archived = "archived";
    private const int BatchSize = ArchiveLimits.BatchRecordsMax;

    public static bool Has(SqliteConnection connection, int batch) =>
        HistoryReach.Hole(connection, HistoryPart.Batches, batch, batch) is null;

    /// <summary>Adds a batch with its decoded records, unless it is there.</summary>
    public static void Write(
        SqliteConnection connection, BatchContent batch, IReadOnlyList<ArchivedRecord> records)
    {
        if (!HistoryReach.TryAdd(connection, HistoryPart.Batches, new(batch.Number, batch.Number)))
        {
            return;
        }

        for (int position = 0; position < records.Count; position++)
        {
            long place = KeyOf(batch.Number) + position;
            byte[] bytes = PackedBlob.Pack(batch.Records[position]);
            connection.Execute(
                "INSERT INTO archived VALUES (?1, ?2, ?3, ?4)",
                place, PrefixOf(records[position].Id.Digest), bytes,
                RowHash.Of(Archived, Text(place), bytes));
            foreach ((EvseId evse, TimeWindow time) in TimesOf(records[position]))
            {
                connection.Execute(
                    "INSERT OR IGNORE INTO archived_times VALUES (?1, ?2, ?3, ?4)",
                    PrefixOf(evse), time.Until.UnixMs, place, time.From.UnixMs);
            }
        }
    }

    /// <summary>Notes that records are lost if a block let a missing batch expire.</summary>
    public static void NoteLost(SqliteConnection connection, AppliedBlock block)
    {
        if (block.Retired.ExpiredBatches.Any(batch => !Has(connection, batch)))
        {
            connection.Execute(
                """
                INSERT OR REPLACE INTO reach
                SELECT ?1, ifnull(min(first), ?2), max(ifnull(max(last), ?2), ?2)
                FROM reach WHERE part = ?1
                """,
                (int)HistoryPart.LostBatches, block.Seal.Height);
        }
    }

    /// <summary>Lists when missing batches expired, unless a replay has recovered them all.
    /// </summary>
    public static List<MissingBlocks> ReadLost(SqliteConnection connection, int expired) =>
        connection.Select(
            """
            SELECT first, last FROM reach WHERE part = ?1
            AND NOT EXISTS (SELECT 1 FROM reach WHERE part = ?2 AND first = 1 AND last >= ?3)
            """,
            row => new MissingBlocks(row.GetInt64(0), row.GetInt64(1)),
            (int)HistoryPart.LostBatches, (int)HistoryPart.Batches, expired);

    /// <summary>Returns a batch, or null if this node lacks it.</summary>
    public static BatchContent? ReadBatch(SqliteConnection connection, int batch) =>
        connection.Select(
            "SELECT place, bytes, sha256 FROM archived WHERE place >= ?1 AND place < ?2 ORDER BY 1",
            ReadBytes, KeyOf(batch), KeyOf(batch + 1L)) is [_, ..] records
            ? new BatchContent(batch, [.. records])
            : null;

    /// <summary>Returns the record at a place, or null if this node lacks its batch.</summary>
    public static ArchivedRecord? Read(SqliteConnection connection, ArchivePlace place) =>
        connection.Select(
            "SELECT place, bytes, sha256 FROM archived WHERE place = ?1",
            row => Read(row).Record, KeyOf(place.Batch) + place.Position).SingleOrDefault();

    /// <summary>Lists the versions of a record up to a batch, newest first.</summary>
    public static List<(ArchivePlace Place, ArchivedRecord Record)> ReadVersions(
        SqliteConnection connection, TripId id, int lastBatch) => connection.Select(
            """
            SELECT place, bytes, sha256 FROM archived WHERE prefix = ?1 AND place < ?2
            ORDER BY place DESC
            """,
            Read, PrefixOf(id.Digest), KeyOf(lastBatch + 1L)).FindAll(x => x.Record.Id == id);

    /// <summary>Lists the records with a CDR or a fee that may touch a time at an EVSE.</summary>
    public static List<(ArchivePlace Place, ArchivedRecord Record)> ReadAt(
        SqliteConnection connection, EvseId evse, TimeWindow time) => connection.Select(
            """
            SELECT place, bytes, sha256 FROM archived WHERE place IN (
                SELECT place FROM archived_times
                WHERE evse = ?1 AND until_ms >= ?2 AND from_ms <= ?3 LIMIT ?4)
            """,
            Read, PrefixOf(evse), time.From.UnixMs, time.Until.UnixMs, BatchSize);

    private static IEnumerable<(EvseId, TimeWindow)> TimesOf(ArchivedRecord record) =>
        record.Cdrs.Select(cdr => (cdr.Evse, cdr.Period)).Concat(record.Broken
            .Select(fee => record.Trip!.Legs[fee.Leg.Number - 1].Request)
            .Select(leg => (leg.Evse, leg.Window)));

    private static (ArchivePlace Place, ArchivedRecord Record) Read(SqliteDataReader row)
    {
        (long batch, long position) = Math.DivRem(row.GetInt64(0), BatchSize);
        return (new((int)batch, (int)position), ArchivedRecord.Codec.Decode(ReadBytes(row)));
    }

    private static byte[] ReadBytes(SqliteDataReader row) =>
        PackedBlob.Unpack(RowHash.Check(Archived, Text(row.GetInt64(0)), row.Blob(1), row.Blob(2)));

    private static long KeyOf(long batch) => batch * BatchSize;

    private static long PrefixOf(EvseId evse) => PrefixOf(Digest.Of(EvseId.Codec.Encode(evse)));

    private static long PrefixOf(Digest id) => BinaryPrimitives.ReadInt64BigEndian(id.ToArray());

    private static string Text(long place) => place.ToString(CultureInfo.InvariantCulture);
}
