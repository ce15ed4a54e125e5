using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using Tomada.Transparency;

namespace Tomada.Ledger;

/// <summary>
/// Where a transaction stands among those that its company signed at once: the signature is over
/// the root of their ids, as a log has it, and this proves that the transaction is one of them.
/// </summary>
/// <param name="Index">From 0.</param>
/// <param name="Count">How many were signed at once.</param>
/// <param name="Siblings">Hashes from the transaction up to the root.</param>
internal sealed record PlaceAmong(int Index, int Count, ImmutableArray<Digest> Siblings)
{
    /// <summary>Most transactions under one signature; each carries five hashes then.</summary>
    public const int CountMax = 32;

    private const string Tag = "tomada/v1/transactions";

    public static Codec<PlaceAmong> Codec { get; } = RecordCodec<PlaceAmong>.Part()
        .Field(1, "index", x => x.Index, Codecs.Int(0, CountMax - 1))
        .Field(2, "count", x => x.Count, Codecs.Int(2, CountMax))
        .Field(3, "siblings", x => x.Siblings, Codecs.List(Digest.Codec, 1, 5));

    /// <summary>The places of at least two, in their order.</summary>
    public static ImmutableArray<PlaceAmong> Of(IReadOnlyList<UnsignedTransaction> transactions)
    {
        // Each level holds the complete subtrees, so that none is hashed twice.
        List<Digest[]> levels = [[.. transactions.Select(LeafOf)]];
        while (levels[^1].Length > 1)
        {
            levels.Add([.. levels[^1].Chunk(2).Where(pair => pair.Length == 2).Select(
                pair => MerkleTree.NodeHash(pair[0], pair[1]))]);
        }

        return
        [
            .. Enumerable.Range(0, transactions.Count).Select(i => new PlaceAmong(
                i, transactions.Count, MerkleTree.Inclusion(
                    i, transactions.Count, (level, index) => levels[level][index]))),
        ];
    }

    /// <summary>What was signed, if the transaction stands here; null when it stands nowhere.
    /// </summary>
    // With the count: a path of a tree of three can be read as one of a tree of four, and nobody
    // but the signer shall be able to write the same transaction in other bytes.
    public byte[]? MessageOf(UnsignedTransaction transaction) =>
        MerkleTree.RootOf(LeafOf(transaction), Index, Count, Siblings.AsSpan()) is { } root
            ? Signing.Message(
                Tag, transaction.Content.Network.ToArray(), [(byte)Count], root.ToArray())
            : null;

    private static Digest LeafOf(UnsignedTransaction transaction) =>
        MerkleTree.LeafHash(transaction.Id.Digest.ToArray());
}
