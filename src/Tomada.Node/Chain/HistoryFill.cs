using System.Diagnostics;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Keys;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;

namespace Tomada.Node.Chain;

/// <summary>
/// Makes what the index lacks from the stored blocks, beside the loop and seldom enough that no
/// vote is late: what entries say by reading them, and what left the state by executing the chain
/// once more. Blocks that are missing come from the peers first.
/// </summary>
internal sealed partial class HistoryFill(
    LedgerClient desk, NodeStore store, TimeProvider wall, ILogger logger)
{
    private readonly HistoryIndex _index = store.History;
    private readonly Stopwatch _worked = new();
    private long _said = wall.GetTimestamp();

    /// <summary>Fills until stopped.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        await Task.Yield();
        using PeriodicTimer timer = new(HistoryLimits.FillPeriod, wall);
        bool isWell = true;
        do
        {
            try
            {
                if (isWell && _index.Failure is null)
                {
                    await FillAsync(stop);
                }
            }
            catch (Exception failed) when (failed is SqliteException or StoreCorruptException)
            {
                // The ledger goes on without it.
                isWell = false;
                LogFailed(logger, failed.Message);
            }
        }
        while (await timer.WaitForNextTickAsync(stop));
    }

    /// <summary>Fills what is missing now, as far as the store has its blocks.</summary>
    private async Task FillAsync(CancellationToken stop)
    {
        // In this order: what was given before this height was given is written then.
        LedgerState newest = desk.State;
        if (Unread(newest) is null && Hole(HistoryPart.Retired, newest) is null)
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
            // Editions only rise: nothing ever left this state.
            while (Hole(HistoryPart.Retired, newest) is { } hole)
            {
                _index.Fill(hole, []);
            }
        }
        else if (Hole(HistoryPart.Retired, newest) is not null)
        {
            await ExecuteAsync(newest, stop);
        }
    }

    /// <summary>What is missing of all that blocks say by themselves.</summary>
    private MissingBlocks? Unread(LedgerState newest) =>
        Hole(HistoryPart.Entries, newest)
            ?? Hole(HistoryPart.Days, newest)
            ?? Hole(HistoryPart.Netting, newest)
            ?? Hole(HistoryPart.Marks, newest);

    /// <summary>What can still be made: not from blocks that are not kept.</summary>
    private MissingBlocks? Hole(HistoryPart part, LedgerState newest) =>
        part == HistoryPart.Retired
            && newest.Edition.LetsGoOfWhatEnded && store.Chain.KeptHeight > 1
            ? null
            : _index.Hole(part, newest.Height, store.Chain.KeptHeight);

    /// <summary>Reads the first blocks of a hole; false when they are not in the store.</summary>
    private async Task<bool> ReadAsync(MissingBlocks hole, CancellationToken stop)
    {
        _worked.Restart();
        List<BlockView> blocks = [];
        while (blocks.Count < Math.Min(hole.Count, HistoryLimits.FillBlocksMax)
            && _worked.Elapsed < HistoryLimits.FillPiece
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

    /// <summary>Executes the chain from its beginning through all holes.</summary>
    private async Task ExecuteAsync(LedgerState newest, CancellationToken stop)
    {
        LedgerState beginning = LedgerState.FromGenesis(newest.Genesis);
        LedgerState state = beginning;
        while (Hole(HistoryPart.Retired, newest) is { } hole)
        {
            // A file that was damaged meanwhile lacks what it had.
            state = state.Height < hole.From ? state : beginning;
            _worked.Restart();
            long from = state.Height;
            List<RetiredRows> retired = [];
            while (state.Height < hole.To && _worked.Elapsed < HistoryLimits.FillPiece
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
    /// Repeats a block. A quorum decided its every byte, so signatures are taken as good, and
    /// checked only where the result is another: there a rule refused one.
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

    /// <summary>The block; null when it is missing, or damaged: then it is remembered for
    /// repair.</summary>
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

    private Task RestAsync(CancellationToken stop) => Task.Delay(_worked.Elapsed, wall, stop);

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
