using Tomada.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Ocpi.Protocol;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>
/// Runs the bridge's workers under the node's supervisor. Nothing that a backend causes stops the
/// node: a step that throws is retried, so these methods throw only when they are canceled.
/// </summary>
internal sealed class OcpiWork(Supervisor supervisor)
{
    /// <summary>The delays after failed steps and failed requests.</summary>
    public static Backoff Retry { get; } = new(OcpiLimits.RetryMin, OcpiLimits.RetryMax);

    /// <summary>Runs steps until one returns <see cref="Due.Done"/>.</summary>
    public Task RunAsync(
        string name, Func<CancellationToken, Task<Due>> step, CancellationToken ct) =>
        RunAsync(name, step, new Wakeup(), ct);

    /// <summary>Runs steps, and starts the next one early when it is woken.</summary>
    public Task RunAsync(
        string name, Func<CancellationToken, Task<Due>> step, Wakeup wakeup,
        CancellationToken ct) =>
        supervisor.RunAsync(
            new Worker($"OCPI {name}", stop => HideMessageAsync(step, stop))
            {
                Retry = Retry,
                Wakeup = wakeup,
            },
            ct);

    /// <summary>Runs work until it has returned once.</summary>
    public Task RunOnceAsync(
        string name, Func<CancellationToken, Task> work, CancellationToken ct) =>
        RunLoopAsync(name, work, () => false, ct);

    /// <summary>Runs work that does its own waiting.</summary>
    public Task RunLoopAsync(
        string name, Func<CancellationToken, Task> run, Func<bool> isIdle, CancellationToken ct)
    {
        return supervisor.RunAsync(
            Worker.Loop($"OCPI {name}", stop => HideMessageAsync(StepAsync, stop), isIdle, Retry),
            ct);

        async Task<Due> StepAsync(CancellationToken stop)
        {
            await run(stop);
            return Due.Done;
        }
    }

    /// <summary>Runs work at a fixed rate, for the first time after one period.</summary>
    public async Task RunEveryAsync(
        string name, TimeSpan period, Func<CancellationToken, Task> work, CancellationToken ct)
    {
        Wakeup tick = new();
        using ITimer timer = supervisor.Clock.CreateTimer(_ => tick.Set(), null, period, period);
        bool hasWaited = false;
        await RunAsync(name, StepAsync, tick, ct);

        async Task<Due> StepAsync(CancellationToken stop)
        {
            await (hasWaited ? work(stop) : Task.CompletedTask);
            hasWaited = true;
            return Due.WhenWoken;
        }
    }

    private static async Task<Due> HideMessageAsync(
        Func<CancellationToken, Task<Due>> step, CancellationToken ct)
    {
        try
        {
            return await step(ct);
        }
        catch (Exception failure) when (!ct.IsCancellationRequested)
        {
            throw new InvalidOperationException(OcpiLog.Describe(failure));
        }
    }
}
