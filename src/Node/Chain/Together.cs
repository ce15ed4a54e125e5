namespace Tomada.Node.Chain;

/// <summary>Work of which no part is of use without the others.</summary>
internal static class Together
{
    /// <summary>Runs all until the first of them ends, and ends as it does.</summary>
    public static async Task RunAsync(
        CancellationToken stop, params Func<CancellationToken, Task>[] all)
    {
        using CancellationTokenSource ending =
            CancellationTokenSource.CreateLinkedTokenSource(stop);
        Task[] work = [.. all.Select(each => each(ending.Token))];
        try
        {
            await await Task.WhenAny(work);
        }
        finally
        {
            await ending.CancelAsync();
            await Task.WhenAll(work).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
