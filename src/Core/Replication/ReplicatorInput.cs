using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>Everything that ever happens to a replicator.</summary>
public abstract record ReplicatorInput
{
    private ReplicatorInput()
    {
    }

    /// <summary>Time passed.</summary>
    /// <param name="MonotonicMs">Milliseconds of any origin, never backwards: timers.</param>
    /// <param name="Wall">The wall clock: what the ledger clock is derived from.</param>
    public sealed record Tick(long MonotonicMs, Timestamp Wall) : ReplicatorInput;

    /// <summary>Bytes from a peer; believed only as far as they prove themselves.</summary>
    public sealed record Received(CompanyId From, ReadOnlyMemory<byte> Bytes) : ReplicatorInput;

    /// <summary>
    /// This company's own transactions; those that are taken in together are proposed together.
    /// </summary>
    public sealed record Submitted(params ImmutableArray<SignedTransaction> Transactions)
        : ReplicatorInput
    {
        /// <summary>
        /// Whether the <see cref="RoutineTransactions"/> among them may wait to share a block.
        /// </summary>
        public bool MayWait { get; init; }
    }

    /// <summary>What the store kept of a late vote's height.</summary>
    public sealed record Recalled(LateVote Late, HeardHeight Kept) : ReplicatorInput;

    /// <summary>How long a message takes to peers and back, as measured.</summary>
    /// <param name="Ms">Milliseconds; peers that are not in it are as far as can be.</param>
    public sealed record RoundTrips(ImmutableSortedDictionary<CompanyId, int> Ms)
        : ReplicatorInput
    {
        /// <summary>
        /// That of the fastest quorum; null while too few are measured. A liar can only make itself
        /// look far, and a quorum does without f: so it is one that honest members have.
        /// </summary>
        public int? OfQuorum(MemberSet members)
        {
            int others = members.Q - 1;
            List<int> known =
            [
                .. Ms.Where(each => members.Contains(each.Key)).Select(each => each.Value).Order(),
            ];
            return known.Count < others ? null : others == 0 ? 0 : known[others - 1];
        }
    }

    /// <summary>
    /// The operator wants to continue the ledger with these members. This binds the node to nothing
    /// and is not stored. <see cref="Replicator.Recovery"/> shows the progress.
    /// </summary>
    /// <param name="Participants">The members that must all sign, including this one.</param>
    /// <param name="Key">A new voting key that is on disk and has never signed a vote.</param>
    /// <param name="IsBreak">True to make it a break even with a quorum, because decided blocks are
    /// known to be lost, or to start over after signing.</param>
    public sealed record Recover(
        ImmutableSortedSet<CompanyId> Participants, KeyChange.VotingKey Key, bool IsBreak = false)
        : ReplicatorInput;

    /// <summary>
    /// The operator confirms the draft with this digest. The node signs it and casts no further
    /// vote at its height. Any other digest is ignored.
    /// </summary>
    public sealed record SignRecovery(Digest Digest) : ReplicatorInput;

    /// <summary>The operator withdraws a request that the node has not signed yet.</summary>
    public sealed record CancelRecovery : ReplicatorInput;

    /// <summary>
    /// The operator accepts a break that this node has not signed, or chooses between the block
    /// that it has signed and a rival.
    /// </summary>
    public sealed record AcceptBlock(Digest Digest) : ReplicatorInput;

    /// <summary>The peers with a live channel.</summary>
    public sealed record PeersReachable(ImmutableSortedSet<CompanyId> Peers) : ReplicatorInput;
}
