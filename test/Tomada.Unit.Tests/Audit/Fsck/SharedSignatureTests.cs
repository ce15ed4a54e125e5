using Tomada.Primitives;

namespace Tomada.Audit.Tests.Fsck;

public class SharedSignatureTests
{
    private static readonly byte[] s_good = [.. Enumerable.Repeat((byte)1, 64)];
    private static readonly byte[] s_bad = new byte[64];
    private static readonly PublicKey s_one = new(Digest.Of([1]));
    private static readonly PublicKey s_other = new(Digest.Of([2]));

    [Fact]
    public void A_signature_is_checked_once_for_each_key_and_message()
    {
        int checks = 0;
        SharedSignatures shared = new((key, _, signature) =>
        {
            checks++;
            return key == s_one && signature[0] == 1;
        });

        for (int i = 0; i < 3; i++)
        {
            Assert.True(shared.Verify(s_one, "root"u8, s_good));
            Assert.False(shared.Verify(s_other, "root"u8, s_good));
            Assert.False(shared.Verify(s_one, "root"u8, s_bad));
        }

        Assert.Equal(3, checks);
        Assert.True(shared.Verify(s_one, "another root"u8, s_good));
        Assert.Equal(4, checks);
    }
}
