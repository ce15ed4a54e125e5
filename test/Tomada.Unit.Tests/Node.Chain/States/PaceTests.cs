using Microsoft.Extensions.Time.Testing;
using Tomada.Node.Storage;

namespace Tomada.Node.Chain.Tests.States;

/// <summary>A copy of the state leaves the processor to decisions, unless it is needed.</summary>
public sealed class PaceTests
{
    [Theory]
    [InlineData(true, 1, 100, 700)]
    [InlineData(true, 10, 10, 700)]
    [InlineData(true, 50, 2, 200)]
    [InlineData(true, 1, 3, 0)]
    [InlineData(false, 1, 100, 0)]
    public void It_rests_by_how_long_it_has_worked(bool mayRest, int stepMs, int steps, int restMs)
    {
        FakeTimeProvider time = new();
        long begun = time.GetTimestamp();
        Pace pace = new(() => mayRest, time, time.Advance);
        for (int i = 0; i < steps; i++)
        {
            time.Advance(TimeSpan.FromMilliseconds(stepMs));
            pace.Step();
        }

        Assert.Equal(restMs, time.GetElapsedTime(begun).TotalMilliseconds - (stepMs * steps));
    }

    [Theory]
    [InlineData(0, 0, false, false)]
    [InlineData(1, 10, false, true)]
    [InlineData(1, 10, true, false)]
    [InlineData(1, 300, false, false)]
    [InlineData(30, 0, false, false)]
    public async Task A_writer_takes_its_time_while_little_waits_and_nobody_does(
        int waiting, long bytes, bool isHurried, bool mayRest)
    {
        using WriterBehind writer = new("test", 100, 1_000, TimeSpan.Zero);
        TaskCompletionSource<bool> said = new(TaskCreationOptions.RunContinuationsAsynchronously);
        Assert.True(writer.Offer(0, () =>
        {
            for (int i = 0; i < waiting; i++)
            {
                writer.Offer(bytes, () => { });
            }

            if (isHurried)
            {
                writer.Hurry();
            }

            said.SetResult(writer.MayTakeItsTime);
        }));
        Assert.Equal(mayRest, await said.Task.WaitAsync(TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task A_full_batch_ends_a_writers_rest()
    {
        TaskCompletionSource rests = new(TaskCreationOptions.RunContinuationsAsynchronously);
        TaskCompletionSource written = new(TaskCreationOptions.RunContinuationsAsynchronously);
        using WriterBehind writer = new(
            "test", 100, long.MaxValue, Timeout.InfiniteTimeSpan, () => rests.TrySetResult());
        writer.Offer(0, () => { });
        await rests.Task.WaitAsync(TestContext.Current.CancellationToken);

        writer.Offer(WriterBehind.BatchBytes - 1, written.SetResult);
        Assert.False(written.Task.IsCompleted);
        writer.Offer(1, () => { });
        await written.Task.WaitAsync(TestContext.Current.CancellationToken);
    }

    [Fact]
    public async Task Who_ends_a_writers_rest_is_not_forgotten_when_it_wakes()
    {
        TaskCompletionSource rests = new(TaskCreationOptions.RunContinuationsAsynchronously);
        using WriterBehind writer = new(
            "test", 100, 1_000, Timeout.InfiniteTimeSpan, () => rests.TrySetResult());
        writer.Offer(0, () => { });
        await rests.Task.WaitAsync(TestContext.Current.CancellationToken);

        bool? mayTakeItsTime = null;
        writer.Offer(0, () => mayTakeItsTime = writer.MayTakeItsTime);
        writer.Finish(() => { });
        Assert.False(mayTakeItsTime);
    }
}
