using System.Diagnostics;
using Tomada.Ledger;
using Tomada.Node.Chain.Log;
using Tomada.Node.Common;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Replication;

namespace Tomada.Node.Chain;

/// <summary>
/// Removes blocks that are older than the company wants to keep, beside the loop and in small
/// steps. What a start, a proof or the history still needs stays: everything above the older
/// snapshot, and the blocks that ended periods.
/// </summary>
/// <param name="desk">The ledger.</param>
/// <param name="store">Holds the blocks.</param>
/// <param name="log">The log's tree.</param>
/// <param name="keepFor">By the time of the blocks, on the wall clock.</param>
/// <param name="wall">The wall clock.</param>
/// <param name="logger">Hears from where on blocks are kept.</param>
internal sealed partial class OldBlocks(
    LedgerClient desk,
    NodeStore store,
    PublicLog log,
    TimeSpan keepFor,
    TimeProvider wall,
    ILogger logger)
{
    private long _snapshot;

    /// <summary>Removes what is due until stopped.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        await Task.Yield();
        using PeriodicTimer timer = new(NodeLimits.OldBlocksPeriod, wall);
        do
        {
            Consider();
            await RemoveAsync(stop);
        }
        while (await timer.WaitForNextTickAsync(stop));
    }

    /// <summary>Beside each new snapshot: from where on blocks are kept now.</summary>
    internal void Consider()
    {
        if (store.Snapshots.ReadHeads() is not { Count: >= NodeLimits.SnapshotsKept } heads
            || heads[0].Height == _snapshot)
        {
            return;
        }

        _snapshot = heads[0].Height;
        long first = FirstYoung(store.Chain.KeptHeight, heads[^1].Height);
        if (first > store.Chain.KeptHeight && heads.All(IsWhole) && HasHistory(first - 1)
            && Before(first) is { } from)
        {
            store.Snapshots.Sync();
            store.Chain.Keep(from);
            LogKept(logger, first);
        }
    }

    /// <summary>Removes everything that is not kept.</summary>
    internal async Task RemoveAsync(CancellationToken stop)
    {
        SortedSet<long> spared = [.. store.States.PeriodEnds];
        long above = 0;
        Stopwatch worked = Stopwatch.StartNew();
        while (store.Chain.KeptHeight > 1
            && store.Chain.RemoveUnkept(above, spared, NodeLimits.OldBlocksMax) is { } height)
        {
            above = height;
            // The same disk syncs votes.
            await Task.Delay(NodeLimits.OldBlocksRest * worked.Elapsed, wall, stop);
            worked.Restart();
        }
    }

    /// <summary>
    /// The lowest block between two heights that is young enough; the upper one if none is.
    /// </summary>
    private long FirstYoung(long low, long high)
    {
        ClockAnchor clock = desk.State.Clock;
        DateTimeOffset oldest = wall.GetUtcNow() - keepFor;
        while (low < high)
        {
            long middle = low + ((high - low) / 2);
            if (ReadSeal(middle) is not { } seal)
            {
                // A hole: it is filled first.
                return store.Chain.KeptHeight;
            }

            (low, high) = clock.ToWall(seal.Time).ToDateTimeOffset() < oldest
                ? (middle + 1, high)
                : (low, middle);
        }

        return low;
    }

    private bool IsWhole(SnapshotHead head) => store.Chain.ReadBlock(head.Height) is not null
        && Enumerable.Range(0, head.Parts)
            .All(number => store.Snapshots.ReadPart(head.Height, number) is not null);

    /// <summary>Whether nothing would be lost that only executing old blocks can tell.</summary>
    private bool HasHistory(long height)
    {
        store.History.Sync();
        return Enum.GetValues<HistoryPart>()
            .All(part => store.History.Hole(part, height) is null);
    }

    /// <summary>What is to be remembered of the block before the first that is kept.</summary>
    internal KeptFrom? Before(long height)
    {
        LogView view = log.View;
        if (view.Height < height || ReadSeal(height) is not { } first
            || ReadSeal(height - 1) is not { } last)
        {
            return null;
        }

        return new KeptFrom(
            new LogEdge(
                height - 1,
                first.FirstIndex,
                first.Previous.ToArray(),
                view.EdgeAt(first.FirstIndex)),
            last.GovernanceRoot);
    }

    private Seal? ReadSeal(long height)
    {
        try
        {
            return store.Chain.ReadBlock(height) is { } stored
                ? (Seal)Entry.Codec.Decode(stored.Decode().Entries[^1])
                : null;
        }
        catch (StoreCorruptException)
        {
            return null;
        }
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Pruning the blocks before {Height} in the background.")]
    private static partial void LogKept(ILogger logger, long height);
}
