using System.Threading.Channels;
using Microsoft.Data.Sqlite;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Storage.History;

/// <summary>
/// What the node knows of the past beyond the state: which transactions belong to which trip, and
/// what left the state, as it was. A file beside the chain, written by a thread behind it and never
/// synced on the way of a decision. What is missing in it is made again from the stored blocks
/// (by <c>HistoryFill</c>), so it may be deleted while the node is stopped.
/// </summary>
public sealed class HistoryIndex : IDisposable
{
    /// <summary>The file's name in the data directory.</summary>
    public const string FileName = "history.db";

    private readonly DerivedFile _file;
    private readonly WriterBehind _writer;

    // The writer's own: blocks without gap that go into one write.
    private readonly List<AppliedBlock> _gathered = [];
    private TaskCompletionSource _moved = Signal.New();
    private long _newest;
    private int _newestBatch;

    private HistoryIndex(DerivedFile file)
    {
        _file = file;
        _writer = new(
            "history", HistoryLimits.WaitingBlocksMax, HistoryLimits.WaitingBytesMax,
            HistoryLimits.Rest, WriteGathered);
    }

    /// <summary>Height up to which blocks were given to it and written.</summary>
    public long Newest => Volatile.Read(ref _newest);

    /// <summary>Missing batches that a reader waits for. It asks again if its wish is dropped.
    /// </summary>
    internal Channel<int> WantedBatches { get; } =
        Channel.CreateBounded<int>(HistoryLimits.WantedBatchesMax);

    /// <summary>A batch up to which none is still waiting to be written.</summary>
    internal int NewestBatch => Volatile.Read(ref _newestBatch);

    /// <summary>Why nothing is written any more; null while all is well.</summary>
    public string? Failure => _writer.Failure;

    /// <summary>Completes when it has more; take it before looking.</summary>
    internal Task Moved => Volatile.Read(ref _moved).Task;

    /// <summary>Opens the directory's index; a damaged one is replaced by an empty one.</summary>
    /// <param name="dataDirectory">Held by this process.</param>
    public static HistoryIndex Open(string dataDirectory) => new(new DerivedFile(
        dataDirectory,
        Databases.History,
        HistoryReach.Table + HistoryRows.Tables + DayRows.Tables + NettingRows.Tables
        + EntryMarks.Tables + SealRows.Tables + StepRows.Tables + ReportRows.Tables
        + ChargeRows.Table + LineRows.Tables + ArchiveRows.Tables + CurrentRows.Table
        + RevenueRows.Table +
        """
        DROP TABLE IF EXISTS trip_companies;
        CREATE TABLE IF NOT EXISTS tip (
            only INTEGER PRIMARY KEY CHECK (only = 1),
            height INTEGER NOT NULL, digest BLOB NOT NULL) STRICT;
        """));

    /// <summary>Gives the next block to the writer; one that is too much is read later.</summary>
    /// <param name="block">Executed.</param>
    /// <param name="isPatient">Whether it may wait for the disk, as at a start.</param>
    public void Offer(AppliedBlock block, bool isPatient = false)
    {
        long bytes = block.Block.Entries.Sum(each => (long)each.Length);
        // The rows' bytes are not needed here, and would outlive a collection while they wait.
        block = block with { Written = [] };
        _ = isPatient
            ? _writer.OfferPatiently(bytes, () => Gather(block))
            : _writer.Offer(bytes, () => Gather(block));
    }

    /// <summary>The node stands at a height, whose block it may not have executed.</summary>
    public void Stand(long height) => _writer.Offer(0, () =>
    {
        WriteGathered();
        MoveTo(height);
    });

    /// <summary>
    /// Returns when everything given before survives a power cut, or cannot be written.
    /// </summary>
    public void Sync() => _writer.Finish(_file.Sync);

    /// <summary>Returns when everything given before can be read, or cannot be written.</summary>
    public void WaitUntilWritten() => _writer.Finish(() => { });

    /// <summary>Returns when a batch of a published state is written, or is known to be missing.
    /// </summary>
    internal void WaitForBatch(int batch) => _writer.Finish(
        () => Volatile.Write(ref _newestBatch, Math.Max(_newestBatch, batch)));

    /// <summary>Forgets everything, to be written again.</summary>
    public void Clear() => _writer.Finish(() => _file.Write(connection =>
    {
        foreach (string table in connection.Select(
            "SELECT name FROM sqlite_schema WHERE type = 'table'", row => row.GetString(0)))
        {
            connection.RunScript($"DELETE FROM {table}");
        }
    }));

