using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// A company's name and public keys, as it announces them and as the ledger stores them.
/// </summary>
/// <param name="Company">The company id.</param>
/// <param name="Name">The display name.</param>
/// <param name="IdentityKey">The Ed25519 key that signs transactions and cosigns
/// checkpoints.</param>
/// <param name="VotingKey">The Ed25519 key that signs consensus votes.</param>
/// <param name="TlsKeyHash">The SHA-256 hash of the SubjectPublicKeyInfo of its P-256 TLS
/// key.</param>
public sealed record MemberRecord(
    CompanyId Company, string Name, PublicKey IdentityKey, PublicKey VotingKey, Digest TlsKeyHash)
{
    private const string Tag = "tomada/v1/member";

    public static Codec<MemberRecord> Codec { get; } = RecordCodec<MemberRecord>.Versioned(1)
        .Field(1, "company", x => x.Company, CompanyId.Codec)
        .Field(2, "name", x => x.Name, Codecs.Text(1, LedgerLimits.TextMax))
        .Field(3, "identityKey", x => x.IdentityKey, PublicKey.Codec)
        .Field(4, "votingKey", x => x.VotingKey, PublicKey.Codec)
        .Field(5, "tlsKeyHash", x => x.TlsKeyHash, Digest.Codec);

    /// <summary>What the identity key signs to bind the other keys to itself.</summary>
    public byte[] SignedMessage() => Signing.Message(Tag, Codec.Encode(this));
}

/// <summary>A member record with the signature of its identity key.</summary>
public sealed record SignedMember(MemberRecord Member, byte[] Signature)
{
    public static Codec<SignedMember> Codec { get; } = RecordCodec<SignedMember>.Versioned(1)
        .Field(1, "member", x => x.Member, MemberRecord.Codec)
        .Field(2, "signature", x => x.Signature, Signing.SignatureCodec);

    public bool IsValid(VerifySignature verify) =>
        verify(Member.IdentityKey, Member.SignedMessage(), Signature);
}
