namespace Tomada.Node.Hosting;

/// <summary>
/// Runs the background work of the features after all of them have started. The first task to end
/// stops the others, and its exception becomes the node's. <see cref="BackgroundService"/> would
/// only log that exception, and the exit code would be lost.
/// </summary>
/// <param name="stop">The caller's request to stop.</param>
internal sealed class NodeTasks(CancellationToken stop) : IDisposable
{
    private readonly CancellationTokenSource _stopping =
        CancellationTokenSource.CreateLinkedTokenSource(stop);

    private readonly List<(Func<CancellationToken, Task> Start, bool Restarts)> _work = [];
    private readonly List<(Task Task, bool Restarts)> _watched = [];

    /// <summary>Canceled when the features stop or restart.</summary>
    public CancellationToken Stopping => _stopping.Token;

    /// <summary>Adds work that runs until its token is canceled.</summary>
    /// <param name="work">The work.</param>
    /// <param name="restarts">Whether it returns in order to restart the features.</param>
    public void Add(Func<CancellationToken, Task> work, bool restarts = false) =>
        _work.Add((work, restarts));

    /// <summary>Stops or restarts the features when a task ends; it may never end.</summary>
    public void Watch(Task task, bool restarts = false) => _watched.Add((task, restarts));

    /// <summary>Runs all work until a task ends.</summary>
    /// <returns>Whether the features must restart.</returns>
    public async Task<bool> RunAsync()
    {
        (Task Task, bool Restarts)[] work =
            [.. _work.Select(each => (each.Start(_stopping.Token), each.Restarts))];
        (Task Task, bool Restarts)[] all = [.. work, .. _watched];
        try
        {
            Task ended = await Task.WhenAny(all.Select(each => each.Task));
            await ended;
            return !stop.IsCancellationRequested
                && all.Any(each => each.Task == ended && each.Restarts);
        }
        finally
        {
            await _stopping.CancelAsync();
            await Task.WhenAll(work.Select(each => each.Task))
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    public void Dispose() => _stopping.Dispose();
}
