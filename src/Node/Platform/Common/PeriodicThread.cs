using System.Diagnostics;

namespace Tomada.Node.Common;

/// <summary>
/// Repeats work on a thread of its own. A hung disk can block every thread of the pool, so a timer
/// would stop just when it is needed.
/// </summary>
internal sealed class PeriodicThread : IAsyncDisposable
{
    private readonly TaskCompletionSource _stop = new();
    private readonly Task _running;
    private readonly TimeSpan _period;

    public PeriodicThread(TimeSpan period, Action work)
    {
        _period = period;
        _running = Task.Factory.StartNew(
            () => Repeat(work), CancellationToken.None, TaskCreationOptions.LongRunning,
            TaskScheduler.Default);
    }

    /// <summary>Stops the thread. If its work is blocked, the thread is left behind.</summary>
    public async ValueTask DisposeAsync()
    {
        _stop.TrySetResult();
        await _running.WaitAsync(_period).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private void Repeat(Action work)
    {
        TimeSpan rest;
        do
        {
            long began = Stopwatch.GetTimestamp();
            work();
            rest = _period - Stopwatch.GetElapsedTime(began);
        }
        while (!_stop.Task.Wait(rest > TimeSpan.Zero ? rest : TimeSpan.Zero));
    }
}
