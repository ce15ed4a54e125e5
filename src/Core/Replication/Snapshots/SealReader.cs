using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>Reads seals for who is far behind from a chain that may have holes.</summary>
/// <param name="block">A sound stored block; null where there is none.</param>
/// <param name="governance">Members, f and q of a root; null when it is not known.</param>
public sealed class SealReader(
    Func<long, ConsensusMessage.Decided?> block, Func<Digest, Governance?> governance)
{
    /// <summary>
    /// The seals that were asked for, as many as one answer holds; up to the first hole, or to the
    /// first change to members who are not known here: nobody could follow beyond.
    /// </summary>
    public SyncMessage.Seals Read(SyncMessage.SealsAsked asked)
    {
        List<SealLink> links = [];
        int bytes = 0;
        BlockProof? proof = null;
        Digest? root = RootBefore(asked.From);
        for (long height = asked.From;
            height <= asked.To && !IsFull(links.Count, bytes)
                && block(height) is { } stored
                && SealedBlock.TryRead(stored.Value, out SealedBlock? read);
            height++)
        {
            Governance? next = read.Seal.GovernanceRoot == root
                ? null
                : governance(read.Seal.GovernanceRoot);
            if (next is null && root is not null && read.Seal.GovernanceRoot != root)
            {
                break;
            }

            proof = BlockProof.Of(stored);
            root = read.Seal.GovernanceRoot;
            links.Add(new SealLink(read.Block.Entries[^1], next is null ? null : proof, next));
            bytes += read.Block.Entries[^1].Length;
        }

        if (links.Count > 0)
        {
            links[^1] = links[^1] with { Proof = proof };
        }

        return new SyncMessage.Seals([.. links]);
    }

    /// <summary>Reads one header with its certificate; null if it cannot be read.</summary>
    public SealLink? ReadCertified(long height) => block(height) is { } stored
        && SealedBlock.TryRead(stored.Value, out SealedBlock? read)
        && governance(read.Seal.GovernanceRoot) is { } next
            ? new SealLink(read.Block.Entries[^1], BlockProof.Of(stored), next)
            : null;

    /// <summary>
    /// Finds the headers that lead from one set of members to the set after a block. It bisects, so
    /// it may omit changes that cancel out. Returns null if a block cannot be read.
    /// </summary>
    /// <param name="root">The root of the members that decided the first block.</param>
    /// <param name="from">The first block.</param>
    /// <param name="to">The last block.</param>
    public ImmutableArray<SealLink>? FindChanges(Digest root, long from, long to)
    {
        List<SealLink> changes = [];
        while (from <= to && RootBefore(to + 1) != root)
        {
            for (long high = to; from < high;)
            {
                long middle = from + ((high - from) / 2);
                if (RootBefore(middle + 1) is not { } after)
                {
                    return null;
                }

                (from, high) = after == root ? (middle + 1, high) : (from, middle);
            }

            if (ReadCertified(from++) is not { } change)
            {
                return null;
            }

            changes.Add(change);
            root = change.Next!.Root();
        }

        return [.. changes];
    }

    /// <summary>Whether an answer takes no further seal.</summary>
    internal static bool IsFull(int seals, long bytes) =>
        seals >= ReplicationLimits.SealsPerAnswerMax || bytes >= ReplicationLimits.AnswerBytesMax;

    /// <summary>Who was to decide at a height, by the seal before it.</summary>
    private Digest? RootBefore(long height) =>
        block(height - 1) is { } stored
        && SealedBlock.TryRead(stored.Value, out SealedBlock? read)
            ? read.Seal.GovernanceRoot
            : null;
}
