using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// A replacement for one of a company's keys. Each key is rotated separately. The numbers of the
/// kinds are never reused.
/// </summary>
public abstract record KeyChange
{
    private const string Tag = "tomada/v1/rotate-key";

    private static readonly UnionCodec<KeyChange> s_codec = new UnionCodec<KeyChange>()
        .Case(1, IdentityKey.Codec)
        .Case(2, VotingKey.Codec)
        .Case(3, TlsKey.Codec)
        .Case(4, RecoveryKey.Codec);

    private KeyChange()
    {
    }

    public static Codec<KeyChange> Codec => s_codec;

    /// <summary>Every kind there is, for tests that each is handled.</summary>
    public static IEnumerable<Type> Kinds => s_codec.Types;

    /// <summary>
    /// What the new Ed25519 key signs, so that nobody takes over a key that it does not hold.
    /// </summary>
    /// <param name="network">The network id.</param>
    /// <param name="company">Whose key it becomes.</param>
    /// <param name="key">The new key.</param>
    public static byte[] SignedMessage(Digest network, CompanyId company, PublicKey key) =>
        Signing.Message(
            Tag,
            network.ToArray(),
            System.Text.Encoding.ASCII.GetBytes(company.Value),
            key.ToArray());

    /// <summary>A new Ed25519 key that signs transactions.</summary>
    public sealed record IdentityKey(PublicKey Key, byte[] Proof) : KeyChange
    {
        public static new Codec<IdentityKey> Codec { get; } = RecordCodec<IdentityKey>.Part()
            .Field(1, "key", x => x.Key, PublicKey.Codec)
            .Field(2, "proof", x => x.Proof, Signing.SignatureCodec);
    }

    /// <summary>
    /// A new Ed25519 key that signs votes. It must not have been any member's voting key before.
    /// </summary>
    public sealed record VotingKey(PublicKey Key, byte[] Proof) : KeyChange
    {
        public static new Codec<VotingKey> Codec { get; } = RecordCodec<VotingKey>.Part()
            .Field(1, "key", x => x.Key, PublicKey.Codec)
            .Field(2, "proof", x => x.Proof, Signing.SignatureCodec);
    }

    /// <summary>
    /// A new P-256 key for TLS. The next handshake proves that the company has the private key.
    /// </summary>
    /// <param name="KeyHash">The SHA-256 hash of the key's SubjectPublicKeyInfo.</param>
    public sealed record TlsKey(Digest KeyHash) : KeyChange
    {
        public static new Codec<TlsKey> Codec { get; } = RecordCodec<TlsKey>.Part()
            .Field(1, "keyHash", x => x.KeyHash, Digest.Codec);
    }

    /// <summary>
    /// A new Ed25519 key that the company keeps offline, and that can replace all its other keys.
    /// It needs edition 3.
    /// </summary>
    /// <param name="Key">The new public key.</param>
    /// <param name="Proof">The new key's signature.</param>
    /// <param name="RecoverySignature">The signature of the recovery key that it replaces. Absent
    /// for the company's first recovery key, which takes effect after the key delay.</param>
    public sealed record RecoveryKey(PublicKey Key, byte[] Proof, byte[]? RecoverySignature = null)
        : KeyChange
    {
        private const string RecoveryTag = "tomada/v1/next-recovery-key";

        public static new Codec<RecoveryKey> Codec { get; } = RecordCodec<RecoveryKey>.Part()
            .Field(1, "key", x => x.Key, PublicKey.Codec)
            .Field(2, "proof", x => x.Proof, Signing.SignatureCodec)
            .Optional(3, "recoverySignature", x => x.RecoverySignature, Signing.SignatureCodec);

        /// <summary>Returns what the recovery key in force signs to name its successor.</summary>
        public static byte[] RecoveryMessage(Digest network, CompanyId company, PublicKey next) =>
            Signing.Message(
                RecoveryTag,
                network.ToArray(),
                System.Text.Encoding.ASCII.GetBytes(company.Value),
                next.ToArray());
    }
}
