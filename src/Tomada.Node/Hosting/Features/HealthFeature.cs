using Tomada.Node.Common;

namespace Tomada.Node.Hosting.Features;

/// <summary>Runs the health checks, also before the network exists.</summary>
internal sealed class HealthFeature(HealthMonitor monitor) : NodeFeature
{
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        Own(new PeriodicThread(HealthLimits.Period, monitor.Evaluate));
        return Task.CompletedTask;
    }
}
