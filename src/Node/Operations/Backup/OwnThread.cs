using Tomada.Node.Backup.Shipping;

namespace Tomada.Node.Backup;

/// <summary>Runs work on a directory that may hang, without delaying the node or its stop.
/// </summary>
internal static class OwnThread
{
    /// <returns>False if the work did not end soon after the stop.</returns>
    public static async Task<bool> RunAsync(Action action, CancellationToken stop)
    {
        Task work = Task.Factory.StartNew(
            action, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        await work.WaitAsync(stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        try
        {
            await work.WaitAsync(ShippingLimits.StopTimeout, CancellationToken.None);
            return true;
        }
        catch (TimeoutException)
        {
            return false;
        }
    }
}
