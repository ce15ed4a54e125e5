namespace Tomada.Devices;

/// <summary>
/// Who asks at the plug may have his company's answer before the station hears that the time is
/// his: it waits while the time is asked for and nobody has it.
/// </summary>
internal static class HoldWait
{
    /// <param name="next">Ends at the next change; null when there is nothing to wait for.</param>
    /// <param name="wall">Clock.</param>
    /// <param name="ct">The plug was pulled, or the station stops.</param>
    public static async Task RunAsync(Func<Task?> next, TimeProvider wall, CancellationToken ct)
    {
        long asked = wall.GetTimestamp();
        while (next() is { } changed
            && ClientLimits.HoldWait - wall.GetElapsedTime(asked) is var left
            && left > TimeSpan.Zero)
        {
            await changed.WaitAsync(left, wall, ct)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            ct.ThrowIfCancellationRequested();
        }
    }
}
