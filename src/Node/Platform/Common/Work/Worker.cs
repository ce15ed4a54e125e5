using System.Threading.Channels;
using Tomada.Common;

namespace Tomada.Node.Common.Work;

/// <summary>
/// Background work that a <see cref="Supervisor"/> runs: a step that does what is due and returns
/// when the next step is due. A step does not wait for the clock itself, because the worker counts
/// as busy until the step returns.
/// </summary>
/// <param name="name">Its name in logs and health checks, such as "card lists".</param>
/// <param name="step">The step. Two steps of one worker never overlap.</param>
internal sealed partial class Worker(string name, Func<CancellationToken, Task<Due>> step)
{
    private volatile Failure? _failure;
    private volatile bool _isInLoop;
    private long _steps;

    /// <summary>Creates a worker whose step is synchronous.</summary>
    public Worker(string name, Func<Due> step)
        : this(name, _ => Task.FromResult(step()))
    {
    }

    public string Name => name;

    /// <summary>
    /// The delays after a step throws; the exception is logged. Without it, the exception ends the
    /// worker, and stops the node if the worker was passed to <see cref="Supervisor.Add"/>.
    /// </summary>
    public Backoff? Retry { get; init; }

    /// <summary>The delay before the first step.</summary>
    public TimeSpan StartAfter { get; init; }

    /// <summary>Whether the node's features restart when the worker has finished.</summary>
    public bool Restarts { get; init; }

    /// <summary>Starts the next step early, but not a retry.</summary>
    public Wakeup Wakeup { get; init; } = new();

    /// <summary>Whether the worker has nothing to do until it is woken or the clock advances.
    /// </summary>
    public bool IsIdle => RetryWait.IsIdle
        || ((_isInLoop || Wakeup.IsIdle) && (HasNoInput?.Invoke() ?? true));

    /// <summary>The number of steps that have begun.</summary>
    public long Steps => Volatile.Read(ref _steps);

    private Wakeup RetryWait { get; } = new();

    private bool IsLoop { get; init; }

    private Func<bool>? HasNoInput { get; init; }

    /// <summary>Creates a worker that does its own waiting, and runs until it is canceled.
    /// </summary>
    /// <param name="name">Its name.</param>
    /// <param name="run">The loop. The worker has finished when it returns.</param>
    /// <param name="isIdle">Thread-safe. Without it, the loop always counts as idle.</param>
    /// <param name="retry">See <see cref="Retry"/>.</param>
    public static Worker Loop(
        string name, Func<CancellationToken, Task> run, Func<bool>? isIdle = null,
        Backoff? retry = null) =>
        new(name, async ct =>
        {
            await run(ct);
            return Due.Done;
        })
        { IsLoop = true, HasNoInput = isIdle, Retry = retry };

    /// <summary>Creates a worker that pauses for a period before each run of its work.</summary>
    public static Worker Every(
        string name, TimeSpan period, Func<CancellationToken, Task> work, Backoff? retry = null) =>
        new(name, async ct =>
        {
            await work(ct);
            return Due.In(period);
        })
        { StartAfter = period, Retry = retry };

    /// <summary>Creates a worker that handles the items of a channel, one at a time.</summary>
    public static Worker Reader<T>(
        string name, ChannelReader<T> reader, Func<T, CancellationToken, Task> handle,
        Backoff? retry = null) =>
        new(name, async ct =>
        {
            while (!ct.IsCancellationRequested && reader.TryRead(out T? item))
            {
                await handle(item, ct);
            }

            return reader.Completion.IsCompleted
                ? Due.Done
                : Due.When(reader.WaitToReadAsync(ct).AsTask());
        })
        { HasNoInput = () => !reader.CanCount || reader.Count == 0, Retry = retry };

    /// <summary>Returns the current run of failures, or null if the worker is working.</summary>
    public Failure? FindFailure(TimeProvider clock) =>
        _failure is { } failure && !(_isInLoop && HasRecovered(failure, clock)) ? failure : null;

    /// <summary>Runs the steps. Only the supervisor calls it.</summary>
    internal async Task RunAsync(TimeProvider clock, ILogger logger, CancellationToken ct)
    {
        if (StartAfter > TimeSpan.Zero)
        {
            await Wakeup.WaitAsync(Due.In(StartAfter), clock, ct);
        }

        while (true)
        {
            Due due;
            try
            {
                Interlocked.Increment(ref _steps);
                _isInLoop = IsLoop;
                due = await step(ct);
                _failure = null;
            }
            catch (Exception error) when (Retry is { } retry)
            {
                // A connection that breaks just as the node stops must not make the stop fail.
                ct.ThrowIfCancellationRequested();
                int count = (FindFailure(clock)?.Count ?? 0) + 1;
                (_failure, _isInLoop) =
                    (new(count, error.GetType().Name, clock.GetTimestamp()), false);
                LogFailed(logger, name, retry.After(count).TotalSeconds, error);
                await RetryWait.WaitAsync(Due.In(retry.After(count)), clock, ct);
                continue;
            }

            if (due.IsDone)
            {
                return;
            }

            await Wakeup.WaitAsync(due, clock, ct);
        }
    }

    // A loop never returns a success, so it has recovered once it outlasts the longest delay.
    private bool HasRecovered(Failure failure, TimeProvider clock) =>
        clock.GetElapsedTime(failure.At) - Retry!.Value.After(failure.Count) > Retry.Value.Max;

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Background task \"{Worker}\" failed. Retrying in {Seconds} s.")]
    private static partial void LogFailed(
        ILogger logger, string worker, double seconds, Exception error);

    /// <summary>Failures in a row, with the type and the timestamp of the latest.</summary>
    internal sealed record Failure(int Count, string Type, long At);
}
