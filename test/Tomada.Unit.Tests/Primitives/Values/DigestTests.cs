using System.Security.Cryptography;
using CsCheck;

namespace Tomada.Primitives.Tests.Values;

public class DigestTests
{
    [Fact]
    public void A_hash_is_that_of_the_runtime_for_any_length() =>
        Gen.Select(Gen.Byte.Array[0, 70], Gen.Byte.Array[0, 1_100]).Sample((prefix, bytes) =>
            Assert.Equal(
                SHA256.HashData([.. prefix, .. bytes]), Digest.Of(prefix, bytes).ToArray()));

    [Fact]
    public void Digests_have_the_order_of_their_bytes() =>
        Gen.Select(Gen.Byte.Array[32], Gen.Byte.Array[32], Gen.Int[0, 32]).Sample(
            (one, other, same) =>
            {
                one.AsSpan(0, same).CopyTo(other);
                Assert.Equal(
                    Math.Sign(one.AsSpan().SequenceCompareTo(other)),
                    Math.Sign(new Digest(one).CompareTo(new Digest(other))));
            });
}
