using Tomada.Consensus;
using Tomada.Ledger;

namespace Tomada.Replication;

/// <summary>
/// Converts a limit on a block into a limit on its transactions. Outcomes and effects add to a
/// block, but their size is known only after execution. The previous block predicts it, so that no
/// block is built twice.
/// </summary>
internal sealed class BatchSize
{
    private const int Hundred = 100;

    /// <summary>Timer work can make a block any number of times larger than its batch.</summary>
    private const int BlockPercentMax = 400;

    private long _blockPercent = 150;

    /// <summary>Returns the total size of the transactions that a block can hold.</summary>
    public int For(int blockBytesMax) => (int)Math.Min(
        ReplicationLimits.BatchBytesMax, (long)blockBytesMax * Hundred / _blockPercent);

    /// <summary>Records the size of a block that was built from a batch.</summary>
    public void Record(List<SignedTransaction> batch, int blockBytes, int blockBytesMax)
    {
        // The header dominates a nearly empty block.
        if (batch.Count > 0
            && blockBytes >= Math.Min(Limits.SmallValueBytesMax, For(blockBytesMax)))
        {
            _blockPercent = Math.Clamp(
                (long)blockBytes * Hundred / batch.Sum(each => each.Bytes.Length),
                Hundred,
                BlockPercentMax);
        }
    }
}
