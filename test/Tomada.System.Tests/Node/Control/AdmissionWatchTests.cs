using Tomada.Ledger;
using Tomada.Node.Control;
using Tomada.Primitives;

namespace Tomada.Node.Tests.Control;

public sealed class AdmissionWatchTests
{
    [Theory]
    [InlineData(0, "Probably br-bbb and br-ccc cannot connect")]
    [InlineData(1, "br-bbb and br-ccc cannot connect")]
    [InlineData(2, "br-ccc and br-bbb cannot connect")]
    public void Every_node_names_the_pair_that_cannot_connect(int self, string expected)
    {
        CompanyId[] all = [.. Enumerable.Range(0, 3).Select(TestNetwork.CompanyAt)];
        Readiness readiness = new([all[0]], [all[1], all[2]], 3);

        string message = Assert.Single(new AdmissionWatch(all[self])
            .Explain(all[2], readiness, self == 0 ? [all[1], all[2]] : [all[0]])).Message;

        Assert.Contains(expected, message, StringComparison.Ordinal);
    }
}
