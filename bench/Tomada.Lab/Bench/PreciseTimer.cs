using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Tomada.Lab.Bench;

/// <summary>
/// Wakes waiters to within some tens of microseconds. The runtime's timers count whole
/// milliseconds, which is as long as what is measured. One thread of its own sleeps until the
/// earliest.
/// </summary>
internal static class PreciseTimer
{
    /// <summary>Longest sleep in µs: who comes with an earlier time waits no longer.</summary>
    private const long SleepUsMax = 500;

    private static readonly Lock s_gate = new();
    private static readonly PriorityQueue<TaskCompletionSource, long> s_waiting = new();
    private static bool s_isRunning;

    /// <param name="due">In ticks of <see cref="Stopwatch"/>.</param>
    /// <param name="stop">Ends the wait.</param>
    public static async Task WaitUntilAsync(long due, CancellationToken stop)
    {
        TaskCompletionSource woken = new(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (s_gate)
        {
            s_waiting.Enqueue(woken, due);
            if (!s_isRunning)
            {
                s_isRunning = true;
                new Thread(Run) { IsBackground = true, Name = "bench timer" }.Start();
            }
        }

        await woken.Task.WaitAsync(stop);
    }

    /// <summary>Sleeps on this thread, and always a little.</summary>
    /// <param name="due">In ticks of <see cref="Stopwatch"/>.</param>
    /// <param name="sleepUsMax">Longest sleep, in µs.</param>
    public static void SleepUntil(long due, long sleepUsMax) => _ = Sleep((uint)Math.Clamp(
        (due - Stopwatch.GetTimestamp()) * 1_000_000 / Stopwatch.Frequency, 1, sleepUsMax));

    private static void Run()
    {
        while (true)
        {
            long earliest;
            lock (s_gate)
            {
                long now = Stopwatch.GetTimestamp();
                while (s_waiting.TryPeek(out TaskCompletionSource? next, out long due)
                    && due <= now)
                {
                    s_waiting.Dequeue();
                    next.SetResult();
                }

                if (!s_waiting.TryPeek(out _, out earliest))
                {
                    s_isRunning = false;
                    return;
                }
            }

            SleepUntil(earliest, SleepUsMax);
        }
    }

    [DllImport("libc", EntryPoint = "usleep", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Sleep(uint microseconds);
}
