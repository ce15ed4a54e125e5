namespace Tomada.Node.Common.Work;

/// <summary>A token that is canceled after a time on the node's clock, or by the caller.</summary>
internal sealed class TimeLimit : IDisposable
{
    private readonly CancellationTokenSource _source;
    private readonly CancellationTokenRegistration _stop;

    public TimeLimit(TimeSpan after, TimeProvider clock, CancellationToken stop)
    {
        _source = new CancellationTokenSource(after, clock);
        _stop = stop.UnsafeRegister(
            static source => ((CancellationTokenSource)source!).Cancel(), _source);
    }

    public CancellationToken Token => _source.Token;

    public void Dispose()
    {
        _stop.Dispose();
        _source.Dispose();
    }
}
