using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Control;

namespace Tomada.Node.Hosting.Features;

/// <summary>Takes the workers and health checks of the company's business.</summary>
/// <param name="Tasks">Never runs if the work is held.</param>
/// <param name="Health">Is never read if the work is held.</param>
/// <param name="IsHeld">Whether the features only open their data, and start no listener.</param>
internal sealed record DailyWork(Supervisor Tasks, HealthSources Health, bool IsHeld);

/// <summary>Holds daily work back until the ledger has edition 4, and then restarts the features.
/// </summary>
internal sealed class EditionFeature(
    ReplicationLoop loop, EditionGuard guard, HealthSources health, Supervisor tasks,
    ILogger<Supervisor> logger) : NodeFeature<DailyWork>
{
    private readonly Supervisor _held = new(tasks.Clock, logger, tasks.Stopping);

    public override Task<DailyWork> StartAsync(CancellationToken cancellationToken)
    {
        LedgerClient ledger = loop.Desk;
        if (ledger.State.Edition.AllowsDailyWork)
        {
            return Task.FromResult(new DailyWork(tasks, health, IsHeld: false));
        }

        guard.IsHeld = true;

        // The vote may be in the blocks that the node still lacks.
        health.Add(() => loop.NetworkHeight > ledger.State.Height + 1 ? [] : guard.Check());
        tasks.Add(new Worker("wait for edition 4", () =>
        {
            Task moved = ledger.Moved;
            return ledger.State.Edition.AllowsDailyWork ? Due.Done : Due.When(moved);
        })
        { Restarts = true });
        return Task.FromResult(new DailyWork(_held, new HealthSources(), IsHeld: true));
    }

    public override ValueTask DisposeAsync()
    {
        _held.Dispose();
        return base.DisposeAsync();
    }
}
