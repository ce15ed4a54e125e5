using Tomada.Ledger;
using Tomada.Replication;

namespace Tomada.Node.Chain;

/// <summary>What the node itself brings to the loop.</summary>
internal abstract record OwnInput
{
    private OwnInput()
    {
    }

    /// <summary>To be stepped as it is.</summary>
    /// <param name="Input">The input.</param>
    /// <param name="Done">Completed when the input's effects are on disk and published.</param>
    public sealed record Ready(ReplicatorInput Input, TaskCompletionSource? Done = null) : OwnInput;

    /// <summary>
    /// A transaction that is signed when its turn comes, with those that wait beside it.
    /// </summary>
    /// <param name="Transaction">The transaction.</param>
    /// <param name="MayWait">Whether it may wait to share a block.</param>
    public sealed record Unsigned(UnsignedTransaction Transaction, bool MayWait = false) : OwnInput;
}
