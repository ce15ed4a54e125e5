using System.Diagnostics;

namespace Tomada.Lab.Bench.Sessions;

/// <summary>One driver's session, with its length in real time.</summary>
internal sealed record SessionPlan(int Number, string Card, TimeSpan Length, int Readings)
{
    /// <summary>More than a failed attempt, which is free.</summary>
    private const long LeastWh = 301;

    private const long MostWh = 19_000;
    private const int PowerW = 100_000;
    private const long Prime = 7_919;

    /// <summary>
    /// Varies between sessions, and fits into their real time. It is odd, so that no price falls
    /// halfway between two cents.
    /// </summary>
    public long EnergyWh => LeastWh
        + (Number * Prime % Math.Min(MostWh, LeastWh + (long)(PowerW * Length.TotalHours)) / 2 * 2);

    /// <summary>Waits until some time after a <see cref="Stopwatch"/> timestamp.</summary>
    public static Task WaitUntilAsync(long since, TimeSpan due, CancellationToken stop) =>
        Task.Delay(new TimeSpan(Math.Max(0, (due - Stopwatch.GetElapsedTime(since)).Ticks)), stop);

    /// <summary>Calls a function when each reading is due, with the Wh since the last.</summary>
    public async Task MeterAsync(Func<long, Task> send, CancellationToken stop)
    {
        long started = Stopwatch.GetTimestamp();
        for (int reading = 1; reading <= Readings; reading++)
        {
            await WaitUntilAsync(started, Length * reading / Readings, stop);
            await send((EnergyWh * reading / Readings) - (EnergyWh * (reading - 1) / Readings));
        }
    }
}
