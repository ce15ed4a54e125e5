using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using Tomada.Transparency;

namespace Tomada.Replication;

/// <summary>What a new node needs in place of the blocks that a peer has pruned.</summary>
/// <param name="Changes">The pruned headers that changed the members.</param>
/// <param name="First">The header of the first kept block.</param>
/// <param name="Later">The later headers that changed the members, up to the checkpoint.</param>
/// <param name="Edge">The partial tiles of the log before the first kept block, level 0 first.
/// </param>
/// <param name="Consistency">Proves that the checkpoint extends that log.</param>
/// <param name="Checkpoint">A quorum's signatures of a recent checkpoint.</param>
public sealed record PrunedChainProof(
    ImmutableArray<SealLink> Changes, SealLink First, ImmutableArray<SealLink> Later, byte[] Edge,
    ImmutableArray<Digest> Consistency, ImmutableArray<HeadCosignature> Checkpoint)
{
    private const int TileHeight = 8;
    private const int TileWidth = 1 << TileHeight;
    private const int TileLevelsMax = 7;

    public static Codec<ImmutableArray<SealLink>> ChangesCodec { get; } =
        Codecs.List(SealLink.Codec, 0, ReplicationLimits.SealsPerAnswerMax);

    public static Codec<PrunedChainProof> Codec { get; } = RecordCodec<PrunedChainProof>.Part()
        .Field(1, "changes", x => x.Changes, ChangesCodec)
        .Field(2, "first", x => x.First, SealLink.Codec)
        .Field(3, "later", x => x.Later, ChangesCodec)
        .Field(4, "edge", x => x.Edge, Codecs.Bytes(0, TileLevelsMax * TileWidth * Digest.Size))
        .Field(5, "consistency", x => x.Consistency, Codecs.List(
            Digest.Codec, 0, TreeLimits.LogProofHashesMax))
        .Field(6, "checkpoint", x => x.Checkpoint, Codecs.List(
            HeadCosignature.Codec, 1, LedgerLimits.MembersMax));

    /// <summary>Verifies the log's edge. Returns the fault, or null if there is none.</summary>
    /// <param name="size">The log entries before the first kept block.</param>
    /// <param name="signers">The members after the last verified change.</param>
    /// <param name="network">The network ID.</param>
    /// <param name="verify">Checks signatures.</param>
    internal string? CheckLog(long size, Governance signers, Digest network, VerifySignature verify)
    {
        SignedHead head = Checkpoint[0].Head;
        int signed = signers.Members.Count(member =>
            Checkpoint.FirstOrDefault(each => each.Company == member.Company) is { } own
            && (own.Head.Size, own.Head.Root) == (head.Size, head.Root)
            && own.IsSigned(network, member.IdentityKey, verify));
        if (signed < signers.Quorum)
        {
            return "its checkpoint is not signed by a quorum";
        }

        return RootOfEdge(size) is { } root
            && MerkleTree.VerifyConsistency(size, root, head.Size, head.Root, Consistency.AsSpan())
                ? null
                : "its log hashes do not match the checkpoint";
    }

    private Digest? RootOfEdge(long size)
    {
        List<ReadNode> tiles = [];
        int at = 0;
        for (long rest = size; rest > 0; rest >>= TileHeight)
        {
            int length = (int)(rest % TileWidth) * Digest.Size;
            if (at + length > Edge.Length)
            {
                return null;
            }

            tiles.Add(MerkleTree.NodesOf(
                [.. Edge[at..(at + length)].Chunk(Digest.Size).Select(each => new Digest(each))]));
            at += length;
        }

        return size == 0 || at != Edge.Length ? null : MerkleTree.Root(size, Read);

        Digest Read(int level, long index) => tiles[level / TileHeight](
            level % TileHeight, index % (TileWidth >> (level % TileHeight)));
    }
}

/// <summary>The verified beginning of a chain whose older blocks are pruned.</summary>
/// <param name="Proof">The peer's proof.</param>
/// <param name="First">The header of the first kept block.</param>
/// <param name="Deciders">The root of the members that decided that block.</param>
public sealed record PrunedStart(PrunedChainProof Proof, Seal First, Digest Deciders);
