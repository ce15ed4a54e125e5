using System.Runtime.CompilerServices;
using Tomada.Node.Sqlite;
using Tomada.Testing.Driver;

namespace Tomada.Testing.Nodes;

/// <summary>Runs the product's tasks and timers. It needs a thread pool with one thread.</summary>
internal sealed class VirtualTime
{
    private const int WaitStepsMax = 2_000;
    private const int StepSecondsMax = 2 * 24 * 3_600;

    private static readonly TimeSpan s_flowStep = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan s_flowMax = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan s_waitStep = TimeSpan.FromMilliseconds(250);

    /// <summary>Creates a time in which messages take milliseconds.</summary>
    public VirtualTime(long seed)
        : this(seed, TimeSpan.FromMilliseconds(1), null)
    {
    }

    private VirtualTime(long seed, TimeSpan unit, DateTimeOffset? start)
    {
        ThreadPool.GetMaxThreads(out int threads, out _);
        Assert.Equal(1, threads);
        Assert.True(Thread.CurrentThread.IsThreadPoolThread, "Start the simulation with Task.Run.");
        Assert.Null(SynchronizationContext.Current);
        Database.LongWork = TaskCreationOptions.None;
        Clock = new(start ?? new DateTimeOffset(2027, 3, 1, 12, 0, 0, TimeSpan.Zero));
        Traffic = new Traffic(Clock, seed, unit);
    }

    public Traffic Traffic { get; }

    public TestClock Clock { get; }

    public DateTimeOffset Now => Clock.GetUtcNow();

    /// <summary>
    /// Creates a time whose seed is the test's name and <c>TOMADA_BILLING_SEED</c>. Its delays are
    /// far below a millisecond, so they reorder messages while a test can expect exact times.
    /// </summary>
    public static VirtualTime ForTest(DateTimeOffset? start = null)
    {
        string name = TestContext.Current.Test!.TestDisplayName
            + Environment.GetEnvironmentVariable("TOMADA_BILLING_SEED");
        return new((long)(Dice.Hash(0, name) >> 1), TimeSpan.FromTicks(1), start);
    }

    /// <inheritdoc cref="Traffic.SettleAsync"/>
    public Task SettleAsync() => Traffic.SettleAsync();

    /// <summary>
    /// Lets time pass in growing steps. Short timers fire almost on time, and a periodic one fires
    /// once for each step, so that a day costs little more than a minute.
    /// </summary>
    public async Task PassUntilAsync(DateTimeOffset time, int firstStepSeconds = 1)
    {
        await SettleAsync();
        for (int step = firstStepSeconds; Now < time; step = Math.Min(30 * step, StepSecondsMax))
        {
            Clock.SetUtcNow(Now.AddSeconds(step) < time ? Now.AddSeconds(step) : time);
            await SettleAsync();
        }
    }

    public Task PassAsync(int seconds) => PassUntilAsync(Now.AddSeconds(seconds));

    /// <summary>
    /// Lets time pass whenever all tasks wait, so that a test can await any event. It cancels
    /// a test whose event never comes.
    /// </summary>
    public async Task FlowAsync(Func<bool> isOver)
    {
        try
        {
            for (TimeSpan passed = default; !isOver(); passed += s_flowStep)
            {
                Assert.True(passed < s_flowMax, "An event did not come in ten virtual minutes.");
                await SettleAsync();
                Clock.Advance(s_flowStep);
            }
        }
        catch
        {
            TestContext.Current.CancelCurrentTest();
            throw;
        }
    }

    /// <summary>Waits for a task and its consequences. Time passes only if it must.</summary>
    public async Task RunAsync(Task task)
    {
        await RunUntilAsync(() => task.IsCompleted, "a response");
        await task;
    }

    /// <summary>Waits only for a task. Its consequences may still be in flight.</summary>
    public async Task AwaitAsync(Task task)
    {
        await Task.WhenAny(task, SettleAsync());
        await (task.IsCompleted ? task : RunAsync(task));
    }

    /// <summary>Waits for a condition. Time passes only if it must.</summary>
    public async Task RunUntilAsync(
        Func<bool> isDone, [CallerArgumentExpression(nameof(isDone))] string what = "")
    {
        await SettleAsync();
        for (int steps = 0; !isDone(); steps++)
        {
            Assert.True(steps < WaitStepsMax, $"Timed out waiting for {what}");
            await PassUntilAsync(Now + s_waitStep);
        }
    }

    /// <inheritdoc cref="RunAsync(Task)"/>
    public async Task<T> RunAsync<T>(Task<T> task)
    {
        await RunAsync((Task)task);
        return await task;
    }
}
