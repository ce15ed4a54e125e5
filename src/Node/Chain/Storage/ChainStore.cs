using System.Collections.Concurrent;
using System.Collections.Immutable;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Storage;

/// <summary>
/// The decided blocks, with what proves them. It may have holes: blocks that were found damaged,
/// and those below a snapshot of peers. They are never served; peers have them, and whoever puts
/// one back has checked its proof. A company may keep the newest part of the chain only.
/// </summary>
public sealed class ChainStore
{
    /// <summary>Blocks that who goes through many of them reads at once.</summary>
    public const int BlocksPerReadMax = 16;

    private const string GovernanceTable = "governance";
    internal const string KeptKey = "kept-from";

    /// <summary>
    /// Marks a chain without gaps. Earlier releases never wrote it, so their databases count as
    /// having gaps until the repair has searched them.
    /// </summary>
    internal const string GaplessKey = "gapless";

    private readonly Database _file;
    private readonly ConcurrentQueue<long> _suspects = [];
    private readonly WaitingPlaces _waiting;
    private KeptFrom? _kept;
    private volatile bool _isGapless;

    internal ChainStore(Database file)
    {
        _file = file;
        TipHeight = ReadTip();
        _kept = MetaRows.Read(file, KeptKey) is { } bytes ? KeptFrom.Codec.Decode(bytes) : null;
        _isGapless = file.Read(db => db.Select(
            "SELECT 1 FROM meta WHERE key = ?1", row => row.GetInt32(0), GaplessKey)).Count > 0;
        _waiting = new WaitingPlaces(file, ReadBlock);
    }

    /// <summary>Height of the newest stored block; 0 when there is none.</summary>
    public long TipHeight { get; private set; }

    /// <summary>Where the chain begins here; null when all of it is kept.</summary>
    public KeptFrom? Kept => Volatile.Read(ref _kept);

    /// <summary>The first block that is kept; 1 when all are.</summary>
    public long KeptHeight => Kept?.Height ?? 1;

    /// <summary>
    /// Returns whether there are blocks, and none is pruned or may be missing. It reads nothing,
    /// because unauthenticated peers cause this call.
    /// </summary>
    public bool HasAllBlocks() => TipHeight > 0 && KeptHeight == 1 && _isGapless;

    /// <summary>Blocks from a height on, in order.</summary>
    /// <param name="fromHeight">The first height wanted; from 1.</param>
    /// <param name="max">Most blocks; 1 to <see cref="NodeLimits.ReadRowsMax"/>, more are cut
    /// off.</param>
    public IReadOnlyList<StoredBlock> ReadBlocks(long fromHeight, int max) =>
        _file.Read(connection => connection.Select(
        "SELECT height, first_index, bytes, sha256 FROM blocks "
        + "WHERE height >= ?1 ORDER BY height LIMIT ?2",
        ToBlock, fromHeight, Math.Min(max, NodeLimits.ReadRowsMax)));

    /// <summary>One block; null when the chain does not reach it.</summary>
    public StoredBlock? ReadBlock(long height) => _file.Read(connection => connection.Select(
        "SELECT height, first_index, bytes, sha256 FROM blocks WHERE height = ?1", ToBlock, height)
        .SingleOrDefault());

    /// <summary>Reads the newest stored block below a height; null if there is none.</summary>
    public StoredBlock? ReadBlockBelow(long height) => _file.Read(connection => connection.Select(
        "SELECT height, first_index, bytes, sha256 FROM blocks "
        + "WHERE height < ?1 ORDER BY height DESC LIMIT 1",
        ToBlock, height)
        .SingleOrDefault());

    /// <summary>
    /// What proves that the block was decided; null when the chain does not reach it.
    /// </summary>
    public byte[]? ReadCertificate(long height) => _file.Read(connection => connection.Select(
        "SELECT bytes, sha256 FROM certificates WHERE height = ?1",
        row => Sound(
            height, BlockRows.Certificates, BlockRows.Key(height), row.Blob(0), row.Blob(1)),
        height)
        .SingleOrDefault());

    /// <summary>
    /// The block that holds an entry of the log; null when the log does not reach it.
    /// </summary>
    public StoredBlock? ReadBlockOfEntry(long logIndex) =>
        _file.Read(connection => connection.Select(
        """
        SELECT height, first_index, bytes, sha256 FROM blocks
        WHERE first_index <= ?1 ORDER BY first_index DESC LIMIT 1
        """,
        ToBlock, logIndex)
        .SingleOrDefault());

