using Tomada.Common;

namespace Tomada.Node.Common.Work;

/// <summary>Wakes one background loop. A signal before the wait is not lost. Thread-safe.</summary>
internal sealed class Wakeup
{
    private TaskCompletionSource _signal = Signal.New();
    private volatile Task[]? _awaited;

    /// <summary>Whether the loop is waiting, and nothing has happened that ends the wait.</summary>
    public bool IsIdle => _awaited is { } awaited && !awaited.Any(each => each.IsCompleted);

    public void Set() => Volatile.Read(ref _signal).TrySetResult();

    /// <summary>Waits for a signal or until it is due. Check for work after it returns.</summary>
    public async Task WaitAsync(Due due, TimeProvider clock, CancellationToken ct)
    {
        TaskCompletionSource signal = _signal;
        if (due.Delay == TimeSpan.Zero)
        {
            signal.TrySetResult();
        }

        Task[] awaited = due.Signal is null ? [signal.Task] : [signal.Task, due.Signal];
        using (ct.UnsafeRegister(Complete, signal))
        using (due.Delay > TimeSpan.Zero
            ? clock.CreateTimer(Complete, signal, RoundUp(due.Delay), Timeout.InfiniteTimeSpan)
            : null)
        {
            _awaited = awaited;

            // The loop must not run on the thread that ended the wait, which may hold a lock.
            Task<Task> first = Task.WhenAny(awaited);
            if (first.IsCompleted || await first != signal.Task)
            {
                await Task.Yield();
            }

            _awaited = null;
        }

        Interlocked.Exchange(ref _signal, Signal.New());
        ct.ThrowIfCancellationRequested();
    }

    private static void Complete(object? signal) => ((TaskCompletionSource)signal!).TrySetResult();

    // Timers count whole milliseconds, and would fire just before the work is due.
    private static TimeSpan RoundUp(TimeSpan delay) =>
        TimeSpan.FromMilliseconds(Math.Min(Math.Ceiling(delay.TotalMilliseconds), int.MaxValue));
}
