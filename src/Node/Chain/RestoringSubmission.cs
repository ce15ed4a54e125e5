using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain;

/// <summary>
/// Restores an archived record before a transaction that names it, so that no caller has to know
/// about the archive.
/// </summary>
/// <param name="state">Returns the newest state.</param>
/// <param name="getBatch">Returns a batch, or null if it is not available.</param>
/// <param name="restore">Submits a restore and waits for its end.</param>
internal sealed class RestoringSubmission(
    Func<LedgerState> state, Func<int, Task<BatchContent?>> getBatch,
    Func<RestoreRecord, Task<TransactionResult>> restore)
{
    /// <summary>The block of a transaction can archive its record just before it runs.</summary>
    private const int TriesMax = 3;

    public async Task<TransactionResult> SubmitAsync(
        TripId id, Func<Task<TransactionResult>> submit)
    {
        for (int tries = 1; ; tries++)
        {
            if (await RestoreAsync(id) is { } failure)
            {
                return failure;
            }

            TransactionResult result = await submit();
            if (tries == TriesMax || result.Outcome?.Reason?.Code != ReasonCode.RecordArchived)
            {
                return result;
            }
        }
    }

    /// <summary>Returns null if nothing is left to restore. A failure can be retried.</summary>
    private async Task<TransactionResult?> RestoreAsync(TripId id)
    {
        foreach (ArchivePlace place in Archive.Find(state(), id))
        {
            string? why = await getBatch(place.Batch) is { } batch
                ? (await restore(batch.Prove(place.Position))).Explain()
                : $"neither this node nor a reachable member has archive batch {place.Batch}";

            // Another member may have restored it, or it may have expired.
            if (Archive.Find(state(), id).Contains(place))
            {
                return new TransactionResult(
                    default, TransactionEnd.Busy, null, 0, -1,
                    $"the record is archived and could not be restored ({why}); try again later");
            }
        }

        return null;
    }
}
