using Tomada.Common;

namespace Tomada.Devices;

/// <summary>
/// Notices that the node restarted, or that its standby took over, behind a broker that kept
/// running. The new process knows nothing of the device and may have lost its requests.
/// </summary>
internal sealed class NodeRestarts
{
    private volatile TaskCompletionSource _noticed = Signal.New();
    private volatile TaskCompletionSource _introduced = Signal.New();
    private long _epoch;

    /// <summary>Completes when open requests must be repeated after the next restart.</summary>
    public Task Next => _introduced.Task;

    /// <param name="epoch">The number of the node's starts, from dn/node.</param>
    /// <param name="isConnected">False while connecting, which introduces the device too.</param>
    public void Note(long epoch, bool isConnected)
    {
        long before = Interlocked.Exchange(ref _epoch, epoch);
        if (before > 0 && epoch > before && isConnected)
        {
            _noticed.TrySetResult();
        }
    }

    /// <summary>Introduces the device after each restart, until the connection is lost.</summary>
    public async Task FollowAsync(
        Task lost, Func<CancellationToken, Task>? introduce, CancellationToken ct)
    {
        while (await Task.WhenAny(lost, _noticed.Task).WaitAsync(ct).ConfigureAwait(false) != lost)
        {
            _noticed = Signal.New();
            await (introduce?.Invoke(ct) ?? Task.CompletedTask).ConfigureAwait(false);
            Interlocked.Exchange(ref _introduced, Signal.New()).SetResult();
        }
    }
}
