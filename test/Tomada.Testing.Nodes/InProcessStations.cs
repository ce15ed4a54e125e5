using Tomada.Devices;

namespace Tomada.Testing.Nodes;

/// <summary>What <c>tomada station</c> runs, without the cost of another process.</summary>
internal sealed class InProcessStations : IProgress<StationEvent>, IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _running;

    public InProcessStations(IEnumerable<StationOptions> stations) => _running = Task.Run(
        () => StationFleet.RunAsync([.. stations], TroublePlan.None, this, _stop.Token));

    public void Report(StationEvent value)
    {
        // Tests observe stations through their node.
    }

    /// <summary>Stops the stations, and throws the exception of one that has failed.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
        await (_running.IsFaulted ? _running : Task.CompletedTask);
    }
}
