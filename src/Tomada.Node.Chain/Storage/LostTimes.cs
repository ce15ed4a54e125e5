using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Storage;

/// <summary>
/// A time of which the node has lost its own records, or a long outage. If neither
/// <paramref name="DataAtMs"/> nor <paramref name="TipAt"/> is known, it begins with the network.
/// </summary>
/// <param name="AtMs">When the loss was found, in Unix milliseconds.</param>
/// <param name="DataAtMs">The wall time of the data that is left.</param>
/// <param name="TipAt">Otherwise, the ledger time of that data's newest block.</param>
/// <param name="IsOcpiOnly">Whether only the records of the OCPI bridge are lost.</param>
/// <param name="UntilMs">The wall time at which the node was back; null until then.</param>
public sealed record LostTime(
    long AtMs, long? DataAtMs = null, Timestamp? TipAt = null, bool IsOcpiOnly = false,
    long? UntilMs = null)
{
    /// <summary>Its row; 0 until it is stored.</summary>
    public long Id { get; init; }
}

/// <summary>Stores each lost time until the node has checked the no-show fees in it.</summary>
public sealed class LostTimes(Database file)
{
    /// <summary>Creates the table, with the last restore by an earlier release.</summary>
    internal const string Migration = """
        CREATE TABLE lost_times (
            id INTEGER PRIMARY KEY, at_ms INTEGER NOT NULL, data_ms INTEGER, tip_ms INTEGER,
            is_ocpi_only INTEGER NOT NULL, until_ms INTEGER, sha256 BLOB) STRICT;
        INSERT INTO lost_times SELECT 1, at_ms, data_ms, NULL, 0, at_ms, NULL FROM last_restore
            WHERE data_ms < at_ms;
        """;

    private const string Table = "lost_times";

    /// <summary>Well below the time for which a fee stays on the ledger.</summary>
    private const long LongOutageMs = LedgerLimits.EndedStaysMs / 2;

    public List<LostTime> List() =>
        file.Read(db => db.Select("SELECT * FROM lost_times ORDER BY id", ToTime));

    /// <summary>Adds a time, or changes a stored one.</summary>
    public void Save(LostTime time) => file.Write(db => Save(db, time));

    public void Remove(LostTime time) =>
        file.Write(db => db.Execute("DELETE FROM lost_times WHERE id = ?1", time.Id));

    /// <summary>Adds what a restore has lost. Call it before the chain grows again.</summary>
    internal void Add(RestoreRecord restore) => Save(restore.DataAt == restore.At
        ? new(restore.At.ToUnixTimeMilliseconds(), TipAt: FindTipTime())
        : new(restore.At.ToUnixTimeMilliseconds(), restore.DataAt.ToUnixTimeMilliseconds()));

    /// <summary>Adds the time since the newest block, if it is long. Call it at a start.</summary>
    internal void AddLongOutage(DateTimeOffset now)
    {
        long nowMs = now.ToUnixTimeMilliseconds();

        // A restore knows the time of its data better than the restored chain does.
        if (!HasOpen(isOcpiOnly: false) && FindTipTime() is { } tip
            && nowMs - tip.UnixMs >= LongOutageMs)
        {
            Save(new LostTime(nowMs, TipAt: tip));
        }
    }

    /// <summary>Adds the loss of the OCPI bridge's database, unless it is known.</summary>
    internal void AddOcpi(DateTimeOffset now)
    {
        if (!HasOpen(isOcpiOnly: true))
        {
            Save(new(now.ToUnixTimeMilliseconds(), TipAt: FindTipTime(), IsOcpiOnly: true));
        }
    }

    internal static int Save(SqliteConnection db, LostTime time)
    {
        (object dataAt, object tipAt) = (OrNull(time.DataAtMs), OrNull(time.TipAt?.UnixMs));

        // Each start of a node that is still waiting for its network finds the same loss again.
        db.Execute(
            "DELETE FROM lost_times WHERE until_ms IS NULL "
            + "AND (data_ms, tip_ms, is_ocpi_only) IS (?1, ?2, ?3)",
            dataAt, tipAt, time.IsOcpiOnly);
        return db.Execute(
            "INSERT OR REPLACE INTO lost_times VALUES (nullif(?1, 0), ?2, ?3, ?4, ?5, ?6, ?7)",
            time.Id, time.AtMs, dataAt, tipAt, time.IsOcpiOnly, OrNull(time.UntilMs),
            RowHash.Of(Table, KeyOf(time), []));
    }

    private static object OrNull(long? value) => (object?)value ?? DBNull.Value;

    private static string KeyOf(LostTime time) => FormattableString.Invariant(
        $"{time.AtMs}/{time.DataAtMs}/{time.TipAt?.UnixMs}/{time.IsOcpiOnly}/{time.UntilMs}");

    private static LostTime ToTime(SqliteDataReader row)
    {
        LostTime time = new(
            row.GetInt64(1), row[2] as long?, row[3] is long tip ? new(tip) : null,
            row.GetBoolean(4), row[5] as long?)
        {
            Id = row.GetInt64(0),
        };
        if (!row.IsDBNull(6))
        {
            RowHash.Check(Table, KeyOf(time), [], row.Blob(6));
        }

        return time;
    }

    private bool HasOpen(bool isOcpiOnly) =>
        List().Exists(each => each.UntilMs is null && each.IsOcpiOnly == isOcpiOnly);

    private Timestamp? FindTipTime()
    {
        ChainStore chain = new(file);
        for (long height = chain.TipHeight; height >= chain.KeptHeight; height--)
        {
            try
            {
                return chain.ReadBlockBelow(height + 1) is { } block
                    ? ((Seal)Entry.Codec.Decode(block.Decode().Entries[^1])).Time
                    : null;
            }
            catch (StoreCorruptException)
            {
                // The start repairs this block. An older one only makes the time longer.
            }
        }

        return null;
    }
}
