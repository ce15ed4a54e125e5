using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Node.Platform.Tests.Keys;

/// <summary>What one company seals for another.</summary>
public sealed class SealedBoxTests
{
    private static readonly byte[] s_seed = Digest.Of([1]).ToArray();

    [Theory]
    [InlineData("")]
    [InlineData("what the car's own meter says")]
    public void Only_its_reader_opens_a_box_and_only_as_it_was_made(string text)
    {
        using Ed25519Key reader = new(s_seed);
        byte[] content = System.Text.Encoding.UTF8.GetBytes(text);
        byte[] box = SealedBox.Seal(reader.Public, content)!;

        Assert.Equal(content, SealedBox.Open(s_seed, box));
        Assert.NotEqual(box, SealedBox.Seal(reader.Public, content));
        Assert.Null(SealedBox.Open(Digest.Of([2]).ToArray(), box));
        for (int i = 0; i < box.Length; i++)
        {
            Assert.Null(SealedBox.Open(s_seed, box[..i]));
            byte[] changed = [.. box];
            changed[i] ^= 1;
            Assert.Null(SealedBox.Open(s_seed, changed));
        }
    }

    [Fact]
    public void Nothing_is_sealed_for_a_key_that_everybody_could_open() =>
        Assert.Null(SealedBox.Seal(new PublicKey(new byte[32]), [1]));
}
