using System.Collections.Immutable;
using System.Globalization;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using Tomada.Replication;

namespace Tomada.Node.Storage;

/// <summary>
/// Where the chain begins in a store that does not keep everything. It says enough of the block
/// before to prove what hangs on it, and to go on with the log's tree.
/// </summary>
/// <param name="Before">The log's tree up to the block before.</param>
/// <param name="Governance">Root of who decided the first block that is kept.</param>
/// <param name="Changes">The pruned headers that changed the members, for new nodes.</param>
public sealed record KeptFrom(
    LogEdge Before, Digest Governance, ImmutableArray<SealLink>? Changes = null)
{
    public static Codec<KeptFrom> Codec { get; } = RecordCodec<KeptFrom>.Versioned(1)
        .Field(1, "before", x => x.Before, LogEdge.Codec)
        .Field(2, "governance", x => x.Governance, Digest.Codec)
        .OptionalValue(3, "changes", x => x.Changes, PrunedChainProof.ChangesCodec);

    /// <summary>The first block that is kept.</summary>
    public long Height => Before.Height + 1;

    /// <summary>Log index of its first entry.</summary>
    public long Index => Before.Size;

    internal static KeptFrom Of(PrunedStart start) => new(
        new LogEdge(
            start.First.Height - 1, start.First.FirstIndex, start.First.Previous.ToArray(),
            start.Proof.Edge),
        start.Deciders,
        [.. start.Proof.Changes.Select(Verified)]);

    /// <summary>Ballot 0 needs no justification, so nothing has verified one.</summary>
    private static SealLink Verified(SealLink link) => link.Proof is { Certificate.Ballot: 0 } proof
        ? link with { Proof = proof with { Justification = null } }
        : link;
}

/// <summary>What was asked for is older than what this node keeps.</summary>
/// <param name="height">The first block that is kept.</param>
public sealed class NotKeptException(long height) : Exception(string.Create(
    CultureInfo.InvariantCulture,
    $"This node keeps blocks from height {height} on; ask another member for older ones."));
