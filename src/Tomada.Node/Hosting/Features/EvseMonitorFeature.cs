using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Control;
using Tomada.Node.Evses;
using Tomada.Node.Handlers;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Records the status history of the company's EVSEs for the staff app.</summary>
internal sealed class EvseMonitorFeature(
    NodeStore store,
    LedgerClient ledger,
    DeviceHandlers devices,
    Supervisor tasks) : NodeFeature<EvseMonitor>
{
    public static IServiceCollection Register(IServiceCollection services) => services
        .AddFeature<EvseMonitorFeature, EvseMonitor>()
        .AddSingleton<Overview>()
        .AddRoutes<EvseEndpoints>(EvseEndpoints.Map);

    public override Task<EvseMonitor> StartAsync(CancellationToken cancellationToken)
    {
        EvseMonitor monitor = new(ledger.Self, ledger, store, devices.StationsAsync);
        tasks.Add(monitor.CreateWorker());
        return Task.FromResult(monitor);
    }
}
