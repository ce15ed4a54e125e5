using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Node.Storage;
using Tomada.Replication;

namespace Tomada.Node.Chain;

/// <summary>Reads the blocks and snapshots that peers and followers request.</summary>
internal sealed class ChainReader(NodeStore store)
{
    private readonly SealReader _seals =
        new(height => ChainRows.Read(store, height), store.Chain.ReadGovernance);

    /// <summary>Responds to a request of a snapshot download; null for other messages.</summary>
    public SyncMessage? Respond(SyncMessage? request) => request switch
    {
        SyncMessage.SnapshotAsked => Offer(),
        SyncMessage.SealsAsked asked => _seals.Read(asked),
        SyncMessage.PartAsked asked => new SyncMessage.Part(
            asked.Height, asked.Number, store.Snapshots.ReadPart(asked.Height, asked.Number) ?? []),
        _ => null,
    };

    private SyncMessage.SnapshotOffered Offer()
    {
        foreach (SnapshotHead head in store.Snapshots.ReadHeads())
        {
            if (ChainRows.Read(store, head.Height) is { } block)
            {
                return new SyncMessage.SnapshotOffered(head, block);
            }
        }

        return new SyncMessage.SnapshotOffered(null, null);
    }

    /// <summary>Reads the intact blocks from a height on, up to the first gap.</summary>
    public ImmutableArray<ConsensusMessage.Decided> ReadBlocks(long fromHeight)
    {
        ImmutableArray<ConsensusMessage.Decided>.Builder blocks =
            ImmutableArray.CreateBuilder<ConsensusMessage.Decided>();
        int bytes = 0;
        // Read one by one, because a full count of blocks could far exceed the size limit.
        while (blocks.Count < ReplicationLimits.BlocksPerAnswerMax
            && ChainRows.Read(store, fromHeight + blocks.Count) is { } block)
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
