using System.Globalization;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Control;

namespace Tomada.Node.Hosting.Features;

/// <summary>Runs the health checks, also before the network exists.</summary>
internal sealed class HealthFeature(HealthMonitor monitor, HealthSources health, Supervisor tasks)
    : NodeFeature
{
    public static IServiceCollection Register(IServiceCollection services) => services
        .AddFeature<HealthFeature>()
        .AddSingleton<HealthSources>()
        .AddSingleton<HealthMonitor>()
        .AddSingleton<HealthReport>()
        .AddSingleton<NodePhase>()
        .AddSingleton<StatusReport>()
        .AddRoutes<StatusEndpoints>(StatusEndpoints.Map);

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        health.Add(tasks.Check);
        ConnectionBudget budget = ConnectionBudget.OfProcess;
        health.Add(() => budget.IsLow ? [DescribeLow(budget)] : []);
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

    private static HealthFinding DescribeLow(ConnectionBudget budget) => new(
        HealthCodes.OpenFiles, "", string.Create(
            CultureInfo.InvariantCulture,
            $"The node is near its limit of {budget.OpenFilesMax:N0} open files, and closes new "
            + $"device connections when it has no room. Raise the limit, and restart the node."));
}
