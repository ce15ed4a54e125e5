using System.Buffers.Binary;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common.Work;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;

namespace Tomada.Node.Chain;

/// <summary>
/// Passes on every batch of the archive, in order and at least once, also across restarts. A
/// <see cref="LedgerFollower"/> cannot do that: after a gap it has only what is still in the state.
/// </summary>
internal sealed class ArchiveFollower(
    HandlerLedger ledger, NodeStore store, Func<BatchContent, CancellationToken, Task> take)
{
    private const string DoneKey = "archive-followed";

    /// <summary>Batches that can be in progress, so that a slow one does not stop the rest.
    /// </summary>
    private const int RunningMax = 64;

    private readonly Queue<(int Batch, Task Done)> _running = [];
    private int? _started;

    public Worker CreateWorker() => new("archived charges", StepAsync)
    {
        Retry = new Backoff(HistoryLimits.FillPeriod, HistoryLimits.SayPeriod),
    };

    internal async Task<Due> StepAsync(CancellationToken ct)
    {
        await FinishAsync();
        LedgerState state = ledger.State();
        int last = Archive.NewestBatch(state);
        _started ??=
            store.ReadMeta(DoneKey) is { } bytes ? BinaryPrimitives.ReadInt32BigEndian(bytes) : 0;
        int next = Math.Max(_started.Value, last - state.Of(Tables.Archive).Count) + 1;
        if (next > last || _running.Count == RunningMax
            || ledger.Archive.ReadBatch(next) is not { } batch)
        {
            Due later = Due.In(HistoryLimits.FillPeriod);
            return _running.TryPeek(out var oldest) ? later.Or(oldest.Done) : later;
        }

        _started = next;
        _running.Enqueue((next, take(batch, ct)));
        return Due.Now;
    }

    /// <summary>Stores the last batch up to which all are done. After a failure, it starts there.
    /// </summary>
    private async Task FinishAsync()
    {
        int done = 0;
        while (_running.TryPeek(out var oldest) && oldest.Done.IsCompleted)
        {
            if (!oldest.Done.IsCompletedSuccessfully)
            {
                _running.Clear();
                _started = null;
                await oldest.Done;
            }

            done = _running.Dequeue().Batch;
        }

        if (done > 0)
        {
            byte[] bytes = new byte[sizeof(int)];
            BinaryPrimitives.WriteInt32BigEndian(bytes, done);
            store.Write(new StoreBatch { Meta = [new MetaRecord(DoneKey, bytes)] });
        }
    }
}
