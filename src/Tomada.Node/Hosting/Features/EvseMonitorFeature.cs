using Tomada.Node.Control;
using Tomada.Node.Control.Evses;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Records the status history of the company's EVSEs for the staff app.</summary>
internal sealed class EvseMonitorFeature(
    NodeStore store,
    NodeStatus status,
    LedgerFeature ledger,
    DeviceFeature devices,
    NodeTasks tasks,
    TimeProvider clock,
    ILogger<EvseMonitor> logger) : NodeFeature
{
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        status.Evses = Own(new EvseMonitor(
            status.Company, ledger.Client, store, devices.Handlers.StationsAsync, clock, logger));
        tasks.Add(status.Evses.RunAsync);
        return Task.CompletedTask;
    }
}
