using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using Tomada.Replication;

namespace Tomada.Node.Following;

/// <summary>A source's response to a request for blocks.</summary>
/// <param name="Network">The network ID.</param>
/// <param name="Height">The source's newest block. Nothing proves it.</param>
/// <param name="Tip">The digest of that block.</param>
/// <param name="KeptFrom">The source's oldest block.</param>
/// <param name="LagMs">How old the source's data may be: 0 at a member that is ready, and null if
/// the source cannot tell.</param>
/// <param name="Blocks">Certified blocks from the requested height on, without a gap.</param>
/// <param name="Checkpoint">The newest checkpoint, unless the follower has it.</param>
public sealed record BlockBatch(
    Digest Network, long Height, Digest Tip, long KeptFrom, long? LagMs,
    ImmutableArray<ConsensusMessage.Decided> Blocks, CheckpointSignatures? Checkpoint)
{
    public static Codec<BlockBatch> Codec { get; } = RecordCodec<BlockBatch>.Versioned(1)
        .Field(1, "network", x => x.Network, Digest.Codec)
        .Field(2, "height", x => x.Height, Codecs.Long(0, VoteContent.HeightMax))
        .Field(3, "tip", x => x.Tip, Digest.Codec)
        .Field(4, "keptFrom", x => x.KeptFrom, Codecs.Long(1, VoteContent.HeightMax))
        .OptionalValue(5, "lagMs", x => x.LagMs, Codecs.Long(0, int.MaxValue))
        .Field(6, "blocks", x => x.Blocks, Codecs.List(
            ConsensusMessage.Decided.Codec, 0, ReplicationLimits.BlocksPerAnswerMax))
        .Optional(7, "checkpoint", x => x.Checkpoint, CheckpointSignatures.Codec);
}

/// <summary>The members' signatures of the checkpoint that ends with a block.</summary>
public sealed record CheckpointSignatures(long Height, ImmutableArray<HeadCosignature> Signatures)
{
    public static Codec<CheckpointSignatures> Codec { get; } =
        RecordCodec<CheckpointSignatures>.Part()
        .Field(1, "height", x => x.Height, Codecs.Long(1, VoteContent.HeightMax))
        .Field(2, "signatures", x => x.Signatures, Codecs.List(
            HeadCosignature.Codec, 1, LedgerLimits.MembersMax));
}

/// <summary>A source's response to a request for availability forecasts.</summary>
/// <param name="Cursor">The value of <c>after</c> for the next request.</param>
/// <param name="Forecasts">The messages as their CPOs signed them, oldest first.</param>
public sealed record ForecastBatch(long Cursor, ImmutableArray<SignedOutlook> Forecasts)
{
    public static Codec<ForecastBatch> Codec { get; } = RecordCodec<ForecastBatch>.Versioned(1)
        .Field(1, "cursor", x => x.Cursor, Codecs.Long(0, long.MaxValue))
        .Field(2, "forecasts", x => x.Forecasts, Codecs.List(
            SignedOutlook.Codec, 0, FollowLimits.ForecastsPerResponseMax));
}
