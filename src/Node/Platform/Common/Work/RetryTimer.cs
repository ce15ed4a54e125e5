using Tomada.Common;

namespace Tomada.Node.Common.Work;

/// <summary>Tracks when one of several things that a worker retries is due again.</summary>
internal sealed class RetryTimer(Backoff backoff, TimeProvider clock)
{
    private long _since = clock.GetTimestamp();
    private TimeSpan _delay;

    /// <summary>The time until the next try.</summary>
    public TimeSpan Left =>
        TimeSpan.FromTicks(Math.Max(0, (_delay - clock.GetElapsedTime(_since)).Ticks));

    public bool IsDue => Left == TimeSpan.Zero;

    /// <summary>Records a try. After a success, the next one is due at once.</summary>
    public void Note(bool succeeded) => Reset(succeeded ? TimeSpan.Zero : backoff.Next(_delay));

    public void Reset(TimeSpan delay) => (_since, _delay) = (clock.GetTimestamp(), delay);
}
