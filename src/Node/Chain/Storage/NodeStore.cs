using System.Collections.Immutable;
using Microsoft.Data.Sqlite;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage.History;
using Tomada.Node.Storage.States;
using Tomada.Primitives;

namespace Tomada.Node.Storage;

/// <summary>
/// Everything a node keeps: the chain, votes and what waits in one file, and beside it files that
/// can be made again from the chain. Every row carries a checksum that is compared when it is read.
/// </summary>
public sealed class NodeStore : IDisposable
{
    private readonly DataLock _lock;
    private readonly Database _file;

    private NodeStore(string dataDirectory, DataLock directory, Database file, ChainStore chain)
    {
        DataDirectory = dataDirectory;
        _lock = directory;
        _file = file;
        Chain = chain;
        VoteLog = new VoteLog(dataDirectory, file, Chain);
        Holds = new RestoreHolds(file);
        Gaps = new DataGaps(file);
        Snapshots = SnapshotStore.Open(dataDirectory);
        States = StateHistory.Open(dataDirectory);
        Log = LogStore.Open(dataDirectory);
        History = HistoryIndex.Open(dataDirectory);
        History.KeepIfOf(Chain);
    }

    /// <summary>The directory whose lock this store holds.</summary>
    public string DataDirectory { get; }

    /// <summary>The decided blocks.</summary>
    public ChainStore Chain { get; }

    /// <summary>What a restore has suspended.</summary>
    public RestoreHolds Holds { get; }

    public DataGaps Gaps { get; }

    /// <summary>Snapshots of the state, beside the chain.</summary>
    public SnapshotStore Snapshots { get; }

    /// <summary>The states of past heights, beside the chain.</summary>
    public StateHistory States { get; }

    /// <summary>Hashes of the public log's tree, beside the chain.</summary>
    public LogStore Log { get; }

    /// <summary>What left the state, and which transactions belong to what, beside the
    /// chain.</summary>
    public HistoryIndex History { get; }

    /// <summary>
    /// Fails when a write failed or a read found the file malformed: the node must end, whoever
    /// asked for it. A malformed file is set aside at the next start.
    /// </summary>
    public Task Failed => _file.Failed;

    /// <summary>What was taken over from a malformed file at this start; null: it was
    /// sound.</summary>
    public Salvaged? Salvaged { get; private init; }

    /// <summary>Why the vote log was incomplete at this start; null if it was not.</summary>
    public string? VoteLogProblem { get; private init; }

    internal VoteLog VoteLog { get; }

    /// <summary><c>node.db</c>, for a <see cref="WriteQueue"/>.</summary>
    internal Database Database => _file;

    /// <inheritdoc cref="Database.Syncs"/>
    internal SyncTimer Syncs => _file.Syncs;

    /// <summary>Takes the data directory and opens its store, creating what is missing.</summary>
    /// <param name="dataDirectory">The node's directory.</param>
    /// <param name="extensions">Tables of other parts of the node.</param>
    /// <exception cref="DataDirectoryException">It is in use, newer than this program, or so
    /// damaged that nothing could be taken over (see <see cref="Salvage"/>).</exception>
    public static NodeStore Open(
        string dataDirectory, params ImmutableArray<StoreExtension> extensions) =>
        OpenWithLog(dataDirectory, extensions, null);

