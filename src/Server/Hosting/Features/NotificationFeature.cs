using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Configuration;
using Tomada.Node.Control;
using Tomada.Node.Control.Notifications;
using Tomada.Node.Control.Staff;

namespace Tomada.Node.Hosting.Features;

/// <summary>Notifies staff of problems. A standby runs no features, so it sends nothing.</summary>
internal sealed class NotificationFeature(Notifier notifier, HealthSources health, Supervisor tasks)
    : NodeFeature
{
    public static IServiceCollection Register(IServiceCollection services) => services
        .AddFeature<NotificationFeature>()
        .AddSingleton(all => new Notifier(new(
            all.GetRequiredService<NodeConfig>().Company.Value,
            all.GetRequiredService<HealthReport>().ListProblems,
            all.GetRequiredService<StaffServices>().Database,
            all.GetRequiredService<TimeProvider>())))
        .AddRoutes<Notifier>(Notifier.Map);

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        notifier.Start(tasks, health);
        return Task.CompletedTask;
    }
}
