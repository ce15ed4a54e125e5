using Microsoft.Extensions.Time.Testing;

namespace Tomada.Testing.Nodes;

/// <summary>
/// A clock that stands still until a test advances it. By default it starts at the machine's
/// time, because certificates and file times use that.
/// </summary>
internal sealed class TestClock(DateTimeOffset? start = null)
    : FakeTimeProvider(start ?? System.GetUtcNow())
{
    /// <summary>Like a real timer, a periodic one fires once for all periods that it missed.
    /// </summary>
    public override ITimer CreateTimer(
        TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        if (period <= TimeSpan.Zero)
        {
            return base.CreateTimer(callback, state, dueTime, period);
        }

        ITimer? timer = null;
        timer = base.CreateTimer(
            _ =>
            {
                timer!.Change(period, period);
                callback(state);
            },
            null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        timer.Change(dueTime, period);
        return timer;
    }
}
