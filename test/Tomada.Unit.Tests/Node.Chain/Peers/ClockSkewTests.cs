using System.Collections.Immutable;
using Tomada.Node.Common;
using Tomada.Node.Peers.Links;
using Tomada.Primitives;

namespace Tomada.Node.Chain.Tests.Peers;

/// <summary>Whose clock is wrong, and by how much.</summary>
public class ClockSkewTests
{
    private const int Min = 60;

    [Fact]
    public void Clocks_within_a_second_pass() => Assert.Empty(Explain(0, -1, 1));

    [Theory]
    [InlineData(10 * Min, "10 min ahead of")]
    [InlineData(-10 * Min, "10 min behind")]
    [InlineData(45.3, "45 s ahead of")]
    [InlineData(1.24, "1.2 s ahead of")]
    [InlineData(-3 * 60 * Min, "3 h behind")]
    public void One_that_is_off_is_named(double aheadS, string expected) => Assert.Equal(
        [
            new HealthFinding(
                "clock-skew",
                "br-aab",
                $"The clock of br-aab is {expected} this machine's. Check NTP on both."),
        ],
        Explain(0, aheadS));

    [Fact]
    public void Where_all_others_agree_it_is_this_machine() => Assert.Equal(
        [
            new HealthFinding(
                "clock-skew",
                "br-own",
                "This machine's clock is 10 min behind the other nodes' clocks. Synchronize it "
                + "with NTP."),
        ],
        Explain(10 * Min, (10 * Min) + 0.5, (10 * Min) - 0.5));

    [Fact]
    public void Where_nobody_agrees_each_is_named() =>
        Assert.Equal(2, Explain(10 * Min, -10 * Min).Length);

    private static HealthFinding[] Explain(params double[] aheadS) =>
    [
        .. ClockSkew.Explain(CompanyId.Parse("br-own"), aheadS
            .Select((ahead, i) => (
                Company: CompanyId.Parse($"br-aa{(char)('a' + i)}"),
                Ahead: TimeSpan.FromSeconds(ahead)))
            .ToImmutableSortedDictionary(each => each.Company, each => each.Ahead)),
    ];
}
