namespace Tomada.Node.Ocpi.Bookings;

/// <summary>Reads the ledger's blocks for bookings and calendars.</summary>
internal static class BlockFollower
{
    /// <summary>Runs endless loops. If one fails, it stops the others and throws.</summary>
    public static async Task RunTogetherAsync(
        Func<CancellationToken, Task>[] loops, CancellationToken ct)
    {
        using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(ct);
        Task[] running = [.. loops.Select(loop => loop(stop.Token))];
        try
        {
            await await Task.WhenAny(running);
        }
        finally
        {
            await stop.CancelAsync();
            await Task.WhenAll(running).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
