using Microsoft.Extensions.Time.Testing;
using Tomada.Common;

namespace Tomada.Node.Platform.Tests.Common;

public sealed class TokenBucketTests
{
    private readonly FakeTimeProvider _time = new();

    [Fact]
    public void A_bucket_allows_its_burst_and_then_its_rate()
    {
        TokenBucket bucket = new(perSecond: 10, burst: 3, _time);
        Assert.Equal([true, true, true, false], Repeat(bucket.TryTake, 4));
        _time.Advance(TimeSpan.FromMilliseconds(100));
        Assert.Equal([true, false], Repeat(bucket.TryTake, 2));
        _time.Advance(TimeSpan.FromHours(1));
        Assert.Equal([true, true, true, false], Repeat(bucket.TryTake, 4));
    }

    [Fact]
    public void An_overdraft_waits_until_it_is_repaid()
    {
        TokenBucket bucket = new(perSecond: 1_000, burst: 1_000, _time);
        Assert.Equal(TimeSpan.Zero, bucket.Take(1_000));
        Assert.Equal(TimeSpan.FromSeconds(2), bucket.Take(2_000));
        _time.Advance(TimeSpan.FromSeconds(2));
        Assert.Equal(TimeSpan.Zero, bucket.Take(0));
    }

    [Fact]
    public void Returned_tokens_can_be_taken_again_up_to_the_burst()
    {
        TokenBucket bucket = new(perSecond: 1, burst: 1, _time);
        Assert.True(bucket.TryTake());
        bucket.Return();
        bucket.Return();
        Assert.Equal([true, false], Repeat(bucket.TryTake, 2));
    }

    [Fact]
    public void Each_key_has_its_own_bucket_and_only_full_ones_are_dropped()
    {
        TokenBuckets<int> buckets = new(perSecond: 1, burst: 2, _time);
        Assert.All(Enumerable.Range(1, 1_000), key => Assert.True(buckets.TryTake(key)));
        _time.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal([true, true, false], Repeat(() => buckets.TryTake(0), 3));
        Assert.Equal(1_001, buckets.Count);

        _time.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal([true, false], Repeat(() => buckets.TryTake(0), 2));
        Assert.Equal(1, buckets.Count);
    }

    private static bool[] Repeat(Func<bool> take, int times) =>
        [.. Enumerable.Range(0, times).Select(_ => take())];
}
