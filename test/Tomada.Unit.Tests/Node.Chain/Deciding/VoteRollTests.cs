using Tomada.Primitives;

namespace Tomada.Node.Chain.Tests.Deciding;

public sealed class VoteRollTests
{
    private static readonly CompanyId s_one = CompanyId.Parse("br-aaa");
    private static readonly CompanyId s_other = CompanyId.Parse("br-bbb");

    private readonly VoteRoll _roll = new();

    [Fact]
    public void A_block_counts_once_the_late_votes_have_had_their_time()
    {
        _roll.Look(3, _ => All(other: false));
        Assert.Equal(VoteCount.None, _roll.Of(s_one));
        _roll.Look(4, _ => All(other: true));
        Assert.Equal(new VoteCount(3, 3, 3), _roll.Of(s_other));
    }

    [Fact]
    public void A_vote_that_is_missing_is_missed_and_the_newest_one_is_known()
    {
        _roll.Look(5, _ => []);
        _roll.Look(5, height => All(other: height < 3));
        Assert.Equal(new VoteCount(5, 5, 5), _roll.Of(s_one));
        Assert.Equal(new VoteCount(5, 2, 2), _roll.Of(s_other));
    }

    [Fact]
    public void A_newcomer_is_asked_only_since_it_came()
    {
        _roll.Look(10, _ => []);
        _roll.Look(10, height => height > 8 ? All(other: true) : [new(s_one, true)]);
        Assert.Equal(new VoteCount(2, 2, 10), _roll.Of(s_other));
        Assert.Equal(new VoteCount(10, 10, 10), _roll.Of(s_one));
    }

    [Fact]
    public void Only_the_newest_blocks_count_and_none_of_which_nothing_was_heard()
    {
        _roll.Look(1_000, _ => []);
        _roll.Look(1_050, height => All(other: height % 2 == 0));
        Assert.Equal(new VoteCount(100, 50, 1_000), _roll.Of(s_other));
        _roll.Look(1_060, height => [new(s_one, false), new(s_other, false)]);
        Assert.Equal(new VoteCount(100, 50, 1_000), _roll.Of(s_other));
        _roll.Look(1_060, _ => All(other: true));
        Assert.Equal(new VoteCount(100, 55, 1_060), _roll.Of(s_other));
    }

    private static KeyValuePair<CompanyId, bool>[] All(bool other) =>
        [new(s_one, true), new(s_other, other)];
}
