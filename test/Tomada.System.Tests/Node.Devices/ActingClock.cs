namespace Tomada.Node.Devices.Tests;

/// <summary>The machine's clock, by which a test acts in the middle of another's work.</summary>
internal sealed class ActingClock : TimeProvider
{
    private Action? _next;

    public void AtNextReading(Action act) => _next = act;

    public override DateTimeOffset GetUtcNow()
    {
        Interlocked.Exchange(ref _next, null)?.Invoke();
        return base.GetUtcNow();
    }
}
