using System.Buffers.Binary;
using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Consensus;

/// <summary>
/// A quorum of votes of one type for the same height, ballot and digest. Endorse votes form an
/// endorsement certificate (EC), and Accept votes form a decision certificate (DC). It does not
/// contain the value itself.
/// </summary>
/// <param name="Type">The type of the votes, which is always Endorse or Accept.</param>
/// <param name="Height">The height of the votes, which is at least 1.</param>
/// <param name="Ballot">The ballot of the votes.</param>
/// <param name="Digest">The digest of the value.</param>
/// <param name="Seals">The signatures of exactly a quorum, ordered by company.</param>
/// <param name="Recovery">Present only in a recovery certificate. Its signatures are those of the
/// recovery's participants, made with their identity keys.</param>
public sealed record Certificate(
    VoteType Type,
    long Height,
    int Ballot,
    Digest Digest,
    ImmutableArray<VoteSeal> Seals,
    RecoveryKind? Recovery = null)
{
    private const string RecoveryTag = "tomada/v1/recovery";

    /// <summary>Codec of a height.</summary>
    internal static readonly Codec<long> HeightCodec = Codecs.Long(0, Limits.HeightMax);

    /// <summary>Codec of a ballot.</summary>
    internal static readonly Codec<int> BallotCodec = Codecs.Int(0, Limits.BallotMax);

    public static Codec<Certificate> Codec { get; } = RecordCodec<Certificate>.Versioned(1)
        .Field(1, "type", each => each.Type, Codecs.Enum<VoteType>())
        .Field(2, "height", each => each.Height, HeightCodec)
        .Field(3, "ballot", each => each.Ballot, BallotCodec)
        .Field(4, "digest", each => each.Digest, Digest.Codec)
        .Field(5, "seals", each => each.Seals, Codecs.List(VoteSeal.Codec, 1, Limits.MembersMax))
        .OptionalValue(6, "recovery", each => each.Recovery, Codecs.Enum<RecoveryKind>());

    /// <summary>Returns the message that each signer of a recovery certificate signs.</summary>
    public byte[] RecoveryMessage(Digest network)
    {
        byte[] numbers = new byte[1 + sizeof(long) + sizeof(int)];
        numbers[0] = (byte)Recovery!.Value;
        BinaryPrimitives.WriteInt64BigEndian(numbers.AsSpan(1), Height);
        BinaryPrimitives.WriteInt32BigEndian(numbers.AsSpan(1 + sizeof(long)), Ballot);
        return Signing.Message(RecoveryTag, network.ToArray(), numbers, Digest.ToArray());
    }

    /// <summary>
    /// Returns whether this is a recovery certificate whose signatures are all valid. A resume also
    /// needs a quorum in ballot 0. A valid break proves only who signed it.
    /// </summary>
    /// <param name="members">The members of the certificate's own height.</param>
    /// <param name="verifier">Network and algorithm.</param>
    public bool IsValidRecovery(MemberSet members, VoteVerifier verifier)
    {
        if (Recovery is null || Type != VoteType.Accept)
        {
            return false;
        }

        if (Recovery == RecoveryKind.Resume && (Ballot != 0 || Seals.Length < members.Q))
        {
            return false;
        }

        byte[] message = RecoveryMessage(verifier.Network);
        return !Seals.IsEmpty
            && Seals.Zip(Seals.Skip(1)).All(pair => pair.First.Company < pair.Second.Company)
            && Seals.All(each => members.Find(each.Company)?.IdentityKey is { } key
                && verifier.Verify(key, message, each.Signature));
    }

    /// <summary>C6: q distinct members, one height, one ballot, one digest, all signed.</summary>
    /// <param name="members">The members of the certificate's own height, never today's.</param>
    /// <param name="verifier">Network and algorithm.</param>
    /// <param name="type">What the votes must be.</param>
    public bool IsValid(MemberSet members, VoteVerifier verifier, VoteType type) =>
        Type == type && Type is VoteType.Endorse or VoteType.Accept
        && IsValid(members, verifier, type, members.Q);

    internal bool IsValid(MemberSet members, VoteVerifier verifier, VoteType type, int quorum)
    {
        if (Recovery is not null || Type != type || Seals.Length != quorum)
        {
            return false;
        }

        VoteContent content = new(Type, Height, Ballot, Digest);
        for (int i = 0; i < Seals.Length; i++)
        {
            bool ascending = i == 0 || Seals[i - 1].Company < Seals[i].Company;
            if (!ascending
                || !verifier.IsSigned(members, content, Seals[i].Company, Seals[i].Signature))
            {
                return false;
            }
        }

        return true;
    }
}
