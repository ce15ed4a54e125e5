using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Replication;

/// <summary>A block that the participants of a recovery sign with their identity keys.</summary>
/// <param name="Kind">The kind of the certificate that the signatures form.</param>
/// <param name="Round">The attempt at this height. It is the certificate's ballot.</param>
/// <param name="Height">The height of the block.</param>
/// <param name="Participants">The members that must all sign, ordered by company.</param>
/// <param name="Value">A recovery block, or an ordinary block that a participant locked.</param>
/// <param name="Endorsed">The endorsement certificate of a locked block.</param>
public sealed record RecoveryProposal(
    RecoveryKind Kind,
    int Round,
    long Height,
    ImmutableArray<CompanyId> Participants,
    byte[] Value,
    Certificate? Endorsed)
{
    public static Codec<RecoveryProposal> Codec { get; } = RecordCodec<RecoveryProposal>.Part()
        .Field(1, "kind", x => x.Kind, Codecs.Enum<RecoveryKind>())
        .Field(2, "round", x => x.Round, Codecs.Int(0, Limits.BallotMax))
        .Field(3, "height", x => x.Height, Codecs.Long(1, Limits.HeightMax))
        .Field(
            4,
            "participants",
            x => x.Participants,
            Codecs.List(CompanyId.Codec, 1, LedgerLimits.MembersMax))
        .Field(5, "value", x => x.Value, Codecs.Bytes(1, Limits.ValueBytesMax))
        .Optional(6, "endorsed", x => x.Endorsed, Certificate.Codec);

    internal Certificate Certify(Digest digest, ImmutableArray<VoteSeal> seals) =>
        new(VoteType.Accept, Height, Round, digest, seals, Kind);
}

/// <summary>What members exchange during a recovery. Numbers are never reused.</summary>
public abstract record RecoveryMessage
{
    private RecoveryMessage()
    {
    }

    public static UnionCodec<RecoveryMessage> Codec { get; } = new UnionCodec<RecoveryMessage>()
        .Case(1, Offer.Codec)
        .Case(2, Approval.Codec)
        .Case(3, Position.Codec);

    /// <summary>The sender's operator wants to recover. An offer binds nobody.</summary>
    /// <param name="Participants">The members that the operator named, ordered by company.</param>
    /// <param name="Height">The sender's newest block.</param>
    /// <param name="Tip">The digest of that block.</param>
    /// <param name="Round">The lowest round in which the sender can sign.</param>
    /// <param name="Time">The sender's ledger clock when it made the offer.</param>
    /// <param name="Key">The sender's new voting key.</param>
    /// <param name="Lock">The sender's lock at the next height, if it has one.</param>
    public sealed record Offer(
        ImmutableArray<CompanyId> Participants,
        long Height,
        Digest Tip,
        int Round,
        Timestamp Time,
        KeyChange.VotingKey Key,
        Consensus.Lock? Lock) : RecoveryMessage
    {
        public static new Codec<Offer> Codec { get; } = RecordCodec<Offer>.Versioned(1)
            .Field(
                1,
                "participants",
                x => x.Participants,
                Codecs.List(CompanyId.Codec, 1, LedgerLimits.MembersMax))
            .Field(2, "height", x => x.Height, Codecs.Long(0, Limits.HeightMax))
            .Field(3, "tip", x => x.Tip, Digest.Codec)
            .Field(4, "round", x => x.Round, Codecs.Int(0, Limits.BallotMax))
            .Field(5, "time", x => x.Time, Timestamp.Codec)
            .Field(6, "key", x => x.Key, KeyChange.VotingKey.Codec)
            .Optional(7, "lock", x => x.Lock, Consensus.Lock.Codec);
    }

    /// <summary>The sender has signed a block with its identity key, and is bound by it.</summary>
    /// <param name="Proposal">The block, so that a participant that restarted can sign too.</param>
    /// <param name="Digest">The digest of the block.</param>
    /// <param name="Signature">The sender's signature for the recovery certificate.</param>
    public sealed record Approval(RecoveryProposal Proposal, Digest Digest, byte[] Signature)
        : RecoveryMessage
    {
        public static new Codec<Approval> Codec { get; } = RecordCodec<Approval>.Versioned(1)
            .Field(1, "proposal", x => x.Proposal, RecoveryProposal.Codec)
            .Field(2, "digest", x => x.Digest, Digest.Codec)
            .Field(3, "signature", x => x.Signature, Signing.SignatureCodec);
    }

    /// <summary>Every member's response to an offer or an approval.</summary>
    /// <param name="Height">The sender's newest block.</param>
    public sealed record Position(long Height) : RecoveryMessage
    {
        public static new Codec<Position> Codec { get; } = RecordCodec<Position>.Versioned(1)
            .Field(1, "height", x => x.Height, Codecs.Long(0, Limits.HeightMax));
    }
}