    /// <summary>The canonical bytes of an entry; null when the log does not reach it.</summary>
    public byte[]? ReadEntry(long logIndex)
    {
        if (logIndex < 0 || ReadBlockOfEntry(logIndex) is not { } stored)
        {
            return null;
        }

        Block block = stored.Decode();
        long position = logIndex - stored.FirstIndex;
        return position < block.Entries.Length ? block.Entries[(int)position] : null;
    }

    /// <summary>Returns a transaction's outcome, or null if no stored block has it.</summary>
    public Outcome? FindOutcome(TransactionId id) =>
        FindTransaction(id) is { } place && ReadEntry(place.Index) is { } bytes
            ? ((TransactionEntry)Entry.Codec.Decode(bytes)).Outcome
            : null;

    /// <summary>Where a transaction stands; null when no block holds it.</summary>
    public TransactionPlace? FindTransaction(TransactionId id) =>
        _waiting.Find(id) ?? _file.Read(connection => connection.Select<TransactionPlace?>(
        "SELECT height, log_index, sha256 FROM transactions WHERE id = ?1",
        row =>
        {
            TransactionPlace place = new(row.GetInt64(0), row.GetInt64(1));
            RowHash.Check(
                BlockRows.Transactions,
                BlockRows.PlaceKey(id, place.Height, place.Index), [], row.Blob(2));
            return place;
        },
        BlockRows.Bytes(id))
        .SingleOrDefault());

    /// <summary>
    /// Heights that are kept and have no block, lowest first, up to the tip.
    /// </summary>
    public IReadOnlyList<MissingBlocks> ReadMissing() => _file.Read(db => db.Select(
        """
        SELECT below + 1, height - 1 FROM (
            SELECT height, lag(height, 1, ?2) OVER (ORDER BY height) AS below
            FROM (SELECT height FROM blocks WHERE height > ?2 UNION ALL SELECT ?1))
        WHERE height > below + 1 ORDER BY height
        """,
        row => new MissingBlocks(row.GetInt64(0), row.GetInt64(1)),
        TipHeight + 1,
        KeptHeight - 1));

    /// <summary>Like <see cref="ReadMissing"/>, and stores whether there are gaps.</summary>
    public IReadOnlyList<MissingBlocks> FindGaps()
    {
        IReadOnlyList<MissingBlocks> gaps = ReadMissing();
        bool isGapless = gaps.Count == 0;
        if (isGapless != _isGapless)
        {
            _file.Write(connection => MarkGapless(connection, isGapless));
        }

        return gaps;
    }

    /// <summary>Returns the rest of a gap that is filled from below; null if it is closed.
    /// </summary>
    internal MissingBlocks? Narrow(MissingBlocks gap) => _file.Read(db => db.Number(
        "SELECT ifnull((SELECT max(height) FROM blocks WHERE height <= ?1), 0)", gap.To))
        is var top && top < gap.To
            ? new MissingBlocks(Math.Max(gap.From, top + 1), gap.To)
            : null;

    /// <summary>A block turned out wrong though its checksum fits: it is set aside too.</summary>
    public void Suspect(long height)
    {
        if (!_suspects.Contains(height))
        {
            _suspects.Enqueue(height);
        }
    }

    /// <summary>
    /// Moves the blocks whose rows failed their checksum out of the chain, to a table where they
    /// can be looked at; their heights, lowest first.
    /// </summary>
    public IReadOnlyList<long> SetDamagedAside()
    {
        SortedSet<long> heights = [];
        while (_suspects.TryDequeue(out long height))
        {
            heights.Add(height);
        }

        foreach (long height in heights)
        {
            WriteIndexed(connection =>
            {
                MarkGapless(connection, isGapless: false);
                return BlockRows.SetAside(connection, height);
            });
        }

        return [.. heights];
    }

    /// <summary>Puts blocks back that are missing; one that is there by now stays.</summary>
    public void WriteMissing(IReadOnlyList<AppendedBlock> blocks) => _file.Write(connection =>
    {
        foreach (AppendedBlock block in blocks)
        {
            Invariant.Require(
                block.Height <= TipHeight, $"block {block.Height} is not above the stored tip");
            bool isThere = connection.Select(
                "SELECT 1 FROM blocks WHERE height = ?1", row => row.GetInt32(0), block.Height)
                .Count > 0;
            if (!isThere)
            {
                BlockRows.Write(connection, block);
            }
        }

        return true;
    });

