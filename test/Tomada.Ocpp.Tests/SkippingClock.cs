namespace Tomada.Ocpp.Tests;

/// <summary>The machine's clock, whose stopwatch a test can put forward.</summary>
internal sealed class SkippingClock : TimeProvider
{
    private long _ahead;

    public void Skip(TimeSpan time) =>
        Interlocked.Add(ref _ahead, (long)(time.TotalSeconds * TimestampFrequency));

    public override long GetTimestamp() => base.GetTimestamp() + Interlocked.Read(ref _ahead);
}
