using Tomada.Node.Chain;
using Tomada.Node.Common.Work;

namespace Tomada.Node.Hosting.Features;

/// <summary>Reports members that signed conflicting messages.</summary>
internal sealed class EvidenceFeature(
    ReplicationLoop loop, Supervisor tasks, TimeProvider clock, ILogger<EvidenceReporter> logger)
    : NodeFeature
{
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        tasks.Add(new EvidenceReporter(
            loop.Desk, loop.Evidence, loop.Log.Store, clock, logger).CreateWorker());
        return Task.CompletedTask;
    }
}
