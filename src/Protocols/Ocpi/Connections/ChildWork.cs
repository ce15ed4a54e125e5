namespace Tomada.Node.Ocpi.Connections;

/// <summary>Workers that another worker starts, and stops before its own end.</summary>
internal sealed class ChildWork : IAsyncDisposable
{
    private CancellationTokenSource? _stop;
    private Task _running = Task.CompletedTask;

    /// <summary>Starts the work. Earlier work must have been stopped.</summary>
    public void Start(Func<CancellationToken, Task> run, CancellationToken ct)
    {
        _stop = CancellationTokenSource.CreateLinkedTokenSource(ct);
        _running = run(_stop.Token);
    }

    /// <summary>Cancels the work, if there is any, and waits for its end.</summary>
    public async Task StopAsync()
    {
        await (_stop?.CancelAsync() ?? Task.CompletedTask);
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop?.Dispose();
        _stop = null;
    }

    public async ValueTask DisposeAsync() => await StopAsync();
}
