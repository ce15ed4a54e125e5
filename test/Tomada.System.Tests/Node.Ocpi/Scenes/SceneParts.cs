using Tomada.Node.Peers.Calls;
using Tomada.Node.Roaming;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Tests.Scenes;

/// <summary>The machine's clock, with jumps.</summary>
internal sealed class JumpingClock : PatientClock
{
    private long _aheadTicks;
    private long _skipped;

    public void Jump(TimeSpan time)
    {
        Interlocked.Add(ref _aheadTicks, time.Ticks);
        Skip(time);
    }

    /// <summary>Advances the stopwatch, but not the time of day.</summary>
    public void Skip(TimeSpan time) =>
        Interlocked.Add(ref _skipped, (long)(time.TotalSeconds * TimestampFrequency));

    public override DateTimeOffset GetUtcNow() =>
        base.GetUtcNow().AddTicks(Interlocked.Read(ref _aheadTicks));

    public override long GetTimestamp() => base.GetTimestamp() + Interlocked.Read(ref _skipped);
}

/// <summary>The machine's time of day, with a stopwatch that only the test advances.</summary>
internal sealed class SteppedStopwatch : PatientClock
{
    private long _ticks;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public void Step(TimeSpan time) => Interlocked.Add(ref _ticks, time.Ticks);

    public override long GetTimestamp() => Interlocked.Read(ref _ticks);
}

/// <summary>An eMSP's node that sends remote starts, and responds to no call.</summary>
internal sealed class SilentEmsp : IPeerCalls
{
    public Func<CompanyId, StartCall, CancellationToken, Task<OrderResult>>? Start { get; set; }

    public void Handle<TRequest, TReply>(
        PeerCall<TRequest, TReply> call,
        Func<CompanyId, TRequest, CancellationToken, Task<TReply>> handler)
        where TRequest : class
        where TReply : class =>
        Start = handler as Func<CompanyId, StartCall, CancellationToken, Task<OrderResult>>
            ?? Start;

    public Task<TReply?> CallAsync<TRequest, TReply>(
        CompanyId to, PeerCall<TRequest, TReply> call, TRequest request, TimeSpan timeout,
        CancellationToken ct)
        where TRequest : class
        where TReply : class => Task.FromResult<TReply?>(null);
}
