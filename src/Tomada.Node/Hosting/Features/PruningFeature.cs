using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Configuration;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Deletes old blocks if <c>keepBlocksFor</c> is set.</summary>
internal sealed class PruningFeature(
    NodeConfig config,
    NodeStore store,
    ReplicationLoop loop,
    PostgresFeature postgres,
    Supervisor tasks,
    TimeProvider clock,
    ILogger<OldBlocks> logger) : NodeFeature
{
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        if (config.KeepBlocksFor is { } retention)
        {
            OldBlocks old = new(loop.Desk, store, loop.Log, retention, clock, logger)
            {
                FirstNeeded = () => postgres.FirstNeeded,
            };
            tasks.Add(old.CreateWorker());
        }

        return Task.CompletedTask;
    }
}
