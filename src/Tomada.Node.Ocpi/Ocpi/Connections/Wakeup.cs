namespace Tomada.Node.Ocpi.Connections;

/// <summary>Wakes one background loop. A signal before the wait is not lost. Thread-safe.</summary>
internal sealed class Wakeup(TimeProvider clock)
{
    private TaskCompletionSource _signal = Create();

    public void Set() => Volatile.Read(ref _signal).TrySetResult();

    /// <summary>Waits for a signal or a timeout. Check for work after it returns.</summary>
    public async Task WaitAsync(TimeSpan timeout, CancellationToken ct)
    {
        // Timers count whole milliseconds, and would fire just before the work is due.
        timeout = timeout == Timeout.InfiniteTimeSpan
            ? timeout
            : TimeSpan.FromMilliseconds(
                Math.Clamp(Math.Ceiling(timeout.TotalMilliseconds), 0, int.MaxValue));
        Task signal = _signal.Task;
        await signal.WaitAsync(timeout, clock, ct)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        ct.ThrowIfCancellationRequested();
        if (signal.IsCompleted)
        {
            Interlocked.Exchange(ref _signal, Create());
        }
    }

    private static TaskCompletionSource Create() =>
        new(TaskCreationOptions.RunContinuationsAsynchronously);
}
