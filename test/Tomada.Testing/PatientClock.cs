namespace Tomada.Testing;

/// <summary>
/// The machine's clock, on which a short time limit lasts many times as long. Use it where
/// the code under test gives a response only a few seconds, which a busy machine can miss. Only
/// timers that cancel a token are extended, so delays and periodic work keep their speed.
/// </summary>
public class PatientClock : StallProofClock
{
    // Shorter than a test waits, so that a request that was lost is still repeated in time.
    private static readonly TimeSpan s_extended = TimeSpan.FromSeconds(45);

    /// <summary>The longest limit that is extended.</summary>
    public TimeSpan ShortMax { get; set; } = TimeSpan.FromSeconds(5);

    /// <inheritdoc/>
    public override ITimer CreateTimer(
        TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        bool isShortLimit =
            state is CancellationTokenSource && dueTime > TimeSpan.Zero && dueTime <= ShortMax;
        return base.CreateTimer(
            callback, state, isShortLimit ? s_extended : dueTime, period);
    }
}