    /// <summary>
    /// Goes on from a block far above the stored tip, whose state is in a snapshot. What lies
    /// between is missing until it comes from peers. The vote log must be closed.
    /// </summary>
    /// <param name="block">Proven.</param>
    /// <param name="governances">Who decided from the stored tip up to this block.</param>
    /// <param name="kept">Where the chain begins, if the peers have pruned it.</param>
    public void Adopt(
        AppendedBlock block, IEnumerable<Governance> governances, KeptFrom? kept = null)
    {
        WriteIndexed(connection =>
        {
            Invariant.Require(
                block.Height > TipHeight, $"block {block.Height} is above the stored tip");
            Invariant.Require(
                VoteLogMark.Read(connection) is not { IsOpen: true }, "the vote log is closed");
            MarkGapless(connection, isGapless: false);
            BlockRows.Write(connection, block);
            foreach (Governance each in governances)
            {
                WriteGovernance(connection, each);
            }

            if (kept is not null)
            {
                Invariant.Require(TipHeight == 0, "only a node without blocks starts pruned");
                MetaRows.Write(connection, new MetaRecord(KeptKey, KeptFrom.Codec.Encode(kept)));
            }

            return true;
        });
        TipHeight = block.Height;
        Volatile.Write(ref _kept, kept ?? Kept);
    }

    /// <summary>Remembers who decides under a root, to check old certificates by.</summary>
    public void WriteGovernance(Governance governance) => _file.Write(
        connection => WriteGovernance(connection, governance));

    /// <summary>
    /// Who decides under a root; null when this node never learnt it, or the row is damaged: then
    /// it is learnt again like one that never was there.
    /// </summary>
    public Governance? ReadGovernance(Digest root) => _file.Read(connection => connection.Select(
        "SELECT bytes, sha256 FROM governance WHERE root = ?1",
        row => RowHash.Matches(GovernanceTable, root.ToString(), row.Blob(0), row.Blob(1))
            ? Governance.Codec.Decode(row.Blob(0))
            : null,
        root.ToArray()).SingleOrDefault());

    /// <summary>Refuses what is older than what is kept.</summary>
    /// <exception cref="NotKeptException">The height is below.</exception>
    public void RequireKept(long height)
    {
        if (height < KeptHeight)
        {
            throw new NotKeptException(KeptHeight);
        }
    }

    /// <summary>The same by an index of the log.</summary>
    /// <exception cref="NotKeptException">The entry is below.</exception>
    public void RequireEntryKept(long index)
    {
        if (index < Kept?.Index)
        {
            throw new NotKeptException(KeptHeight);
        }
    }

    /// <summary>
    /// Says from where on blocks are kept; from now on older ones may go. Never moves back.
    /// </summary>
    internal void Keep(KeptFrom from)
    {
        Invariant.Require(
            from.Height > KeptHeight && from.Height <= TipHeight,
            $"blocks are kept from {from.Height} on, above {KeptHeight} and up to the tip");
        byte[] bytes = KeptFrom.Codec.Encode(from);
        _file.Write(connection => MetaRows.Write(connection, new MetaRecord(KeptKey, bytes)));
        Volatile.Write(ref _kept, from);
    }

    /// <summary>Removes some of the blocks that are not kept, lowest first, as one write.</summary>
    /// <param name="above">Looks above this height.</param>
    /// <param name="spared">Heights that stay all the same.</param>
    /// <param name="max">Most blocks.</param>
    /// <returns>The highest block that was looked at; null when none is left.</returns>
    internal long? RemoveUnkept(long above, IReadOnlySet<long> spared, int max) =>
        WriteIndexed<long?>(connection =>
        {
            List<StoredBlock> old = connection.Select(
                """
                SELECT height, first_index, bytes FROM blocks
                WHERE height > ?1 AND height < ?2 ORDER BY height LIMIT ?3
                """,
                row => new StoredBlock(row.GetInt64(0), row.GetInt64(1), row.Blob(2)),
                above,
                KeptHeight,
                max);
            foreach (StoredBlock block in old.Where(each => !spared.Contains(each.Height)))
            {
                BlockRows.Remove(connection, block);
            }

            return old.Count == 0 ? null : old[^1].Height;
        });

