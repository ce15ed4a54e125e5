using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain;

/// <summary>
/// Wakes the tasks that read every block. Waking them costs more than reading a small block, so
/// blocks that they need not act on are delivered in batches. Thread-safe.
/// </summary>
internal sealed class FollowerSignal(TimeProvider time)
{
    private readonly Lock _gate = new();
    private TaskCompletionSource _next = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long? _raisedAt;
    private bool _isOwed;
    private bool _hasTimer;

    /// <summary>Completes when there are blocks to read. Get it before reading.</summary>
    public Task Next => Volatile.Read(ref _next).Task;

    /// <summary>
    /// Returns whether a block only updates the catalog, so that no device, driver or cosigner
    /// waits for it. Any other transaction, including a future kind, is urgent.
    /// </summary>
    public static bool CanWait(AppliedBlock block, LedgerState before, CompanyId self)
    {
        if (Milestone.Is(before.Time, block.After) || block.Retired != RetiredRows.None)
        {
            return false;
        }

        bool hasTransactions = false;
        for (int i = 0; i < block.Entries.Length; i++)
        {
            Transaction? transaction = block.Transactions[i]?.Content;
            if (!Entry.EffectsOf(block.Entries[i]).IsEmpty
                || (transaction is not null && !IsCatalogUpdate(transaction, self)))
            {
                return false;
            }

            hasTransactions |= transaction is not null;
        }

        // A block without transactions exists only to advance the ledger clock.
        return hasTransactions;
    }

    /// <summary>Wakes the readers now.</summary>
    public void Raise()
    {
        TaskCompletionSource raised;
        lock (_gate)
        {
            (_raisedAt, _isOwed) = (time.GetTimestamp(), false);
            raised = Interlocked.Exchange(
                ref _next, new(TaskCreationOptions.RunContinuationsAsynchronously));
        }

        raised.SetResult();
    }

    /// <summary>
    /// Wakes the readers one <see cref="NodeLimits.BlockBatchPeriod"/> after they were last woken,
    /// or now if that time has passed.
    /// </summary>
    public void RaiseSoon()
    {
        lock (_gate)
        {
            TimeSpan wait = _raisedAt is { } last
                ? NodeLimits.BlockBatchPeriod - time.GetElapsedTime(last)
                : TimeSpan.Zero;
            if (wait > TimeSpan.Zero)
            {
                _isOwed = true;
                if (!_hasTimer)
                {
                    _hasTimer = true;
                    _ = RaiseAfterAsync(wait);
                }

                return;
            }
        }

        Raise();
    }

    private static bool IsCatalogUpdate(Transaction transaction, CompanyId self) =>
        transaction.Body switch
        {
            PutLocation or PutTariff or PutOcpiTariff => true,
            PutEvse or SetEvseAvailability => transaction.Company != self,
            _ => false,
        };

    private async Task RaiseAfterAsync(TimeSpan wait)
    {
        await Task.Delay(wait, time).ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        lock (_gate)
        {
            _hasTimer = false;
            if (!_isOwed)
            {
                return;
            }
        }

        Raise();
    }
}
