using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Peers.Authentication;

/// <summary>Why a connection was rejected.</summary>
public enum PeerRefusal
{
    /// <summary>The handshake was malformed or timed out.</summary>
    Malformed = 1,

    /// <summary>Another version of the protocol.</summary>
    Version = 2,

    /// <summary>Another network name or invitation code.</summary>
    Tag = 3,

    /// <summary>Another network of the same name and code.</summary>
    Network = 4,

    /// <summary>The member record is not signed by its own identity key.</summary>
    Member = 5,

    /// <summary>The TLS certificate is not the one the member record names.</summary>
    Certificate = 6,

    /// <summary>The peer claims to be this company.</summary>
    Self = 7,

    /// <summary>The ledger knows this company with other keys.</summary>
    Keys = 8,

    /// <summary>The peer claims to be in the network, but the ledger does not know it.</summary>
    Stranger = 9,

    /// <summary>It could not prove its identity key, or the invitation.</summary>
    Proof = 10,

    /// <summary>Another candidate already uses this company ID.</summary>
    Taken = 11,

    /// <summary>The two nodes are already connected, and keep that stream.</summary>
    Duplicate = 12,

    /// <summary>The limit of connected candidates is reached.</summary>
    Full = 13,
}

/// <summary>
/// The first frames of a stream, both ways: Hello, then Proof; or Refused at any time.
/// </summary>
public abstract record HandshakeMessage
{
    private static readonly UnionCodec<HandshakeMessage> s_codec = new UnionCodec<HandshakeMessage>(
        )
        .Case(1, Hello.Codec)
        .Case(2, Proof.Codec)
        .Case(3, Refused.Codec);

    private protected HandshakeMessage()
    {
    }

    public static Codec<HandshakeMessage> Codec => s_codec;
}

/// <summary>Identifies the sender and its network.</summary>
/// <param name="Version">The protocol version; 1.</param>
/// <param name="Tag">The network's tag.</param>
/// <param name="Network">The network id, once it exists for the sender.</param>
/// <param name="Member">The sender's keys.</param>
/// <param name="Nonce">32 random bytes, so that no proof serves twice. The first 8 stay the same
/// while a node runs, so that it can recognize a connection to itself.</param>
public sealed record Hello(
    int Version, Digest Tag, NetworkId? Network, SignedMember Member, Digest Nonce)
    : HandshakeMessage
{
    /// <summary>The protocol this program speaks.</summary>
    public const int CurrentVersion = 1;

    public static new Codec<Hello> Codec { get; } = RecordCodec<Hello>.Versioned(1)
        .Field(1, "version", x => x.Version, Codecs.Int(1, 1_000))
        .Field(2, "tag", x => x.Tag, Digest.Codec)
        .Optional(3, "network", x => x.Network, NetworkId.Codec)
        .Field(4, "member", x => x.Member, SignedMember.Codec)
        .Field(5, "nonce", x => x.Nonce, Digest.Codec);
}

/// <summary>The hash of a genesis.</summary>
public sealed record NetworkId(Digest Digest)
{
    public static Codec<NetworkId> Codec { get; } =
        Digest.Codec.Convert(x => new NetworkId(x), x => x.Digest);
}

/// <summary>Possession of the identity key and of the invitation, over both hellos.</summary>
public sealed record Proof(byte[] Signature, Digest Invitation) : HandshakeMessage
{
    public static new Codec<Proof> Codec { get; } = RecordCodec<Proof>.Versioned(1)
        .Field(1, "signature", x => x.Signature, Signing.SignatureCodec)
        .Field(2, "invitation", x => x.Invitation, Digest.Codec);
}

/// <summary>The end of an attempt, with its reason.</summary>
public sealed record Refused(PeerRefusal Reason) : HandshakeMessage
{
    public static new Codec<Refused> Codec { get; } = RecordCodec<Refused>.Versioned(1)
        .Field(1, "reason", x => x.Reason, Codecs.Enum<PeerRefusal>());
}

/// <summary>One side's view of a handshake: pure checks, no connection.</summary>
/// <param name="self">This side's hello.</param>
/// <param name="isDialer">Whether this side opened the connection.</param>
/// <param name="invitation">This side's invitation.</param>
/// <param name="knownAs">Returns how the ledger knows the company in a record.</param>
public sealed class Handshake(
    Hello self, bool isDialer, Invitation invitation, Func<MemberRecord, Acquaintance> knownAs)
{
    private const string Tag = "tomada/v1/peer-handshake";

    /// <summary>Checks the peer's hello. Returns null if it is acceptable.</summary>
    /// <param name="other">Its hello.</param>
    /// <param name="presentedKey">Hash of the key of the certificate it showed.</param>
    public PeerRefusal? Judge(Hello other, Digest presentedKey)
    {
        MemberRecord member = other.Member.Member;
        return other.Version != Hello.CurrentVersion ? PeerRefusal.Version
            : other.Tag != self.Tag ? PeerRefusal.Tag
            : self.Network is not null && other.Network is not null && self.Network != other.Network
                ? PeerRefusal.Network
            : !other.Member.IsValid(Ed25519.Verify) ? PeerRefusal.Member
            : member.TlsKeyHash != presentedKey ? PeerRefusal.Certificate
            : member.Company == self.Member.Member.Company ? PeerRefusal.Self
            : null;
    }

    /// <summary>This side's proof to the other.</summary>
    public Proof Prove(Hello other, SignMessage sign)
    {
        byte[] message = Transcript(other, mine: true);
        return new Proof(sign(message), invitation.Prove(message));
    }

    /// <summary>
    /// Checks the peer's proof. Returns null if it holds its identity key and is invited or on the
    /// ledger.
    /// </summary>
    public PeerRefusal? JudgeProof(Hello other, Proof proof)
    {
        byte[] message = Transcript(other, mine: false);
        if (!Ed25519.Verify(other.Member.Member.IdentityKey, message, proof.Signature))
        {
            return PeerRefusal.Proof;
        }

        return knownAs(other.Member.Member) > Acquaintance.Stranger
            || invitation.IsProof(message, proof.Invitation) ? null
            : knownAs(other.Member.Member) == Acquaintance.Contradicted ? PeerRefusal.Keys
            : other.Network is not null ? PeerRefusal.Stranger
            : PeerRefusal.Proof;
    }

    // Both hellos contain the TLS key hashes, so a proof relayed over another connection is
    // invalid.
    private byte[] Transcript(Hello other, bool mine)
    {
        byte[] ours = Hello.Codec.Encode(self);
        byte[] theirs = Hello.Codec.Encode(other);
        byte prover = (byte)(mine == isDialer ? 1 : 2);
        return isDialer
            ? Signing.Message(Tag, [prover], Digest.Of(ours).ToArray(), Digest.Of(theirs).ToArray())
            : Signing.Message(
                Tag, [prover], Digest.Of(theirs).ToArray(), Digest.Of(ours).ToArray());
    }
}
