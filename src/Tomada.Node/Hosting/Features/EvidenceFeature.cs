using Tomada.Node.Chain;

namespace Tomada.Node.Hosting.Features;

/// <summary>Reports members that signed conflicting messages.</summary>
internal sealed class EvidenceFeature(
    ReplicationLoop loop, NodeTasks tasks, TimeProvider clock, ILogger<EvidenceReporter> logger)
    : NodeFeature
{
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        tasks.Add(new EvidenceReporter(
            loop.Desk, loop.Evidence, loop.Log.Store, clock, logger).RunAsync);
        return Task.CompletedTask;
    }
}
