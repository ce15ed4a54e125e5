using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Replication;

/// <summary>What a node keeps on disk about recoveries. A new record replaces the old one.</summary>
/// <param name="Accepted">The digests of the breaks that its operator signed or accepted.</param>
/// <param name="Signed">Its newest signature, until the chain has passed that height.</param>
/// <param name="Rival">Another certified block at that height, which arrived after signing.</param>
/// <param name="Newest">The newest recovery block that it appended, for members that return.
/// </param>
public sealed record RecoveryRecord(
    ImmutableArray<Digest> Accepted,
    RecoveryMessage.Approval? Signed,
    Digest? Rival,
    ConsensusMessage.Decided? Newest)
{
    /// <summary>The record of a node that has never seen a recovery.</summary>
    public static RecoveryRecord Empty { get; } = new([], null, null, null);

    public static Codec<RecoveryRecord> Codec { get; } = RecordCodec<RecoveryRecord>.Versioned(1)
        .Field(
            1,
            "accepted",
            x => x.Accepted,
            Codecs.List(Digest.Codec, 0, ReplicationLimits.AcceptedBreaksMax))
        .Optional(2, "signed", x => x.Signed, RecoveryMessage.Approval.Codec)
        .OptionalValue(3, "rival", x => x.Rival, Digest.Codec)
        .Optional(4, "newest", x => x.Newest, ConsensusMessage.Decided.Codec);

    internal RecoveryRecord Accepting(Digest digest) => Accepted.Contains(digest) ? this : this with
    {
        Accepted = [.. Accepted.TakeLast(ReplicationLimits.AcceptedBreaksMax - 1), digest],
    };
}
