using System.Collections.Concurrent;

namespace Tomada.Node.Common.Work;

/// <summary>
/// Runs the background work of a node, and knows whether it is healthy and idle. The first failure
/// that is not retried stops all work, and its exception becomes the node's.
/// <see cref="BackgroundService"/> would only log it, and the exit code would be lost. Thread-safe.
/// </summary>
/// <param name="clock">The clock on which the workers wait.</param>
/// <param name="logger">Logs the failures that are retried.</param>
/// <param name="stop">The caller's request to stop.</param>
internal sealed class Supervisor(TimeProvider clock, ILogger logger, CancellationToken stop)
    : IDisposable
{
    private readonly CancellationTokenSource _stopping =
        CancellationTokenSource.CreateLinkedTokenSource(stop);

    private readonly TaskCompletionSource<bool> _ended =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private readonly ConcurrentDictionary<Worker, bool> _workers = [];
    private readonly ConcurrentQueue<(string Name, Func<bool> IsIdle)> _queues = [];
    private readonly Lock _gate = new();
    private readonly Dictionary<Worker, Task> _running = [];
    private List<Worker>? _unstarted = [];
    private long _finishedSteps;

    public TimeProvider Clock => clock;

    /// <summary>Canceled when the features stop or restart.</summary>
    public CancellationToken Stopping => _stopping.Token;

    /// <summary>
    /// Changes whenever a step begins. One worker can wake another between two readings of
    /// <see cref="ListBusy"/>, so all are idle only if this is the same before and after.
    /// </summary>
    public long Steps => Volatile.Read(ref _finishedSteps) + _workers.Keys.Sum(each => each.Steps);

    /// <summary>
    /// Adds a worker. It starts with <see cref="RunAsync(CancellationToken)"/>, or at once if that
    /// is running, and runs until it has finished or the supervisor stops.
    /// </summary>
    public Worker Add(Worker worker)
    {
        lock (_gate)
        {
            if (_unstarted is not null)
            {
                _workers[worker] = true;
                _unstarted.Add(worker);
            }
            else if (!_ended.Task.IsCompleted)
            {
                _workers[worker] = true;
                _running[worker] = Task.Run(() => SuperviseAsync(worker), CancellationToken.None);
            }
        }

        return worker;
    }

    /// <summary>Adds work that is done elsewhere, such as a write queue, to the idleness.</summary>
    public void AddQueue(string name, Func<bool> isIdle) => _queues.Enqueue((name, isIdle));

    /// <summary>Stops or restarts the features when a task ends; it may never end.</summary>
    public void Watch(Task task, bool restarts = false) => _ = WatchAsync(task, restarts);

    /// <summary>
    /// Runs a worker whose lifetime is the caller's, such as that of one connection. It counts for
    /// health and idleness. A failure that is not retried is thrown to the caller.
    /// </summary>
    public async Task RunAsync(Worker worker, CancellationToken ct)
    {
        _workers[worker] = true;
        try
        {
            await worker.RunAsync(clock, logger, ct);
        }
        finally
        {
            Interlocked.Add(ref _finishedSteps, worker.Steps + 1);
            _workers.TryRemove(worker, out _);
        }
    }

    /// <summary>Runs the added workers until it is stopped, one fails, or a watched task ends.
    /// </summary>
    /// <param name="ct">Also stops it.</param>
    /// <returns>Whether the features must restart.</returns>
    public async Task<bool> RunAsync(CancellationToken ct = default)
    {
        using CancellationTokenRegistration asked = ct.Register(_stopping.Cancel);
        using CancellationTokenRegistration stopped =
            Stopping.Register(() => _ended.TrySetResult(false));
        List<Worker> first;
        lock (_gate)
        {
            (first, _unstarted) = (_unstarted!, null);
        }

        Task[] started = [.. first.Select(SuperviseAsync)];
        try
        {
            return await _ended.Task && !Stopping.IsCancellationRequested;
        }
        finally
        {
            await _stopping.CancelAsync();
            lock (_gate)
            {
                started = [.. started, .. _running.Values];
            }

            await Task.WhenAll(started);
        }
    }

    /// <summary>Returns the names of the workers and queues that have work to do now.</summary>
    public IEnumerable<string> ListBusy() =>
        _workers.Keys.Where(each => !each.IsIdle).Select(each => each.Name)
            .Concat(_queues.Where(each => !each.IsIdle()).Select(each => each.Name));

    /// <summary>Reports the workers that keep failing. Only the log has the exception's text,
    /// because it could contain any data.</summary>
    public IEnumerable<HealthFinding> Check() =>
        from each in _workers
        let failure = each.Key.FindFailure(clock)
        where failure?.Count >= HealthLimits.TaskFailuresMin
        select new HealthFinding(
            HealthCodes.TaskFailing,
            each.Key.Name,
            $"The background task \"{each.Key.Name}\" has failed {failure.Count} times in a row "
            + $"with {failure.Type}, and is being retried. The node's log has the cause.");

    public void Dispose() => _stopping.Dispose();

    private async Task SuperviseAsync(Worker worker)
    {
        try
        {
            await RunAsync(worker, Stopping);
            if (worker.Restarts)
            {
                _ended.TrySetResult(true);
            }
        }
        catch (Exception error)
        {
            Fail(error);
        }

        lock (_gate)
        {
            _running.Remove(worker);
        }
    }

    private async Task WatchAsync(Task task, bool restarts)
    {
        try
        {
            await task;
            _ended.TrySetResult(restarts);
        }
        catch (Exception error)
        {
            Fail(error);
        }
    }

    private void Fail(Exception error) =>
        _ = error is OperationCanceledException && _stopping.IsCancellationRequested
            ? _ended.TrySetResult(false)
            : _ended.TrySetException(error);
}
