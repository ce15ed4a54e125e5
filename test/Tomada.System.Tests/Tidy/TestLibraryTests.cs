using CsCheck;

namespace Tomada.Tidy.Tests;

/// <summary>Checks that the helpers on which other tests rely can fail.</summary>
public class TestLibraryTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public void A_property_that_returns_false_fails()
    {
        Gen<int> digit = Gen.Int[0, 9];
        Assert.Throws<CsCheckException>(() => digit.Sample(n => n.Equals(-1)));
        Assert.Throws<CsCheckException>(() => digit.Select(digit).Sample((a, b) => a.Equals(b)));
    }

    [Fact]
    public void A_property_gets_the_same_cases_each_time()
    {
        List<long> first = [];
        List<long> second = [];
        Gen.Long.Sample(first.Add);
        Gen.Long.Sample(n =>
        {
            second.Add(n);
            return true;
        });
        Assert.Equal(first, second);
        Assert.InRange(first.Distinct().Count(), 50, 100);
    }

    [Fact]
    public async Task A_wait_returns_the_first_value_that_meets_the_condition()
    {
        int reads = 0;
        Assert.Equal(3, await Eventually.UntilAsync(() => ++reads, n => n >= 3));
    }

    [Fact]
    public async Task A_timeout_names_the_condition_and_the_last_value()
    {
        TimeoutException error = await Assert.ThrowsAsync<TimeoutException>(
            () => Eventually.WithinAsync(
                TimeSpan.Zero, () => Task.FromResult(7), n => n == 8, "block 8", Stop));
        Assert.EndsWith("block 8\nLast value: 7", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public Task A_wait_does_not_hide_an_exception() => Assert.ThrowsAsync<IOException>(
        () => Eventually.UntilAsync(() => Task.FromException<bool>(new IOException())));
}
