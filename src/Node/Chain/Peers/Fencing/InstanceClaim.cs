using Tomada.Node.Keys;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Peers.Fencing;

/// <summary>Orders the copies of a data directory by how recently they were in use.</summary>
/// <param name="Generation">The Unix time in milliseconds of the directory's first start, restore
/// or takeover.</param>
/// <param name="Sequence">Counts up while the node is connected to members.</param>
/// <param name="Run">A random number of the process that last raised the sequence. It breaks
/// ties.</param>
public sealed record InstanceMark(long Generation, long Sequence, long Run)
{
    /// <summary>Keeps every field exact in JSON, and leaves room to add one.</summary>
    public const long NumberMax = (1L << 53) - 1;

    public static Codec<InstanceMark> Codec { get; } = RecordCodec<InstanceMark>.Part()
        .Field(1, "generation", x => x.Generation, Codecs.Long(0, NumberMax))
        .Field(2, "sequence", x => x.Sequence, Codecs.Long(0, NumberMax))
        .Field(3, "run", x => x.Run, Codecs.Long(0, NumberMax));

    public bool IsOlderThan(InstanceMark other) =>
        (Generation, Sequence, Run).CompareTo((other.Generation, other.Sequence, other.Run)) < 0;
}

/// <summary>
/// A mark signed by the company's identity key. A peer that shows it proves that a newer copy
/// exists, so no other member can make a node stop.
/// </summary>
public sealed record InstanceClaim(PublicKey Key, InstanceMark Mark, byte[] Signature)
{
    /// <summary>More than the size of any encoded claim.</summary>
    public const int BytesMax = 256;

    private const string Tag = "tomada/v1/node-instance";

    public static Codec<InstanceClaim> Codec { get; } = RecordCodec<InstanceClaim>.Versioned(1)
        .Field(1, "key", x => x.Key, PublicKey.Codec)
        .Field(2, "mark", x => x.Mark, InstanceMark.Codec)
        .Field(3, "signature", x => x.Signature, Signing.SignatureCodec);

    /// <summary>What the identity key signs.</summary>
    /// <param name="networkTag">The tag of the network's name and invitation code.</param>
    /// <param name="mark">The mark.</param>
    public static byte[] SignedMessage(Digest networkTag, InstanceMark mark) =>
        Signing.Message(Tag, networkTag.ToArray(), InstanceMark.Codec.Encode(mark));

    /// <summary>Decodes a claim. Returns null unless the key has signed it.</summary>
    public static InstanceClaim? Read(ReadOnlyMemory<byte> bytes, PublicKey key, Digest networkTag)
    {
        if (!Codec.TryDecode(bytes, out InstanceClaim? claim, out _) || claim.Key != key)
        {
            return null;
        }

        return Ed25519.Verify(key, SignedMessage(networkTag, claim.Mark), claim.Signature)
            ? claim
            : null;
    }
}
