namespace Tomada.Ocpp.Tests;

/// <summary>
/// The machine's clock, with controls that keep a test independent of the machine's speed. A test
/// can pause the time of day, and can advance the stopwatch.
/// </summary>
internal sealed class GatewayClock : PatientClock
{
    private readonly Lock _gate = new();
    private DateTimeOffset _limit = DateTimeOffset.MaxValue;
    private int _pauses;
    private long _ahead;

    /// <summary>Advances the stopwatch, but not the time of day.</summary>
    public void Skip(TimeSpan time) =>
        Interlocked.Add(ref _ahead, (long)(time.TotalSeconds * TimestampFrequency));

    /// <summary>
    /// Stops the time of day, and with it the ledger clock. Timers keep running. When the last
    /// pause is disposed, the clock jumps to the machine's time.
    /// </summary>
    public IDisposable Pause()
    {
        lock (_gate)
        {
            _limit = _pauses++ == 0 ? base.GetUtcNow() : _limit;
            return new Paused(this);
        }
    }

    /// <summary>Lets a paused clock run up to a time.</summary>
    public void RunUntil(DateTimeOffset time)
    {
        lock (_gate)
        {
            _limit = time > _limit ? time : _limit;
        }
    }

    public override DateTimeOffset GetUtcNow()
    {
        lock (_gate)
        {
            DateTimeOffset now = base.GetUtcNow();
            return now < _limit ? now : _limit;
        }
    }

    public override long GetTimestamp() => base.GetTimestamp() + Interlocked.Read(ref _ahead);

    private sealed class Paused(GatewayClock clock) : IDisposable
    {
        public void Dispose()
        {
            lock (clock._gate)
            {
                clock._limit = --clock._pauses == 0 ? DateTimeOffset.MaxValue : clock._limit;
            }
        }
    }
}
