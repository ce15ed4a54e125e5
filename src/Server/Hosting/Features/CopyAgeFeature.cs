using Tomada.Ledger;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using RestoreRecord = Tomada.Node.Storage.RestoreRecord;

namespace Tomada.Node.Hosting.Features;

/// <summary>
/// Searches the ledger for proof that a restored copy was not current. It then restarts the
/// features, so that <see cref="DataCheckFeature"/> applies the holds.
/// </summary>
internal sealed class CopyAgeFeature(
    NodeSettings settings, NodeStore store, LedgerClient ledger, DailyWork work) : NodeFeature
{
    private const int BlocksPerStep = 100;

    private static readonly TimeSpan s_missingBlockWait = TimeSpan.FromSeconds(1);

    private long? _next;

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        if (store.Holds.Restore is { IsComplete: true } restore
            && store.Gaps.All.Any(each => each is { IsBrief: true, IsCompared: false }))
        {
            work.Tasks.Add(new Worker("age of copy", () => Search(restore)) { Restarts = true });
        }

        return Task.CompletedTask;
    }

    /// <summary>Returns whether the old node signed a transaction well after its copy. The block's
    /// time does not show that, because a transaction can wait.</summary>
    internal static bool ProvesOld(
        Transaction own, Timestamp blockTime, LedgerState state, RestoreRecord restore)
    {
        long validityMs = (long)LedgerClient.Validity.TotalMilliseconds * state.Clock.Factor;
        Timestamp signed = new(own.ValidUntil.UnixMs - validityMs);
        Timestamp copied = ToLedger(state, restore.DataAt + ShippingLimits.LagMax);

        // Only this node's own clock tells its transactions from those of the old node.
        return signed > copied && blockTime > copied && signed < ToLedger(state, restore.At);
    }

    private static Timestamp ToLedger(LedgerState state, DateTimeOffset wall) =>
        state.Clock.ToLedger(new(wall.ToUnixTimeMilliseconds()));

    private Due Search(RestoreRecord restore)
    {
        Task moved = ledger.Moved;
        LedgerState state = ledger.State;
        _next = Math.Max(
            _next ?? FindLastBlock(ToLedger(state, restore.DataAt)) + 1, store.Chain.KeptHeight);
        for (int count = 0; count < BlocksPerStep; count++, _next++)
        {
            if (store.Chain.ReadBlock(_next.Value) is not { } stored)
            {
                // After a snapshot, the skipped blocks arrive in the background.
                return _next > state.Height ? Due.When(moved) : Due.In(s_missingBlockWait);
            }

            BlockView block = BlockView.Of(stored);
            if (block.Seal.Time > ToLedger(state, restore.At + LedgerClient.Validity))
            {
                return Due.WhenWoken;
            }

            if (block.Entries.Any(each => each.Transaction?.Content is { } content
                && content.Company == ledger.Self
                && ProvesOld(content, block.Seal.Time, state, restore)))
            {
                settings.IsCopyOld = true;
                return Due.Done;
            }
        }

        return Due.Now;
    }

    /// <summary>Returns the height of the last stored block up to a time, or 0.</summary>
    private long FindLastBlock(Timestamp time)
    {
        long found = 0;
        for ((long low, long high) = (1, store.Chain.TipHeight); low <= high;)
        {
            long middle = (low + high) / 2;
            StoredBlock? block = store.Chain.ReadBlockBelow(middle + 1);
            if (block is not null && BlockView.Of(block).Seal.Time > time)
            {
                high = middle - 1;
            }
            else
            {
                (found, low) = (block?.Height ?? 0, middle + 1);
            }
        }

        return found;
    }
}