    /// <summary>
    /// Throws the index of transactions away and makes it again from the blocks, as one write.
    /// </summary>
    /// <param name="progress">Told each height.</param>
    /// <returns>Digest of the index before and after, and its rows after.</returns>
    /// <exception cref="StoreCorruptException">A block is damaged; nothing was changed.</exception>
    internal (Digest Before, Digest After, int Rows) RebuildIndex(Action<long> progress) =>
        WriteIndexed(connection =>
        {
            (Digest before, _) = BlockRows.DumpIndex(connection);
            connection.Execute("DELETE FROM transactions");
            for (long height = 1; height <= TipHeight; height++)
            {
                if (ReadBlock(height) is { } stored)
                {
                    BlockRows.WriteIndex(connection, stored);
                }

                progress(height);
            }

            (Digest after, int rows) = BlockRows.DumpIndex(connection);
            return (before, after, rows);
        });

    internal void RequireNext(ImmutableArray<AppendedBlock> blocks)
    {
        long expected = TipHeight;
        foreach (AppendedBlock block in blocks)
        {
            Invariant.Require(
                block.Height == ++expected, $"block {block.Height} follows the stored tip");
        }
    }

    /// <summary>Adds decided blocks above the tip, as a part of one write.</summary>
    internal void Append(SqliteConnection connection, ImmutableArray<AppendedBlock> blocks)
    {
        RequireNext(blocks);
        foreach (AppendedBlock block in blocks)
        {
            // The newest alone: the turns of this write would pass the others by.
            if (block.Height == blocks[^1].Height && WaitingPlaces.IsLarge(block))
            {
                BlockRows.WriteUnindexed(connection, block);
            }
            else
            {
                BlockRows.Write(connection, block);
            }
        }

        if (blocks is [.., var newest])
        {
            _waiting.WriteDue(connection, newest);
        }
    }

    /// <summary>Only now: a write that was undone must not have moved the tip.</summary>
    internal void Appended(ImmutableArray<AppendedBlock> blocks)
    {
        if (blocks is [.., var newest])
        {
            _waiting.Appended(newest);
            TipHeight = newest.Height;
        }
    }

    /// <summary>Adds the transactions of the newest blocks to the index.</summary>
    internal void CompleteIndex() => _waiting.WriteAll(_file);

    /// <summary>A write that finds every stored transaction in the index.</summary>
    private T WriteIndexed<T>(Func<SqliteConnection, T> work)
    {
        CompleteIndex();
        return _file.Write(work);
    }

    private bool MarkGapless(SqliteConnection connection, bool isGapless)
    {
        MetaRows.Remove(connection, GaplessKey);
        if (isGapless)
        {
            MetaRows.Write(connection, new MetaRecord(GaplessKey, [1]));
        }

        return _isGapless = isGapless;
    }

    private long ReadTip() =>
        // A tip that was damaged and set aside was decided all the same: nothing is voted on there.
        _file.Read(connection => connection.Select(
            "SELECT max(coalesce((SELECT max(height) FROM blocks), 0), "
            + "coalesce((SELECT max(height) FROM damaged), 0))",
            row => row.GetInt64(0))[0]);

    private static int WriteGovernance(SqliteConnection connection, Governance governance)
    {
        Digest root = governance.Root();
        byte[] bytes = Governance.Codec.Encode(governance);
        return connection.Execute(
            "INSERT OR REPLACE INTO governance VALUES (?1, ?2, ?3)",
            root.ToArray(), bytes, RowHash.Of(GovernanceTable, root.ToString(), bytes));
    }

    private StoredBlock ToBlock(SqliteDataReader row)
    {
        StoredBlock block = new(row.GetInt64(0), row.GetInt64(1), row.Blob(2));
        Sound(
            block.Height,
            BlockRows.Blocks,
            BlockRows.BlockKey(block.Height, block.FirstIndex),
            block.Bytes,
            row.Blob(3));
        return block;
    }

    /// <summary>The bytes if they are sound; else the height is remembered for repair.</summary>
    private byte[] Sound(long height, string table, string key, byte[] bytes, byte[] sha256)
    {
        if (!RowHash.Matches(table, key, bytes, sha256) && !_suspects.Contains(height))
        {
            _suspects.Enqueue(height);
        }

        return RowHash.Check(table, key, bytes, sha256);
    }
}
