using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Node.Chain.Log;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Replication;
using Tomada.Transparency;

namespace Tomada.Node.Chain;

/// <summary>Reads the blocks and snapshots that peers and followers request.</summary>
internal sealed class ChainReader(NodeStore store, PublicLog log)
{
    private readonly SealReader _seals =
        new(height => ReadKept(store, height), store.Chain.ReadGovernance);

    /// <summary>Responds to a request of a snapshot download; null for other messages.</summary>
    /// <param name="request">The request.</param>
    /// <param name="newest">The greatest height of a snapshot that may be offered.</param>
    public SyncMessage? Respond(SyncMessage? request, long newest = long.MaxValue) => request switch
    {
        SyncMessage.SnapshotAsked => Offer(newest),
        SyncMessage.SealsAsked asked => _seals.Read(asked),
        SyncMessage.PartAsked asked => new SyncMessage.Part(
            asked.Height, asked.Number, store.Snapshots.ReadPart(asked.Height, asked.Number) ?? []),
        SyncMessage.PrunedChainAsked asked => new SyncMessage.PrunedChain(Prove(asked.Height)),
        _ => null,
    };

    /// <summary>
    /// Hides the single blocks that pruning spares. A new node that applied block 1 would wait for
    /// block 2 forever.
    /// </summary>
    private static ConsensusMessage.Decided? ReadKept(NodeStore store, long height) =>
        height < store.Chain.KeptHeight ? null : ChainRows.Read(store, height);

    private PrunedChainProof? Prove(long snapshot)
    {
        (CosignedHead? checkpoint, LogView view) = (log.Newest, log.View);
        if (store.Chain.Kept is not { } kept || checkpoint is null
            || checkpoint.Height < kept.Height || checkpoint.Head.Size > view.Size)
        {
            return null;
        }

        // Two searches, so that the changes pass through the members that decided the snapshot.
        long middle = Math.Clamp(snapshot - 1, kept.Height, checkpoint.Height);
        long start = kept.Height + ((middle - kept.Height) / ReplicationLimits.JoinMarginDivisor);
        if (_seals.FindChanges(kept.Governance, kept.Height, start - 1) is not { } skipped
            || _seals.ReadCertified(start) is not { } first
            || _seals.FindChanges(first.Next!.Root(), start + 1, middle) is not { } before
            || _seals.FindChanges(
                before.LastOrDefault(first).Next!.Root(), middle + 1, checkpoint.Height)
                is not { } after)
        {
            return null;
        }

        try
        {
            long size = ((Seal)Entry.Codec.Decode(first.Seal)).FirstIndex;
            PrunedChainProof proof = new(
                [.. kept.Changes ?? [], .. skipped], first, [.. before, .. after],
                view.EdgeAt(size), MerkleTree.Consistency(size, checkpoint.Head.Size, view.Read),
                [.. checkpoint.Cosignatures.Values]);
            return proof.Changes.Length + proof.Later.Length <= ReplicationLimits.SealsPerAnswerMax
                && PrunedChainProof.Codec.Encode(proof).Length <= ReplicationLimits.AnswerBytesMax
                    ? proof
                    : null;
        }
        catch (Exception lost) when (lost is NotKeptException or StoreCorruptException)
        {
            return null;
        }
    }

    private SyncMessage.SnapshotOffered Offer(long newest)
    {
        foreach (SnapshotHead head in store.Snapshots.ReadHeads())
        {
            if (head.Height <= newest && ChainRows.Read(store, head.Height) is { } block)
            {
                return new SyncMessage.SnapshotOffered(head, block);
            }
        }

        return new SyncMessage.SnapshotOffered(null, null);
    }

    /// <summary>Reads the intact blocks from a height on, up to the first gap.</summary>
    public ImmutableArray<ConsensusMessage.Decided> ReadBlocks(
        long fromHeight, long toHeight = long.MaxValue)
    {
        ImmutableArray<ConsensusMessage.Decided>.Builder blocks =
            ImmutableArray.CreateBuilder<ConsensusMessage.Decided>();
        int bytes = 0;
        // Read one by one, because a full count of blocks could far exceed the size limit.
        while (blocks.Count < ReplicationLimits.BlocksPerAnswerMax
            && fromHeight + blocks.Count <= toHeight
            && ReadKept(store, fromHeight + blocks.Count) is { } block)
        {
            bytes += block.Value.Length;
            if (blocks.Count > 0 && bytes > ReplicationLimits.BlockAnswerBytesMax)
            {
                break;
            }

            blocks.Add(block);
        }

        return blocks.ToImmutable();
    }
}
