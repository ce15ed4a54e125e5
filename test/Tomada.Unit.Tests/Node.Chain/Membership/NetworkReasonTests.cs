using Tomada.Ledger;
using Tomada.Node.Control;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Chain.Tests.Membership;

public class NetworkReasonTests
{
    private static readonly Codec<string> s_ledgerText = Codecs.Text(1, LedgerLimits.TextMax);

    [Theory]
    [InlineData("offline\nfor weeks", "offline for weeks")]
    [InlineData("não paga 🔌", "não paga 🔌")]
    [InlineData("", "no reason given")]
    public void What_an_operator_writes_is_text_of_the_ledger(string written, string expected)
    {
        string reason = Reason(written);

        Assert.Equal(expected, reason);
        Assert.Equal(reason, s_ledgerText.Decode(s_ledgerText.Encode(reason)));
    }

    [Fact]
    public void A_long_reason_is_cut_between_characters()
    {
        string reason = Reason("a" + string.Concat(Enumerable.Repeat("🔌", 500)));

        Assert.StartsWith("a🔌", reason, StringComparison.Ordinal);
        Assert.Equal(reason, s_ledgerText.Decode(s_ledgerText.Encode(reason)));
    }

    private static string Reason(string written) => MembershipEndpoints.Reason(written);
}
