using Tomada.Node.Common;

namespace Tomada.Node.Hosting.Features;

/// <summary>Runs the health checks, also before the network exists.</summary>
internal sealed class HealthFeature(HealthMonitor monitor, NodeTasks tasks) : NodeFeature
{
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        CancellationToken stopping = tasks.Stopping;
        Own(new PeriodicThread(HealthLimits.Period, () =>
        {
            // A node that is stopping closes its connections, which is not a problem to report.
            if (!stopping.IsCancellationRequested)
            {
                monitor.Evaluate();
            }
        }));
        return Task.CompletedTask;
    }
}