    /// <summary>Waits until it has everything up to a height, at once if it is there.</summary>
    internal async Task ReachAsync(long height, CancellationToken stop)
    {
        while (true)
        {
            Task moved = Moved;
            if (Newest >= height)
            {
                return;
            }

            _writer.Hurry();
            await moved.WaitAsync(stop);
        }
    }

    public void Dispose()
    {
        _writer.Stop(() => { });
        _file.Dispose();
    }

    /// <summary>
    /// Forgets everything if it is not of this chain: of another network, or of blocks that an
    /// older copy of the store does not have.
    /// </summary>
    internal void KeepIfOf(ChainStore chain)
    {
        if (Read(connection => connection.Select(
            "SELECT height, digest FROM tip",
            row => (Height: row.GetInt64(0), Digest: new Digest(row.Blob(1))))) is [var tip]
            && !IsOf(chain, tip.Height, tip.Digest))
        {
            Clear();
        }
    }

    internal T Read<T>(Func<SqliteConnection, T> query) => _file.Use(query);

    internal void Write(Action<SqliteConnection> work) => _file.Write(work);

    /// <summary>The lowest height from which on it has a part of every block.</summary>
    internal long From(HistoryPart part) =>
        Read(connection => HistoryReach.From(connection, part, Newest));

    /// <summary>The lowest heights that it lacks between two; null when it has all.</summary>
    internal MissingBlocks? Hole(HistoryPart part, long upTo, long from = 1) =>
        Read(connection => HistoryReach.Hole(connection, part, from, upTo));

    /// <summary>Lists all gaps in a part up to a height, lowest first.</summary>
    internal List<MissingBlocks> Holes(HistoryPart part, long upTo, long from = 1)
    {
        List<MissingBlocks> holes = [];
        for (; from <= upTo && Hole(part, upTo, from) is { } hole; from = hole.To + 1)
        {
            holes.Add(hole);
        }

        return holes;
    }

    /// <summary>Lists the heights at which records left without the index getting them.</summary>
    internal List<MissingBlocks> LostRecords(LedgerState state) =>
    [
        .. Holes(HistoryPart.Retired, state.Height),
        .. Read(db => ArchiveRows.ReadLost(
            db, Archive.NewestBatch(state) - state.Of(Tables.Archive).Count)),
    ];

    /// <summary>Adds blocks that were read again, in order and without gap.</summary>
    internal void Fill(IReadOnlyList<BlockView> blocks)
    {
        _file.Write(connection => Add(connection, blocks));
        MoveTo(blocks[^1].Seal.Height);
    }

    /// <summary>Adds what blocks let go of that were executed again.</summary>
    internal void Fill(MissingBlocks heights, IEnumerable<RetiredRows> retired)
    {
        _file.Write(connection =>
        {
            if (HistoryReach.TryAdd(connection, HistoryPart.Retired, heights))
            {
                ReopenCharges(connection, heights.From);
                foreach (RetiredRows each in retired)
                {
                    HistoryRows.Write(connection, each);
                }
            }
        });
        MoveTo(heights.To);
    }

    /// <summary>Adds a batch that was checked against its root.</summary>
    internal void Fill(BatchContent batch) => _file.Write(connection =>
    {
        ArchivedRecord[] records = [.. batch.Records.Select((_, at) => batch.Read(at))];
        ArchiveRows.Write(connection, batch, records);
        Array.ForEach(records, each => ChargeRows.Write(connection, each));
    });

    /// <summary>Adds the charges of trips and ad hoc sessions that were read again.</summary>
    internal void Fill(ChargePage page, int openPeriod) => _file.Write(connection =>
        Array.ForEach(page.Sources, each => ChargeRows.Write(connection, each, openPeriod)));

    /// <summary>Closes the charge table's gaps up to a height, after all pages were added.
    /// </summary>
    internal void CompleteCharges(long height) => _file.Write(connection =>
    {
        // If the file was damaged and replaced in the meantime, it has lost this block too.
        while (HistoryReach.Hole(connection, HistoryPart.Entries, height, height) is null
            && HistoryReach.Hole(connection, HistoryPart.Charges, 1, height) is { } hole)
        {
            HistoryReach.TryAdd(connection, HistoryPart.Charges, hole);
        }
    });

    /// <summary>
    /// A pruned node completes its charge table without the records that it lacks. If those come
    /// back, the table must be filled again.
    /// </summary>
    private static void ReopenCharges(SqliteConnection connection, long height)
    {
        if (HistoryReach.Hole(connection, HistoryPart.Charges, height, height) is null)
        {
            connection.Execute("DELETE FROM reach WHERE part = ?1", (int)HistoryPart.Charges);
        }
    }

