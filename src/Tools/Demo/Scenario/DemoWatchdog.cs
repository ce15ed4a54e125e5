using Tomada.Common;

namespace Tomada.Demo.Scenario;

/// <summary>
/// Distinguishes a slow machine from a hang. The demo may take any time as long as it makes
/// progress. Thread-safe.
/// </summary>
/// <param name="time">The wall clock.</param>
/// <param name="notify">Prints a notice about a long wait.</param>
internal sealed class DemoWatchdog(TimeProvider time, Action<string> notify)
{
    /// <summary>Time without progress before a notice, and between notices.</summary>
    public static readonly TimeSpan NoticeAfter = TimeSpan.FromSeconds(20);

    /// <summary>Time without progress after which the demo counts as hung.</summary>
    public static readonly TimeSpan StallMax = TimeSpan.FromMinutes(10);

    private readonly Lock _gate = new();
    private readonly List<string> _waits = [];
    private long _progressAt = time.GetTimestamp();
    private int _notices;

    /// <summary>Whether a hang ends the run; otherwise the notices continue.</summary>
    public bool FailsOnStall { get; init; }

    /// <summary>Records that a step has finished.</summary>
    public void Progress()
    {
        lock (_gate)
        {
            _progressAt = time.GetTimestamp();
            _notices = 0;
        }
    }

    /// <summary>Waits for a task, whose end counts as progress.</summary>
    /// <param name="what">Completes the sentence "Still waiting for …".</param>
    /// <param name="task">The work.</param>
    public async Task WaitAsync(string what, Task task)
    {
        lock (_gate)
        {
            _waits.Add(what);
        }

        try
        {
            await task;
        }
        finally
        {
            lock (_gate)
            {
                _waits.Remove(what);
            }

            Progress();
        }
    }

    /// <summary>The same for a task with a result.</summary>
    public async Task<T> WaitAsync<T>(string what, Task<T> task)
    {
        await WaitAsync(what, (Task)task);
        return await task;
    }

    /// <summary>Prints a notice if one is due.</summary>
    /// <exception cref="UserException">The demo hangs.</exception>
    public void Check()
    {
        lock (_gate)
        {
            TimeSpan idle = time.GetElapsedTime(_progressAt);
            string what = _waits.LastOrDefault() ?? "the next step";
            if (FailsOnStall && idle >= StallMax)
            {
                throw DemoWorld.Failure(
                    $"The demo has waited {StallMax.TotalMinutes:F0} minutes for {what} without "
                    + "any progress.");
            }

            int due = (int)(idle / NoticeAfter);
            if (due > _notices)
            {
                _notices = due;
                notify($"Still waiting for {what} ({idle.TotalSeconds:F0} s)…");
            }
        }
    }
}
