namespace Tomada.Node.Roaming.Cpo;

/// <summary>Spaces out retries. The delay doubles with each failure in a row.</summary>
internal sealed class Backoff(TimeProvider wall)
{
    private long _since = wall.GetTimestamp();
    private TimeSpan _delay;

    /// <summary>The time until the next try, in whole milliseconds as timers count it.</summary>
    public TimeSpan Left => TimeSpan.FromMilliseconds(
        Math.Ceiling(Math.Max(0, (_delay - wall.GetElapsedTime(_since)).TotalMilliseconds)));

    public bool IsDue => Left == TimeSpan.Zero;

    public void Note(bool succeeded) => Reset(succeeded
        ? TimeSpan.Zero
        : TimeSpan.FromTicks(
            Math.Clamp(2 * _delay.Ticks, CpoLimits.RetryMin.Ticks, CpoLimits.RetryMax.Ticks)));

    public void Reset(TimeSpan delay) => (_since, _delay) = (wall.GetTimestamp(), delay);
}
