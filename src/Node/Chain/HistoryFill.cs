using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Keys;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;

namespace Tomada.Node.Chain;

/// <summary>
/// Fills gaps in the history index from the stored blocks, outside the replication loop and slowly
/// enough not to delay votes. Entries are indexed by reading blocks. Records that left the state
/// are recovered by replaying the chain. Missing blocks are first fetched from peers.
/// </summary>
internal sealed partial class HistoryFill(
    LedgerClient desk, NodeStore store, TimeProvider wall, ILogger logger)
{
    private readonly HistoryIndex _index = store.History;
    private long _began;
    private long _said = wall.GetTimestamp();

    private TimeSpan Worked => wall.GetElapsedTime(_began);

    public Worker CreateWorker() => new("history index", async stop =>
    {
        await Task.Yield();
        try
        {
            await (_index.Failure is null ? FillAsync(stop) : Task.CompletedTask);
            return Due.In(HistoryLimits.FillPeriod);
        }
        catch (Exception failed) when (failed is SqliteException or StoreCorruptException)
        {
            // The ledger keeps running without the index.
            LogFailed(logger, failed.Message);
            return Due.Done;
        }
    });

    /// <summary>Fills the current gaps, as far as their blocks are stored.</summary>
    private async Task FillAsync(CancellationToken stop)
    {
        // The order matters: everything queued before this height is then already written.
        LedgerState newest = desk.State;
        if (Unread(newest) is null && Hole(HistoryPart.Retired, newest) is null
            && _index.Hole(HistoryPart.Charges, newest.Height) is null)
        {
            return;
        }

        _index.WaitUntilWritten();
        while (Unread(newest) is { } hole)
        {
            if (!await ReadAsync(hole, stop))
            {
                return;
            }
        }

        if (!newest.Edition.LetsGoOfWhatEnded)
        {
            // Editions only rise, so no record has ever left this state.
            while (Hole(HistoryPart.Retired, newest) is { } hole)
            {
                _index.Fill(hole, []);
            }
        }
        else if (Hole(HistoryPart.Retired, newest) is not null)
        {
            await ExecuteAsync(newest, stop);
        }

        if (_index.Hole(HistoryPart.Charges, newest.Height) is not null)
        {
            await FillChargesAsync(newest.Height, stop);
        }
    }

    /// <summary>Adds the charges of all records that the state or the index has.</summary>
    private async Task FillChargesAsync(long height, CancellationToken stop)
    {
        // The state must include every block that was indexed while its trips were still missing.
        _index.WaitUntilWritten();
        long indexed = _index.Newest;
        HistoryView history = new(desk.State, _index);
        if (history.State.Height < indexed)
        {
            return;
        }

        for (long? next = long.MaxValue; next is { } below;)
        {
            _began = wall.GetTimestamp();
            ChargePage page = ChargePage.Read(history, below, HistoryLimits.FillChargesMax);
            _index.Fill(page, history.State.OpenPeriodNumber);
            next = page.Next;
            await RestAsync(stop);
        }

        _index.CompleteCharges(height);
    }

    /// <summary>Returns the first gap in the data that can be read directly from blocks.</summary>
    private MissingBlocks? Unread(LedgerState newest) =>
        Hole(HistoryPart.Entries, newest)
            ?? Hole(HistoryPart.Days, newest)
            ?? Hole(HistoryPart.Revenue, newest)
            ?? Hole(HistoryPart.Netting, newest)
            ?? Hole(HistoryPart.Marks, newest);

    /// <summary>Returns the first gap that can be filled; pruned blocks are skipped.</summary>
    private MissingBlocks? Hole(HistoryPart part, LedgerState newest) =>
        part == HistoryPart.Retired
            && newest.Edition.LetsGoOfWhatEnded && store.Chain.KeptHeight > 1
            ? null
            : _index.Hole(part, newest.Height, store.Chain.KeptHeight);

    /// <summary>Indexes the first blocks of a gap; returns false if they are not stored.</summary>
    private async Task<bool> ReadAsync(MissingBlocks hole, CancellationToken stop)
    {
        _began = wall.GetTimestamp();
        List<BlockView> blocks = [];
        while (blocks.Count < Math.Min(hole.Count, HistoryLimits.FillBlocksMax)
            && Worked < HistoryLimits.FillPiece
            && Read(hole.From + blocks.Count) is { } stored)
        {
            blocks.Add(BlockView.Of(stored));
        }

        if (blocks.Count == 0)
        {
            return false;
        }

        _index.Fill(blocks);
        Report("read", blocks[^1].Seal.Height, hole.To);
        await RestAsync(stop);
        return true;
    }

    /// <summary>Replays every gap, from the newest snapshot before it or from genesis.</summary>
    private async Task ExecuteAsync(LedgerState newest, CancellationToken stop)
    {
        LedgerState beginning = LedgerState.FromGenesis(newest.Genesis);
        LedgerState state = beginning;
        SnapshotKeeper snapshots = new(store, logger);
        long searched = 0;
        while (Hole(HistoryPart.Retired, newest) is { } hole)
        {
            // The file may have been damaged and replaced in the meantime.
            state = state.Height < hole.From ? state : beginning;
            if (hole.From != searched)
            {
                state = snapshots.LoadBetween(newest.Genesis, state.Height, hole.From) ?? state;
                searched = hole.From;
            }

            _began = wall.GetTimestamp();
            long from = state.Height;
            List<RetiredRows> retired = [];
            while (state.Height < hole.To && Worked < HistoryLimits.FillPiece
                && Read(state.Height + 1) is { } stored)
            {
                AppliedBlock applied = Execute(state, stored);
                state = applied.After;
                if (state.Height >= hole.From)
                {
                    retired.Add(applied.Retired);
                }
            }

            if (retired.Count > 0)
            {
                _index.Fill(new MissingBlocks(hole.From, state.Height), retired);
            }

            Report("replayed", state.Height, hole.To);
            await (state.Height > from
                ? RestAsync(stop)
                : Task.Delay(NodeLimits.RepairPeriod, wall, stop));
        }
    }

    /// <summary>
    /// Replays a block. A quorum decided it, so signatures are assumed valid. They are checked only
    /// if the result differs, which means that a rule rejected one.
    /// </summary>
    private static AppliedBlock Execute(LedgerState parent, StoredBlock stored)
    {
        Block block = stored.Decode();
        if (!BlockExecution.TryApply(
            parent, block, (_, _, _) => true, out AppliedBlock? applied, out _)
            && !BlockExecution.TryApply(
                parent, block, Ed25519.Verify, out applied, out string? why))
        {
            throw new StoreCorruptException(FormattableString.Invariant(
                $"Block {stored.Height} in node.db does not follow from its parent: {why}."));
        }

        return applied!;
    }

    /// <summary>
    /// Reads a block; null if it is missing or damaged. A damaged block is queued for repair.
    /// </summary>
    private StoredBlock? Read(long height)
    {
        try
        {
            return store.Chain.ReadBlock(height);
        }
        catch (StoreCorruptException)
        {
            return null;
        }
    }

    private Task RestAsync(CancellationToken stop) => Task.Delay(Worked, wall, stop);

    private void Report(string how, long height, long last)
    {
        if (wall.GetElapsedTime(_said) >= HistoryLimits.SayPeriod)
        {
            _said = wall.GetTimestamp();
            LogProgress(logger, how, height, last);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Rebuilding history.db: {How} the blocks up to {Height} of {Last}. Until it is "
            + "complete, the public API shows only part of the history.")]
    private static partial void LogProgress(ILogger logger, string how, long height, long last);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Stopped rebuilding history.db: {Why} Restart the node. If the error returns, "
            + "stop the node and delete history.db.")]
    private static partial void LogFailed(ILogger logger, string why);
}
