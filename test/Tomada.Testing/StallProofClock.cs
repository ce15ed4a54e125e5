namespace Tomada.Testing;

/// <summary>
/// The machine's clock, on which no time limit ends because the test process was stalled. Its
/// stopwatch leaves stalls out, and after one its timers wait until the process has caught up with
/// its messages. The time of day stays true, because files and other processes share it.
/// </summary>
public class StallProofClock : TimeProvider
{
    /// <inheritdoc/>
    public override long GetTimestamp() => Stalls.Observe().Running;

    /// <inheritdoc/>
    public override ITimer CreateTimer(
        TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        PostponedTimer timer = new(callback, state);
        timer.Change(dueTime, period);
        return timer;
    }

    private sealed class PostponedTimer : ITimer
    {
        private readonly ITimer _timer;
        private TimeSpan _period;

        public PostponedTimer(TimerCallback callback, object? state)
        {
            // The detection must begin before the first stall.
            Stalls.Observe();
            _timer = System.CreateTimer(
                each => Fire(callback, each), state, Timeout.InfiniteTimeSpan,
                Timeout.InfiniteTimeSpan);
        }

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            _period = period;
            return _timer.Change(dueTime, period);
        }

        public void Dispose() => _timer.Dispose();

        public ValueTask DisposeAsync() => _timer.DisposeAsync();

        private void Fire(TimerCallback callback, object? state)
        {
            if (Stalls.Observe().IsCatchingUp)
            {
                _timer.Change(Stalls.GapMin, _period);
                return;
            }

            callback(state);
        }
    }
}
