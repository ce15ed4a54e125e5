namespace Tomada.Lab.Bench.Sessions;

/// <summary>Charging stations that send heartbeats while they are connected.</summary>
internal class OcppFleet : IAsyncDisposable
{
    private const int ConnectingMax = 16;

    private readonly CancellationTokenSource _ending = new();
    private Task _beating = Task.CompletedTask;

    public IReadOnlyList<OcppStation> Stations { get; private set; } = [];

    public void Start(IEnumerable<OcppStation> stations, TimeSpan heartbeat)
    {
        Stations = [.. stations];
        _beating = Task.WhenAll(
            Stations.Select((each, number) => SendHeartbeatsAsync(each, number, heartbeat)));
    }

    /// <summary>Calls a function for the first stations, a few at a time.</summary>
    public Task ForEachAsync(int count, Func<OcppStation, Task> call) => Parallel.ForEachAsync(
        Stations.Take(count), new ParallelOptions { MaxDegreeOfParallelism = ConnectingMax },
        async (each, _) => await call(each));

    public async ValueTask DisposeAsync()
    {
        await _ending.CancelAsync();
        await _beating.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Task.WhenAll(Stations.Select(each => each.DisposeAsync().AsTask()));
        _ending.Dispose();
    }

    private async Task SendHeartbeatsAsync(OcppStation station, int number, TimeSpan interval)
    {
        await Task.Delay(interval * number / Stations.Count, _ending.Token);
        using PeriodicTimer timer = new(interval);
        do
        {
            // A lost connection is reported as an offline station.
            await station.SendHeartbeatAsync(_ending.Token)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        while (await timer.WaitForNextTickAsync(_ending.Token));
    }
}
