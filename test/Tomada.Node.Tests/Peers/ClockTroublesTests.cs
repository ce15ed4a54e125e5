using System.Collections.Immutable;
using Tomada.Node.Peers.Links;
using Tomada.Primitives;

namespace Tomada.Node.Tests.Peers;

/// <summary>Whose clock is wrong, and by how much.</summary>
public class ClockTroublesTests
{
    private const int Min = 60;

    [Fact]
    public void Clocks_that_agree_are_no_trouble() => Assert.Empty(Explain(0, -29, 30));

    [Theory]
    [InlineData(10 * Min, "the clock of br-aab is 10 min ahead of this machine's")]
    [InlineData(-10 * Min, "the clock of br-aab is 10 min behind this machine's")]
    [InlineData(45, "the clock of br-aab is 45 s ahead of this machine's")]
    [InlineData(-3 * 60 * Min, "the clock of br-aab is 3 h behind this machine's")]
    public void One_that_is_off_is_named(int aheadS, string expected) =>
        Assert.Equal([expected], Explain(0, aheadS));

    [Fact]
    public void Where_all_others_agree_it_is_this_machine() => Assert.Equal(
        ["this machine's clock is 10 min behind the other nodes' clocks"],
        Explain(10 * Min, (10 * Min) + 2, (10 * Min) - 1));

    [Fact]
    public void Where_nobody_agrees_each_is_named() =>
        Assert.Equal(2, Explain(10 * Min, -10 * Min).Length);

    private static string[] Explain(params int[] aheadS) =>
    [
        .. ClockTroubles.Explain(aheadS
            .Select((ahead, i) => (
                Company: CompanyId.Parse($"br-aa{(char)('a' + i)}"),
                Ahead: TimeSpan.FromSeconds(ahead)))
            .ToImmutableSortedDictionary(each => each.Company, each => each.Ahead)),
    ];
}
