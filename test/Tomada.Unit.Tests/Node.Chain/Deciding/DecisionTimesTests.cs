using Microsoft.Extensions.Time.Testing;

namespace Tomada.Node.Chain.Tests.Deciding;

public sealed class DecisionTimesTests
{
    private readonly FakeTimeProvider _wall = new();
    private readonly DecisionTimes _times;

    public DecisionTimesTests() => _times = new DecisionTimes(_wall);

    [Fact]
    public void What_is_promised_is_a_border_and_counts_as_kept()
    {
        Assert.Contains(2_000, DecisionTimes.LongestMs);
        Assert.Contains(3_000, DecisionTimes.LongestMs);
        Assert.Equal(DecisionTimes.LongestMs.Order().Distinct(), DecisionTimes.LongestMs);
        _times.Add(TimeSpan.FromMilliseconds(2_000));
        _times.Add(TimeSpan.FromMilliseconds(2_000.1));
        Assert.Equal([(2_000, 1), (2_500, 1)], Counted());
    }

    [Fact]
    public void Nothing_is_too_short_or_too_long_to_be_counted()
    {
        _times.Add(TimeSpan.Zero);
        _times.Add(TimeSpan.FromDays(100));
        Assert.Equal([(1, 1), (DecisionTimes.LongestMs[^1], 1)], Counted());
    }

    [Fact]
    public void What_is_older_than_the_last_minutes_is_forgotten()
    {
        _times.Add(TimeSpan.FromMilliseconds(10));
        _wall.Advance(TimeSpan.FromMinutes(DecisionTimes.MinutesMax - 1));
        _times.Add(TimeSpan.FromMilliseconds(20));
        Assert.Equal([(10, 1), (20, 1)], Counted());
        _wall.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal([(20, 1)], Counted());
        _times.Add(TimeSpan.FromMilliseconds(30));
        Assert.Equal([(20, 1), (30, 1)], Counted());
        _wall.Advance(TimeSpan.FromDays(1));
        Assert.Empty(Counted());
    }

    private IEnumerable<(int UpToMs, int Count)> Counted() => _times.Counts.Index()
        .Where(each => each.Item > 0)
        .Select(each => (DecisionTimes.LongestMs[each.Index], each.Item));
}
