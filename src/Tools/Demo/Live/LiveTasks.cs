using System.Net.Sockets;
using Tomada.Common;
using Tomada.Devices;

namespace Tomada.Demo.Live;

/// <summary>The background work of the live demo, which ends with it. Thread-safe.</summary>
/// <param name="report">Prints an unexpected failure.</param>
internal sealed class LiveTasks(Action<string> report) : IAsyncDisposable
{
    private readonly CancellationTokenSource _ending = new();
    private readonly List<Task> _running = [];
    private bool _hasEnded;

    /// <summary>
    /// Runs a step that can fail or hang, because a visitor can stop a node at any moment.
    /// </summary>
    /// <returns>Null if it succeeded, or else the reason.</returns>
    public static async Task<string?> TryAsync(
        Func<CancellationToken, Task> step, TimeSpan limit, CancellationToken stop)
    {
        using CancellationTokenSource timeout =
            CancellationTokenSource.CreateLinkedTokenSource(stop);
        timeout.CancelAfter(limit);
        try
        {
            await step(timeout.Token);
            return null;
        }
        catch (Exception error) when (error is UserException or OperationCanceledException
            or DriveFailedException or IOException or SocketException)
        {
            stop.ThrowIfCancellationRequested();
            return error is OperationCanceledException ? "It timed out." : error.Message;
        }
    }

    public void Start(Func<CancellationToken, Task> work)
    {
        lock (_running)
        {
            _running.RemoveAll(each => each.IsCompleted);
            if (!_hasEnded)
            {
                _running.Add(Task.Run(() => RunAsync(work)));
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        Task all;
        lock (_running)
        {
            (_hasEnded, all) = (true, Task.WhenAll(_running));
        }

        await _ending.CancelAsync();
        await all.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _ending.Dispose();
    }

    private async Task RunAsync(Func<CancellationToken, Task> work)
    {
        try
        {
            await work(_ending.Token);
        }
        catch (Exception error) when (!_ending.IsCancellationRequested)
        {
            report($"A part of the demo has stopped: {error.Message}");
        }
    }
}
