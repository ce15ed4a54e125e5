using System.Diagnostics;

namespace Tomada.Testing;

/// <summary>Detects times in which the machine did not run the test process. Thread-safe.</summary>
public static class Stalls
{
    /// <summary>A shorter gap is no stall. The process gets as long to catch up after one.
    /// </summary>
    internal static readonly TimeSpan GapMin = TimeSpan.FromSeconds(1);

    private static readonly Lock s_gate = new();
    private static long s_seenAt = Stopwatch.GetTimestamp();
    private static long s_stalled;
    private static long? s_endedAt;

    // Without it, an idle process would look like a stalled one.
    private static readonly Timer s_heartbeat = new(_ => Observe(), null, GapMin / 5, GapMin / 5);

    /// <summary>
    /// Repeats an operation that failed during a stall. Use it only where the product's time limit
    /// follows the machine's clock, so that <see cref="StallProofClock"/> cannot extend it.
    /// </summary>
    public static async Task<T> RepeatIfStalledAsync<T>(
        Func<Task<T>> operation, Func<Exception, bool> isTimeout)
    {
        while (true)
        {
            long before = Observe().Stalled;
            try
            {
                return await operation();
            }
            catch (Exception failure) when (isTimeout(failure) && Observe().Stalled > before)
            {
                // The other side had no chance to respond in time.
            }
        }
    }

    /// <summary>
    /// Returns the stopwatch's ticks outside and inside stalls, and whether one has just ended.
    /// </summary>
    internal static (long Running, long Stalled, bool IsCatchingUp) Observe()
    {
        GC.KeepAlive(s_heartbeat);
        lock (s_gate)
        {
            long now = Stopwatch.GetTimestamp();
            if (Stopwatch.GetElapsedTime(s_seenAt, now) >= GapMin)
            {
                s_stalled += now - s_seenAt;
                s_endedAt = now;
            }

            s_seenAt = now;
            return (now - s_stalled, s_stalled,
                s_endedAt is { } ended && Stopwatch.GetElapsedTime(ended, now) < GapMin);
        }
    }
}