    /// <summary>Does the same as <see cref="Open"/>, with a <see cref="DatabaseSpec.Log"/>.
    /// </summary>
    internal static NodeStore OpenWithLog(
        string dataDirectory, ImmutableArray<StoreExtension> extensions, ILogger? log)
    {
        DataLock directory = DataLock.Take(dataDirectory);
        Database? file = null;
        try
        {
            (file, Lazy<ChainStore> chain) = OpenFile(
                dataDirectory, extensions, log, out Salvaged? salvaged, out string? problem);
            return new NodeStore(dataDirectory, directory, file, chain.Value)
            {
                Salvaged = salvaged,
                VoteLogProblem = problem,
            };
        }
        catch (Exception damaged) when (damaged is SqliteException or StoreCorruptException)
        {
            file?.Dispose();
            directory.Dispose();
            throw new DataDirectoryException(
                $"{Path.Combine(dataDirectory, StoreFile.Name)} cannot be opened: "
                + damaged.Message,
                damaged);
        }
        catch
        {
            file?.Dispose();
            directory.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Opens only <c>node.db</c>, in a directory that no node uses, and replays its vote log.
    /// </summary>
    internal static Database OpenFile(
        string dataDirectory, ImmutableArray<StoreExtension> extensions, ILogger? log = null) =>
        OpenFile(dataDirectory, extensions, log, out _, out _).File;

    /// <summary>Writes the batch to the database; it is on disk when this returns.</summary>
    /// <exception cref="StoreFailedException">It did not get there; the node must stop.</exception>
    public void Write(StoreBatch batch)
    {
        if (!batch.IsEmpty)
        {
            VoteLog.CloseAndWrite(
                connection => WriteBatch(connection, batch), () => Chain.Appended(batch.Blocks));
        }
    }

    /// <summary>
    /// Writes a step of consensus, through the vote log if possible. It is on disk when this
    /// returns.
    /// </summary>
    /// <exception cref="StoreFailedException">It did not get there; the node must stop.</exception>
    public void Append(StoreBatch batch)
    {
        if (!batch.IsEmpty && !VoteLog.TryAppend(batch))
        {
            Write(batch);
        }
    }

    /// <inheritdoc cref="Database.Write{T}(Func{SqliteConnection, T}, Action, bool)"/>
    public T Write<T>(Func<SqliteConnection, T> work) => _file.Write(work);

    /// <inheritdoc cref="Database.Read"/>
    public T Read<T>(Func<SqliteConnection, T> query) => _file.Read(query);

    /// <summary>Vote records at a height and above, by height, kind and ballot.</summary>
    public IReadOnlyList<VoteRecord> ReadVotes(long fromHeight) =>
        VoteRows.Read(CloseVoteLog(), fromHeight);

    /// <inheritdoc cref="VoteRows.ReadSound"/>
    public IReadOnlyList<VoteRecord> ReadSoundVotes(
        long fromHeight, out IReadOnlyList<VoteRecord> damaged) =>
        VoteRows.ReadSound(CloseVoteLog(), fromHeight, out damaged);

    /// <summary>All transactions that wait, in order of arrival.</summary>
    public IReadOnlyList<PendingTransaction> ReadPending() => CloseVoteLog().Read(PendingRows.Read);

    /// <summary>Whether a transaction waits for a block.</summary>
    public bool IsPending(TransactionId id) => VoteLog.IsPending(id);

    /// <summary>A named single value; null when it was never set.</summary>
    public byte[]? ReadMeta(string key) => MetaRows.Read(_file, key);

    /// <inheritdoc cref="StoreFile.CreateCheck"/>
    internal Worker CreateCheck() =>
        StoreFile.CreateCheck(DataDirectory, _file, () => Chain.TipHeight);

    public void Dispose()
    {
        States.Dispose();
        Snapshots.Dispose();
        Log.Dispose();
        History.Dispose();
        VoteLog.Dispose();
        _file.Dispose();
        _lock.Dispose();
    }

    /// <summary>Opening the chain decodes its newest blocks, so it is done at most once.</summary>
    private static (Database File, Lazy<ChainStore> Chain) OpenFile(
        string dataDirectory, ImmutableArray<StoreExtension> extensions, ILogger? log,
        out Salvaged? salvaged, out string? logProblem)
    {
        Database file = StoreFile.Open(
            dataDirectory,
            [EvidenceStore.Extension, HeadStore.Extension, RestoreHolds.Extension, .. extensions],
            out salvaged,
            log: log);
        try
        {
            Lazy<ChainStore> chain = new(() => new ChainStore(file));
            logProblem = VoteLogReplay.Run(dataDirectory, file, chain);
            return (file, chain);
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    /// <summary>Returns the database with all votes and pending transactions in it.</summary>
    private Database CloseVoteLog()
    {
        VoteLog.Close();
        return _file;
    }

    private void WriteBatch(SqliteConnection connection, StoreBatch batch)
    {
        foreach (VoteRecord vote in batch.Votes)
        {
            VoteRows.Write(connection, vote);
        }

        if (batch.PruneVotesBelow is { } height)
        {
            VoteRows.Prune(connection, height);
        }

        Chain.Append(connection, batch.Blocks);
        foreach (PendingTransaction pending in batch.PendingAdded)
        {
            PendingRows.Add(connection, pending);
        }

        foreach (TransactionId removed in batch.PendingRemoved)
        {
            PendingRows.Remove(connection, removed);
        }

        batch.Also?.Invoke(connection);
        batch.Expendable?.Invoke(connection);
        foreach (MetaRecord meta in batch.Meta)
        {
            MetaRows.Write(connection, meta);
        }
    }
}
