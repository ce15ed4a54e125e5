using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Node.Chain.Log;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Replication;

namespace Tomada.Node.Chain;

/// <summary>
/// Prunes blocks older than the retention period, in small steps outside the replication loop. It
/// keeps what startup, proofs and the history need: every block above the older snapshot, and the
/// blocks that ended settlement periods.
/// </summary>
/// <param name="desk">The ledger.</param>
/// <param name="store">Holds the blocks.</param>
/// <param name="log">The log's tree.</param>
/// <param name="keepFor">The retention period, comparing block time with the wall clock.</param>
/// <param name="wall">The wall clock.</param>
/// <param name="logger">Receives the height of the oldest kept block.</param>
internal sealed partial class OldBlocks(
    LedgerClient desk,
    NodeStore store,
    PublicLog log,
    TimeSpan keepFor,
    TimeProvider wall,
    ILogger logger)
{
    private long _snapshot;

    /// <summary>Returns the first block that a reader of the database has yet to read.</summary>
    public Func<long> FirstNeeded { get; init; } = () => long.MaxValue;

    /// <summary>Returns whether the first pruning must wait.</summary>
    public Func<bool> HoldsFirst { get; init; } = () => false;

    public Worker CreateWorker() => new("pruning", async stop =>
    {
        await Task.Yield();
        Consider();
        await RemoveAsync(stop);
        return Due.In(NodeLimits.OldBlocksPeriod);
    });

    /// <summary>Updates the height of the oldest kept block, once for each snapshot.</summary>
    internal void Consider()
    {
        if (store.Snapshots.ReadHeads() is not { Count: >= NodeLimits.SnapshotsKept } heads
            || heads[0].Height == _snapshot)
        {
            return;
        }

        long first = FirstYoung(store.Chain.KeptHeight, Math.Min(heads[^1].Height, FirstNeeded()));
        if (first > 1 && store.Chain.KeptHeight == 1 && HoldsFirst())
        {
            return;
        }

        // These end by themselves, and a quiet network may write no further snapshot for months.
        if (first <= store.Chain.KeptHeight || log.View.Height < first
            || !HasHistory(first - 1, heads[0].Height))
        {
            return;
        }

        _snapshot = heads[0].Height;
        if (heads.All(IsWhole) && Before(first) is { } from)
        {
            store.Snapshots.Sync();
            store.Chain.Keep(from);
            LogKept(logger, first);
        }
    }

    /// <summary>Deletes every block that is no longer kept.</summary>
    internal async Task RemoveAsync(CancellationToken stop)
    {
        // The time at which a gap in the history ended shows which periods it cannot affect.
        SortedSet<long> spared =
        [
            .. store.States.PeriodEnds,
            .. store.History.LostRecords(desk.State).Select(x => x.To),
        ];
        long above = 0;
        long began = wall.GetTimestamp();
        while (store.Chain.KeptHeight > 1
            && store.Chain.RemoveUnkept(above, spared, NodeLimits.OldBlocksMax) is { } height)
        {
            above = height;
            // Pause, because votes are synced to the same disk.
            await Task.Delay(NodeLimits.OldBlocksRest * wall.GetElapsedTime(began), wall, stop);
            began = wall.GetTimestamp();
        }
    }

    /// <summary>
    /// Finds the lowest block in a range that is within the retention period, or else the upper
    /// bound.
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
                // A gap must be filled first.
                return store.Chain.KeptHeight;
            }

            (low, high) = clock.ToLatestWall(seal.Time).ToDateTimeOffset() < oldest
                ? (middle + 1, high)
                : (low, middle);
        }

        return low;
    }

    private bool IsWhole(SnapshotHead head) => store.Chain.ReadBlock(head.Height) is not null
        && Enumerable.Range(0, head.Parts)
            .All(number => store.Snapshots.ReadPart(head.Height, number) is not null);

    /// <summary>
    /// Returns whether the history index no longer needs the old blocks to be replayed.
    /// </summary>
    private bool HasHistory(long height, long newest)
    {
        store.History.Sync();

        // Once blocks are pruned, no replay can recover the records that left the state.
        long kept = store.Chain.KeptHeight;
        return Enum.GetValues<HistoryPart>()
            .Where(part => part != HistoryPart.Retired || kept == 1)

            // The charge table is filled from records and the archive from peers, not from blocks.
            .Where(part => part is < HistoryPart.Charges or HistoryPart.Revenue)
            .All(part => store.History.Hole(
                part, part == HistoryPart.Retired ? newest : height, kept) is null);
    }

    /// <summary>Returns the data to retain about the pruned blocks.</summary>
    internal KeptFrom? Before(long height)
    {
        LogView view = log.View;
        if (view.Height < height || ReadSeal(height) is not { } first
            || ReadSeal(height - 1) is not { } last)
        {
            return null;
        }

        KeptFrom? kept = store.Chain.Kept;
        SealReader headers = new(at => ChainRows.Read(store, at), store.Chain.ReadGovernance);
        if (headers.FindChanges(
            kept?.Governance ?? LedgerState.FromGenesis(desk.State.Genesis).GovernanceRoot,
            store.Chain.KeptHeight, height - 1) is not { } found)
        {
            return null;
        }

        ImmutableArray<SealLink> changes = [.. kept?.Changes ?? [], .. found];
        if (changes.Length > ReplicationLimits.SealsPerAnswerMax
            || PrunedChainProof.ChangesCodec.Encode(changes).Length
                > ReplicationLimits.PrunedChangesBytesMax)
        {
            LogTooManyChanges(logger, changes.Length);
            return null;
        }

        return new KeptFrom(
            new LogEdge(
                height - 1,
                first.FirstIndex,
                first.Previous.ToArray(),
                view.EdgeAt(first.FirstIndex)),
            last.GovernanceRoot,
            changes);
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

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Pruning has stopped, because a new node could not download the {Count} changes "
            + "of members in the old blocks. Provide disk space for the blocks that follow.")]
    private static partial void LogTooManyChanges(ILogger logger, int count);
}
