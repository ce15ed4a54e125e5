namespace Tomada.Faults;

/// <summary>Adapts <see cref="Eventually"/> to fault runs, where a probe can hang.</summary>
public static class Wait
{
    /// <summary>Generous, because many nodes share a few cores.</summary>
    public static readonly TimeSpan Timeout = Eventually.Timeout;

    /// <param name="what">Completes the sentence "Timed out waiting for …".</param>
    /// <param name="isTrue">The condition.</param>
    /// <param name="stop">Cancels the wait.</param>
    /// <exception cref="TimeoutException">The condition did not hold in time.</exception>
    public static async Task UntilAsync(
        string what, Func<CancellationToken, Task<bool>> isTrue, CancellationToken stop)
    {
        using CancellationTokenSource limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(Timeout);
        try
        {
            await Eventually.WithinAsync(
                Timeout, () => isTrue(limit.Token), holds => holds, what, limit.Token);
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            throw new TimeoutException(
                $"Timed out after {Timeout.TotalSeconds} s waiting for {what}.");
        }
    }

    public static Task UntilAsync(string what, Func<bool> isTrue, CancellationToken stop) =>
        UntilAsync(what, _ => Task.FromResult(isTrue()), stop);

    /// <summary>Returns false after a second, for conditions that are expensive to check.</summary>
    internal static async Task<bool> BackOffAsync(CancellationToken stop)
    {
        await Pacing.HoldAsync(TimeSpan.FromSeconds(1), stop);
        return false;
    }
}
