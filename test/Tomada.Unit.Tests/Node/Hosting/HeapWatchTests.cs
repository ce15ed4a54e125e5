using Tomada.Node.Hosting;

namespace Tomada.Node.Tests.Hosting;

public sealed class HeapWatchTests
{
    [Theory]
    [InlineData(new[] { 100, 500, 1_000 }, new int[0])]
    [InlineData(new[] { 1_200, 1_370, 1_390, 1_400 }, new[] { 1_390 })]
    [InlineData(new[] { 1_200, 1_390, 1_450, 1_220, 1_400, 1_410 }, new[] { 1_390, 1_410 })]
    public void A_large_heap_is_collected_once_after_each_growth(int[] sizesMib, int[] collectedAt)
    {
        HeapWatch watch = new();
        Assert.Equal(collectedAt, sizesMib.Where(each => watch.IsDue((long)each << 20)).ToList());
    }
}
