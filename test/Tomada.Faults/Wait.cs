namespace Tomada.Faults;

/// <summary>Polls until a condition holds.</summary>
public static class Wait
{
    /// <summary>Generous, because many nodes share a few cores.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3);

    private static readonly TimeSpan s_period = TimeSpan.FromMilliseconds(200);

    /// <param name="what">Completes the sentence "Timed out waiting for …".</param>
    /// <param name="isTrue">The condition.</param>
    /// <param name="stop">Cancels the wait.</param>
    /// <exception cref="TimeoutException">The condition did not hold in time.</exception>
    public static async Task UntilAsync(
        string what, Func<CancellationToken, Task<bool>> isTrue, CancellationToken stop)
    {
        using CancellationTokenSource limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(Timeout);
        using PeriodicTimer timer = new(s_period);
        try
        {
            while (!await isTrue(limit.Token))
            {
                await timer.WaitForNextTickAsync(limit.Token);
            }
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            throw new TimeoutException(
                $"Timed out after {Timeout.TotalSeconds} s waiting for {what}.");
        }
    }

    public static Task UntilAsync(string what, Func<bool> isTrue, CancellationToken stop) =>
        UntilAsync(what, _ => Task.FromResult(isTrue()), stop);

    /// <summary>Lets time pass where the time is part of a fault, such as its length.</summary>
    internal static Task ForAsync(TimeSpan time, CancellationToken stop) => Task.Delay(time, stop);

    /// <summary>Returns false after a second, for conditions that are expensive to check.</summary>
    internal static async Task<bool> BackOffAsync(CancellationToken stop)
    {
        await ForAsync(TimeSpan.FromSeconds(1), stop);
        return false;
    }
}
