namespace Tomada.Node.Common;

/// <summary>
/// Wakes code that waits for a condition, either on the thread pool or on the thread that made the
/// condition true. The second saves two context switches. Thread-safe.
/// </summary>
internal sealed class WakeSignal
{
    [ThreadStatic]
    private static bool s_isLent;

    [ThreadStatic]
    private static WakeSignal? s_deferred;

    private TaskCompletionSource? _next;

    /// <summary>Completes at the next wake-up. Get it before you check the condition.</summary>
    public Task Next
    {
        get
        {
            if (Volatile.Read(ref _next) is { } next)
            {
                return next.Task;
            }

            TaskCompletionSource created = new();
            return (Interlocked.CompareExchange(ref _next, created, null) ?? created).Task;
        }
    }

    /// <summary>
    /// Runs an action, and then the waiter for which it called <see cref="WakeSoon"/>. The caller
    /// must hold no lock, and must be free to block for as long as that waiter runs.
    /// </summary>
    public static void LendThread<T>(Action<T> action, T state)
    {
        s_isLent = true;
        try
        {
            action(state);
        }
        finally
        {
            WakeSignal? deferred = s_deferred;
            (s_isLent, s_deferred) = (false, null);
            deferred?.WakeHere();
        }
    }

    /// <summary>Waits for a task from <see cref="Next"/>. Check the condition again after it.
    /// </summary>
    public async ValueTask WaitAsync(Task next, CancellationToken stop)
    {
        // Canceling goes through the pool, because the thread that cancels may hold a lock.
        using (stop.UnsafeRegister(static signal => ((WakeSignal)signal!).WakeOnPool(), this))
        {
            await next.ConfigureAwait(false);
        }

        stop.ThrowIfCancellationRequested();
    }

    /// <summary>Runs the waiter on this thread, until it waits again.</summary>
    public void WakeHere() => Interlocked.Exchange(ref _next, null)?.SetResult();

    /// <summary>Runs the waiter on the thread pool.</summary>
    public void WakeOnPool()
    {
        if (Interlocked.Exchange(ref _next, null) is { } next)
        {
            ThreadPool.UnsafeQueueUserWorkItem(
                static next => next.SetResult(), next, preferLocal: false);
        }
    }

    /// <summary>
    /// Runs the waiter when the action of <see cref="LendThread"/> ends, or on the pool if there is
    /// none. Until then, any other thread can still wake it.
    /// </summary>
    public void WakeSoon()
    {
        if (!s_isLent || (s_deferred ??= this) != this)
        {
            WakeOnPool();
        }
    }
}
