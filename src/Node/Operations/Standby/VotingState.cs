using System.Text;
using Microsoft.Data.Sqlite;
using Tomada.Node.Backup;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Chain;
using Tomada.Node.Chain.Recovery;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.Standby;

/// <summary>
/// Moves the record of what a node has signed to its successor. Every directory that is not active
/// is marked as having lost its votes, so however it is started, it retires the voting key. Only
/// <see cref="Accept"/> removes that mark.
/// </summary>
internal static class VotingState
{
    // These rows describe one directory. All other meta rows belong to the company.
    private const string SharedMeta = $"""
        FROM meta WHERE key NOT IN ('{ChainStore.KeptKey}', '{EditionRecord.Key}',
            '{Salvage.VotesLostKey}', '{RecoveryStore.RestoredKey}', '{MetaRecord.GenesisKey}',
            '{MetaRecord.PostgresKey}', '{RestrictionRecord.Key}', '{Following.Lockout.Key}',
            '{VoteLogMark.Key}', '{ChainStore.GaplessKey}', '{HistoryRecord.Key}')
        ORDER BY key
        """;

    /// <summary>The tables that are shipped only in a handover, when they no longer change.
    /// </summary>
    private static readonly string[] s_tables =
        ["votes", "cosign_record", "pending", "found_evidence", "found_heads"];

    public static string HashMeta(SqliteConnection db) =>
        string.Concat(db.Select($"SELECT hex(sha256) {SharedMeta}", row => row.GetString(0)));

    public static void WriteMeta(SqliteConnection db, SegmentWriter segment)
    {
        segment.Write(ShippedEvent.MetaTable);
        db.Select(
            $"SELECT key, bytes, sha256 {SharedMeta}",
            row => new ShippedEvent.Row([row.GetString(0), row.Blob(1), row.Blob(2)]))
            .ForEach(segment.Write);
    }

    public static void WriteTables(ChangeLog log, SegmentWriter segment)
    {
        SqliteConnection db = log.Connection;
        foreach (string table in log.Name == StoreFile.Name ? s_tables : [])
        {
            log.WriteTable(segment, ShippedTables.Describe(db, table));
        }

        // Without the counters, the successor could reuse the number of a deleted row.
        if (db.Number("SELECT count(*) FROM sqlite_schema WHERE name = 'sqlite_sequence'") > 0)
        {
            log.WriteTable(segment, ShippedTables.Describe(db, "sqlite_sequence"));
        }
    }

    /// <summary>Reads the height and the checksum of the newest block.</summary>
    public static (long Height, string? Block) ReadTip(SqliteConnection db) => db.Select(
        "SELECT height, hex(sha256) FROM blocks ORDER BY height DESC LIMIT 1",
        row => (row.GetInt64(0), (string?)row.GetString(1))).SingleOrDefault();

    /// <summary>
    /// Explains why a standby's chain is not a part of this one; null if it is. A restore and a
    /// recovery can abandon blocks that the standby has, and it would then continue that branch.
    /// </summary>
    public static string? WhyOtherChain(SqliteConnection db, EventsRequest request)
    {
        const string Advice = "back up the active node and run 'tomada standby create' on the "
            + "standby with --replace.";
        long tip = ReadTip(db).Height;
        if (request.Height > tip)
        {
            return $"The standby has block {request.Height}, but the active node is at block "
                + $"{tip}. Wait until it has caught up. If the network was recovered, {Advice}";
        }

        string? own = db.Select(
            "SELECT hex(sha256) FROM blocks WHERE height = ?1", row => row.GetString(0),
            request.Height).SingleOrDefault();
        return own is null || request.Block is null || own == request.Block
            ? null
            : $"The two nodes have different blocks at height {request.Height}. To follow the "
                + $"active node's chain, {Advice}";
    }

    /// <summary>Marks a released directory, unless it had lost its votes already.</summary>
    /// <param name="dataDirectory">Held by this process.</param>
    /// <param name="ticket">The handover's ticket.</param>
    /// <param name="open">Opens node.db, which replays its vote log.</param>
    public static void Release(string dataDirectory, string ticket, Func<Database> open)
    {
        // A node that was killed while it stopped has votes that the shipped tables lack.
        if (HasOpenLog(dataDirectory))
        {
            open().Dispose();
        }

        using SqliteConnection db = Connect(dataDirectory);
        if (Read(db, Salvage.VotesLostKey) is null)
        {
            MetaRows.Write(db, new MetaRecord(Salvage.VotesLostKey, MarkOf(ticket)));
        }
    }

    /// <summary>Reads the terms of a released directory.</summary>
    public static HandoverTerms ReadTerms(SqliteConnection db, string ticket) => new(
        db.Number(
            "SELECT max(ifnull((SELECT max(height) FROM blocks), 0), "
            + "ifnull((SELECT max(height) FROM damaged), 0))"),
        Read(db, Salvage.VotesLostKey).AsSpan().SequenceEqual(MarkOf(ticket))
            && VoteLogMark.Read(db) is not { IsOpen: true },
        Read(db, RecoveryStore.RestoredKey));

    /// <summary>Marks a directory as lacking votes and blocks, as a restore does.</summary>
    public static void Forfeit(SqliteConnection db)
    {
        MetaRows.Write(db, new MetaRecord(Salvage.VotesLostKey, [1]));
        MetaRows.Write(db, new MetaRecord(RecoveryStore.RestoredKey, [.. "backup"u8]));
    }

    /// <summary>Lets a directory use the voting key, if the handover has left no gap.</summary>
    /// <param name="db">Its node.db, with the last segment of the handover.</param>
    /// <param name="terms">The old node's terms.</param>
    /// <returns>Whether the voting key stays valid.</returns>
    public static bool Accept(SqliteConnection db, HandoverTerms terms)
    {
        long height = db.Number("SELECT ifnull(max(height), 0) FROM blocks");
        MetaRows.Write(db, new MetaRecord(MetaRecord.HandoverKey, BitConverter.GetBytes(height)));

        // Below the old node's tip, this node could vote a second time at the same height.
        if (height < terms.Height)
        {
            return false;
        }

        MetaRows.Remove(db, RecoveryStore.RestoredKey);
        // The generated JSON code sends a null array as an empty one.
        if (terms.Restored is { Length: > 0 } restored)
        {
            MetaRows.Write(db, new MetaRecord(RecoveryStore.RestoredKey, restored));
        }

        if (terms.HasAllVotes)
        {
            MetaRows.Remove(db, Salvage.VotesLostKey);
        }

        return terms.HasAllVotes;
    }

    private static bool HasOpenLog(string dataDirectory)
    {
        using SqliteConnection db = Connect(dataDirectory);
        return VoteLogMark.Read(db) is { IsOpen: true }
            || File.Exists(Path.Combine(dataDirectory, VoteLogFile.Name));
    }

    private static SqliteConnection Connect(string dataDirectory) => SqliteFiles.Connect(
        Path.Combine(dataDirectory, StoreFile.Name), SqliteOpenMode.ReadWrite,
        "PRAGMA synchronous = FULL;");

    private static byte[] MarkOf(string ticket) => Encoding.UTF8.GetBytes($"handover {ticket}");

    private static byte[]? Read(SqliteConnection db, string key) => db
        .Select("SELECT bytes FROM meta WHERE key = ?1", row => row.Blob(0), key).SingleOrDefault();
}
