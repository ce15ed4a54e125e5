using System.Text;
using Tomada.Node.Common.Work;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Chain.Log;

/// <summary>Receipts of confirmed trips: the entry that confirmed, under a cosigned head.</summary>
internal sealed class TripReceipts(LedgerClient desk, PublicLog log, NodeStore store)
{
    /// <summary>How long a head with a quorum is waited for.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    /// <summary>
    /// The receipt as a text; null when the trip was never confirmed, its blocks are missing here,
    /// or no head had a quorum in time.
    /// </summary>
    public async Task<string?> FindAsync(TripId trip, CancellationToken stop)
    {
        try
        {
            return await ConfirmedAtAsync(trip, stop) is { } index
                && await log.CosignedAsync(index, Patience, stop) is { } head
                && EntryReceipt.Make(log, store, head, index) is { } receipt
                ? Encoding.UTF8.GetString(receipt)
                : null;
        }
        catch (StoreCorruptException)
        {
            // The read told the store; a later question finds the block mended.
            return null;
        }
    }

    /// <summary>Log index of the entry that confirmed it, however long ago.</summary>
    private async Task<long?> ConfirmedAtAsync(TripId id, CancellationToken stop)
    {
        HistoryView history = new(desk.State, store.History);
        using TimeLimit limit = new(Patience, desk.Wall, stop);
        try
        {
            await history.Index.ReachAsync(history.State.Height, limit.Token);
            return history.Trip(id) is { } whole ? history.Steps(whole.Trip).ConfirmedAt : null;
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            return null;
        }
    }
}
