using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Keys;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain;

/// <summary>
/// Writes snapshots periodically, from an immutable state and outside the replication loop, and
/// loads the newest valid one at startup.
/// </summary>
internal sealed partial class SnapshotKeeper(
    NodeStore store, ILogger logger, long entriesMin = NodeLimits.SnapshotEntriesMin)
{
    // Parts that are in memory together while they are decoded.
    private const int PartsPerBatch = 16;

    private readonly SnapshotStore _snapshots = store.Snapshots;
    private Task _writing = Task.CompletedTask;
    private long _size;
    private long _rows;
    private long _writtenSize;
    private Timestamp _time;

    /// <summary>Completes when the current snapshot write has finished or been abandoned.</summary>
    public Task Writing => _writing;

    /// <summary>
    /// Loads the newest snapshot that is intact and matches its block; null if there is none.
    /// </summary>
    public StartPoint? Newest(Genesis genesis)
    {
        foreach (SnapshotHead head in _snapshots.ReadHeads())
        {
            if (TryLoad(genesis, head, out StartPoint? standing, out string? why))
            {
                (_size, _rows, _time) = (standing.State.Size, head.Rows, standing.State.Time);
                _writtenSize = _size;
                return standing;
            }

            LogSkipped(logger, head.Height, why);
            if (store.Chain.KeptHeight == 1)
            {
                // On a pruned node it may be the only one, and repairing its block makes it usable.
                _snapshots.Remove(head.Height);
            }
        }

        return null;
    }

    /// <summary>Loads the newest intact state between two heights; null if there is none.</summary>
    public LedgerState? LoadBetween(Genesis genesis, long above, long below) => _snapshots
        .ReadHeads()
        .Where(head => head.Height > above && head.Height < below)
        .Select(head => TryLoad(genesis, head, out StartPoint? found, out _) ? found.State : null)
        .FirstOrDefault(state => state is not null);

    /// <summary>
    /// Brings a replicator to the stored tip, in a process that serves nobody yet and so can pause.
    /// </summary>
    /// <param name="replicator">Stands at the genesis.</param>
    /// <param name="start">Replays the blocks after the snapshot.</param>
    /// <param name="warm">A state that the process already has, or null.</param>
    public void Restore(Replicator replicator, ChainStart start, StartPoint? warm = null)
    {
        Resume(replicator, warm);
        _ = start.Execute().Count(); // Nobody follows yet.
        if (_rows >= NodeLimits.CompactedRecordsMin)
        {
            // Loading and replaying leave garbage, which a background collection never returns.
            GC.Collect(
                GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        }
    }

    /// <summary>A method of its own, so that no variable keeps the first state alive.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void Resume(Replicator replicator, StartPoint? warm)
    {
        if ((warm ?? Newest(replicator.State.Genesis)) is { } standing)
        {
            replicator.Resume(standing);
        }
    }

    /// <summary>
    /// Starts a snapshot if enough has changed since the last one. Returns immediately.
    /// </summary>
    /// <param name="standing">The loop's position; null before block 1.</param>
    /// <param name="state">The newest state.</param>
    /// <param name="stop">Abandons the snapshot after the current part.</param>
    public void Consider(Func<StartPoint?> standing, LedgerState state, CancellationToken stop)
    {
        bool isDue = state.Size - _size >= IntervalOf(_rows, entriesMin, state.Time.Since(_time))
            || IsAwaited(state);
        if (isDue && _writing.IsCompleted && state.CanBeStored && standing() is { } now)
        {
            (_size, _rows, _time) = (state.Size, StatePart.RowsOf(state), state.Time);
            // Use a dedicated thread, because a busy thread pool would starve this work.
            _writing = Task.Factory.StartNew(
                () => Write(now, stop),
                CancellationToken.None,
                TaskCreationOptions.LongRunning,
                TaskScheduler.Default);
        }
    }

    /// <summary>
    /// A candidate derives the leader's term from the kept headers below the snapshot. Below an old
    /// one, pruning may have left too few, and a quiet network would write no other for months.
    /// </summary>
    private bool IsAwaited(LedgerState state) =>
        MemberDuties.FindNewestAdmission(state)?.Since(_time) > NodeLimits.JoinSnapshotAgeMax
        && store.Chain.KeptHeight > 1;

    /// <summary>Returns the log entries between a snapshot of this age and the next one.</summary>
    internal static long IntervalOf(long rows, long entriesMin, TimeSpan age)
    {
        long entries = Math.Max(entriesMin, rows / NodeLimits.SnapshotRecordsPerEntry);

        // Under a flood of transactions, that interval would have the node write without a pause.
        return age < NodeLimits.SnapshotPause
            ? Math.Max(entries, Math.Min(rows, NodeLimits.SnapshotEntriesMax))
            : entries;
    }

    /// <summary>
    /// Writes a last snapshot if it saves the next start a long replay. Call it after the ledger
    /// has stopped.
    /// </summary>
    public void WriteAtStop(
        StartPoint? standing, TimeProvider clock,
        long replayMin = NodeLimits.StopSnapshotEntriesMin)
    {
        if (standing is not { State: { CanBeStored: true } state }
            || state.Height > store.Chain.TipHeight)
        {
            return;
        }

        long writeCost = StatePart.RowsOf(state) / NodeLimits.SnapshotRecordsPerEntry;
        if (state.Size - _writtenSize >= Math.Max(replayMin, writeCost))
        {
            using CancellationTokenSource limit = new(NodeLimits.StopSnapshotTimeout, clock);
            Write(standing, limit.Token);
        }
    }

    /// <summary>Writes a snapshot synchronously.</summary>
    public void Write(StartPoint standing) => Write(standing, CancellationToken.None);

    private void Write(StartPoint standing, CancellationToken stop)
    {
        long height = standing.State.Height;
        Action step = Pace.BesideBlocks(store.Chain, stop);
        try
        {
            int parts = 0;
            if (Invariants.FindStaleIndex(standing.State, step) is { } stale)
            {
                LogStaleIndex(logger, height, stale);
                return;
            }

            foreach (StatePart part in StatePart.Of(standing.State))
            {
                if (parts == ReplicationLimits.SnapshotPartsMax)
                {
                    LogTooLarge(logger, height, parts);
                    _snapshots.Remove(height);
                    return;
                }

                _snapshots.WritePart(height, parts++, StatePart.Codec.Encode(part));
                step();
            }

            // Startup replays only the blocks after the snapshot, so earlier data must be written.
            store.States.Sync();
            store.History.Sync();
            long rows = StatePart.RowsOf(standing.State);
            SnapshotHead head =
                new(height, standing.State.Tip, parts, rows, standing.Term, standing.Deciders);
            if (_snapshots.WriteHead(head, keepBelow: FindReplayedGap(height)))
            {
                _writtenSize = standing.State.Size;
                LogWritten(logger, height, rows, parts);
            }
            else
            {
                LogFailed(logger, height, "the file was damaged and has been replaced");
            }
        }
        catch (OperationCanceledException)
        {
            // Parts without a header are deleted when the file is next opened.
        }
        catch (Exception failed) when (failed
            is Microsoft.Data.Sqlite.SqliteException or InvalidOperationException)
        {
            // The chain still has everything. If the disk is full, the next vote stops the node.
            LogFailed(logger, height, failed.Message);
        }
    }

    /// <summary>Returns the first block that the history must replay; 0 if there is none.</summary>
    private long FindReplayedGap(long upTo) =>
        store.Chain.KeptHeight == 1 ? store.History.Hole(HistoryPart.Retired, upTo)?.From ?? 0 : 0;

    // Jobs differ widely in size, so each thread takes one at a time.
    private static void RunInParallel(int count, Action<int> run) => Parallel.ForEach(
        Partitioner.Create(Enumerable.Range(0, count), EnumerablePartitionerOptions.NoBuffering),
        new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount },
        run);

    private bool TryLoad(
        Genesis genesis,
        SnapshotHead head,
        [NotNullWhen(true)] out StartPoint? standing,
        [NotNullWhen(false)] out string? why)
    {
        standing = null;
        if (ChainRows.Read(store, head.Height) is not { } block)
        {
            why = "its block is missing or damaged in node.db";
            return false;
        }

        SnapshotLoader loader = new(genesis, head, block, Ed25519.Verify, RunInParallel);
        foreach (int[] batch in Enumerable.Range(0, head.Parts).Chunk(PartsPerBatch))
        {
            List<ReadOnlyMemory<byte>> parts = [];
            foreach (int number in batch)
            {
                if (_snapshots.ReadPart(head.Height, number) is not { } part)
                {
                    why = $"part {number} is missing or damaged";
                    return false;
                }

                parts.Add(part);
            }

            if (!loader.TryAddAll(parts, out why))
            {
                return false;
            }
        }

        return loader.TryFinish(out standing, out why);
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The snapshot of block {Height} is unusable: {Why}. Falling back to an older "
            + "snapshot or to replaying the chain.")]
    private static partial void LogSkipped(ILogger logger, long height, string why);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Wrote a snapshot of block {Height}: {Rows} records in {Parts} parts.")]
    private static partial void LogWritten(ILogger logger, long height, long rows, int parts);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The state after block {Height} is too large for a snapshot (more than {Parts} "
            + "parts). The next start will replay more of the chain.")]
    private static partial void LogTooLarge(ILogger logger, long height, int parts);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "The snapshot of block {Height} was not written, because the index {Index} "
            + "differs from the rows it is derived from. This is a bug in Tomada; please report "
            + "it. No data is lost: a restart replays the blocks since the last snapshot.")]
    private static partial void LogStaleIndex(ILogger logger, long height, string index);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The snapshot of block {Height} was not written: {Why}")]
    private static partial void LogFailed(ILogger logger, long height, string why);
}
