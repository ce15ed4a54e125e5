using System.Diagnostics;
using System.Runtime.CompilerServices;
using Xunit;

namespace Tomada.Testing;

/// <summary>
/// The one way for a test to wait for a condition. A wait ends with the running test. If it times
/// out, the error names the condition and the last value that was read.
/// </summary>
public static class Eventually
{
    /// <summary>Only a failing test waits this long, so it allows for a busy machine.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromMinutes(CheckLevel.IsLong ? 15 : 3);

    // Most conditions hold at once. A longer wait should leave the CPU to the code under test.
    private const int FirstPauseMs = 1;
    private const int PauseMsMax = 50;

    private const int PoolRoundsMax = 10_000;

    /// <summary>Waits until a condition holds.</summary>
    public static Task UntilAsync(
        Func<bool> condition, [CallerArgumentExpression(nameof(condition))] string what = "") =>
        UntilAsync(condition, holds => holds, what);

    /// <summary>Waits until a condition holds.</summary>
    public static Task UntilAsync(
        Func<Task<bool>> condition,
        [CallerArgumentExpression(nameof(condition))] string what = "") =>
        UntilAsync<bool>(condition, holds => holds, what);

    /// <summary>Reads a value until it meets a condition, and returns it.</summary>
    public static Task<T> UntilAsync<T>(
        Func<T> read,
        Func<T, bool> condition,
        [CallerArgumentExpression(nameof(condition))] string what = "") =>
        UntilAsync(() => Task.FromResult(read()), condition, what);

    /// <summary>Reads a value until it meets a condition, and returns it.</summary>
    [OverloadResolutionPriority(1)]
    public static Task<T> UntilAsync<T>(
        Func<Task<T>> read,
        Func<T, bool> condition,
        [CallerArgumentExpression(nameof(condition))] string what = "") =>
        WithinAsync(Timeout, read, condition, what, TestContext.Current.CancellationToken);

    /// <summary>
    /// Lets all queued tasks run. If the thread pool has only one thread, everything else then
    /// waits for a timer or an input.
    /// </summary>
    public static async Task PoolIsEmptyAsync()
    {
        // The pool can hold one task outside its queues, so one empty reading is not enough.
        for (int round = 0, empty = 0; empty < 2; round++)
        {
            if (round == PoolRoundsMax)
            {
                throw new TimeoutException("A task keeps running although no time passes.");
            }

            await Task.Yield();
            empty = ThreadPool.PendingWorkItemCount > 0 ? 0 : empty + 1;
        }
    }

    /// <summary>The same with its own limit, for long runs and for work outside a test.</summary>
    /// <exception cref="TimeoutException">The condition did not hold in time.</exception>
    public static async Task<T> WithinAsync<T>(
        TimeSpan timeout,
        Func<Task<T>> read,
        Func<T, bool> condition,
        string what,
        CancellationToken stop)
    {
        long started = Stopwatch.GetTimestamp();
        for (int pauseMs = FirstPauseMs; ; pauseMs = Math.Min(2 * pauseMs, PauseMsMax))
        {
            T value = await read();
            if (condition(value))
            {
                return value;
            }

            if (Stopwatch.GetElapsedTime(started) > timeout)
            {
                string last = value is bool ? "" : $"\nLast value: {value}";
                throw new TimeoutException(
                    $"Timed out after {timeout.TotalSeconds} s waiting for {what}{last}");
            }

            await Task.Delay(pauseMs, stop);
        }
    }
}