    private static bool IsOf(ChainStore chain, long height, Digest digest)
    {
        try
        {
            // A block that is missing comes back from the peers, the same as it was.
            return height <= chain.TipHeight
                && (chain.ReadBlock(height) is not { } block || block.Decode().Digest == digest);
        }
        catch (StoreCorruptException)
        {
            return true;
        }
    }

    private void Gather(AppliedBlock block)
    {
        if (_gathered is [var first, ..] && (block.Seal.Height != _gathered[^1].Seal.Height + 1
            || block.Seal.FirstIndex - first.Seal.FirstIndex >= HistoryLimits.GatheredEntriesMax))
        {
            WriteGathered();
        }

        _gathered.Add(block);
    }

    private void WriteGathered()
    {
        if (_gathered.Count == 0)
        {
            return;
        }

        List<BlockView> blocks = _gathered.ConvertAll(BlockView.Of);
        _file.Write(connection =>
        {
            Add(connection, blocks);
            WriteRetired(connection, blocks);
            WriteCharges(connection, blocks);
        });
        Volatile.Write(ref _newestBatch, Archive.NewestBatch(_gathered[^1].After));
        _gathered.Clear();
        MoveTo(blocks[^1].Seal.Height);
    }

    private void WriteCharges(SqliteConnection connection, List<BlockView> blocks)
    {
        MissingBlocks? gap = HistoryReach.Hole(
            connection, HistoryPart.Charges, blocks[0].Seal.Height, blocks[^1].Seal.Height);
        long? after = gap?.To + 1;
        bool isLate = after is { } next
            && HistoryReach.Hole(connection, HistoryPart.Charges, next, next) is null;
        foreach (int at in Claim(connection, HistoryPart.Charges, blocks)
            .Union(Claim(connection, HistoryPart.LiveCharges, blocks)))
        {
            ChargeRows.Write(connection, _gathered[at]);
        }

        if (isLate)
        {
            // Later blocks have skipped the charges of the trips and sessions that began here.
            ReopenCharges(connection, after!.Value);
        }
    }

    private void WriteRetired(SqliteConnection connection, List<BlockView> blocks)
    {
        foreach (int at in Claim(connection, HistoryPart.Retired, blocks))
        {
            ReopenCharges(connection, blocks[at].Seal.Height);
            HistoryRows.Write(connection, _gathered[at].Retired);
            ArchiveRows.NoteLost(connection, _gathered[at]);
        }
    }

    private static void Add(SqliteConnection connection, IReadOnlyList<BlockView> blocks)
    {
        foreach (int at in Claim(connection, HistoryPart.Entries, blocks))
        {
            HistoryRows.Write(connection, blocks[at]);
        }

        connection.Execute(
            "INSERT INTO tip VALUES (1, ?1, ?2) ON CONFLICT (only) DO UPDATE "
            + "SET height = ?1, digest = ?2 WHERE height < ?1",
            blocks[^1].Seal.Height, blocks[^1].Digest.ToArray());
        foreach (int at in Claim(connection, HistoryPart.Days, blocks))
        {
            DayRows.Write(connection, blocks[at]);
        }

        foreach (int at in Claim(connection, HistoryPart.Revenue, blocks))
        {
            RevenueRows.Write(connection, blocks[at]);
        }

        foreach (int at in Claim(connection, HistoryPart.Netting, blocks))
        {
            NettingRows.Write(connection, blocks[at]);
        }

        List<BlockView> unmarked =
            Claim(connection, HistoryPart.Marks, blocks).ConvertAll(at => blocks[at]);
        EntryMarks.Write(connection, unmarked);
        unmarked.ForEach(block => SealRows.Write(connection, block));
    }

    /// <summary>Which of the blocks lack a part, by their place; they count as having it from
    /// now on.</summary>
    private static List<int> Claim(
        SqliteConnection connection, HistoryPart part, IReadOnlyList<BlockView> blocks)
    {
        (long first, long last) = (blocks[0].Seal.Height, blocks[^1].Seal.Height);
        Invariant.Require(last - first + 1 == blocks.Count, "blocks are indexed without gap");
        List<int> lacking = [];
        for (long next = first;
            next <= last && HistoryReach.Hole(connection, part, next, last) is { } hole;)
        {
            HistoryReach.TryAdd(connection, part, hole);
            for (next = hole.From; next <= hole.To; next++)
            {
                lacking.Add((int)(next - first));
            }
        }

        return lacking;
    }

    private void MoveTo(long height)
    {
        long newest = Newest;
        while (newest < height)
        {
            newest = Interlocked.CompareExchange(ref _newest, height, newest);
        }

        Interlocked.Exchange(ref _moved, Signal.New()).SetResult();
    }
}
