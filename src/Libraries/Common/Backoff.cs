namespace Tomada.Common;

/// <summary>A delay between retries that doubles with each failure in a row.</summary>
/// <param name="Min">The delay after the first failure.</param>
/// <param name="Max">The longest delay.</param>
public readonly record struct Backoff(TimeSpan Min, TimeSpan Max)
{
    /// <summary>Returns the delay after a number of failures in a row, counted from one.</summary>
    public TimeSpan After(int failures) =>
        Limit(Min.Ticks * Math.Pow(2, Math.Clamp(failures, 1, 64) - 1));

    /// <summary>Returns the delay that follows another one. Zero is followed by the first.
    /// </summary>
    public TimeSpan Next(TimeSpan previous) => Limit(2.0 * previous.Ticks);

    private TimeSpan Limit(double ticks) =>
        ticks >= Max.Ticks ? Max : TimeSpan.FromTicks(Math.Max((long)ticks, Min.Ticks));
}
