using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Replication;

/// <summary>What a node stores about recoveries. A new record replaces the old one.</summary>
/// <param name="Accepted">The digests of the breaks that its operator signed or accepted.</param>
/// <param name="Signed">Its newest signature, until the chain has passed that height.</param>
/// <param name="Rival">Another certified block at that height, which arrived after signing.</param>
/// <param name="Blocks">The newest recovery blocks that it appended, for members that return.
/// </param>
public sealed record RecoveryRecord(
    ImmutableArray<Digest> Accepted,
    RecoveryMessage.Approval? Signed,
    Digest? Rival,
    ImmutableArray<ConsensusMessage.Decided> Blocks)
{
    /// <summary>The record of a node that has never seen a recovery.</summary>
    public static RecoveryRecord Empty { get; } = new([], null, null, []);

    public static Codec<RecoveryRecord> Codec { get; } = RecordCodec<RecoveryRecord>.Versioned(1)
        .Field(
            1,
            "accepted",
            x => x.Accepted,
            Codecs.List(Digest.Codec, 0, ReplicationLimits.AcceptedBreaksMax))
        .Optional(2, "signed", x => x.Signed, RecoveryMessage.Approval.Codec)
        .OptionalValue(3, "rival", x => x.Rival, Digest.Codec)
        .Field(4, "blocks", x => x.Blocks, Codecs.List(
            ConsensusMessage.Decided.Codec, 0, ReplicationLimits.AnnouncedRecoveriesMax));

    internal RecoveryRecord Keeping(ConsensusMessage.Decided block) => this with
    {
        Blocks = [.. Blocks.TakeLast(ReplicationLimits.AnnouncedRecoveriesMax - 1), block],
    };

    internal RecoveryRecord Accepting(Digest digest) => Accepted.Contains(digest) ? this : this with
    {
        Accepted = [.. Accepted.TakeLast(ReplicationLimits.AcceptedBreaksMax - 1), digest],
    };
}
