using Tomada.Node.Chain;
using Tomada.Node.Control;
using Tomada.Node.Storage.Outages;

namespace Tomada.Node.Hosting.Features;

/// <summary>Records the outages of all EVSEs, and provides their uptime to both APIs.</summary>
internal sealed class UptimeFeature(
    OutageLog outages,
    NodeStatus status,
    LedgerFeature ledger,
    DeviceFeature devices,
    NodeTasks tasks,
    TimeProvider clock) : NodeFeature
{
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        status.Uptime = new UptimeReport(outages, clock);
        tasks.Add(new OutageWatch(
            ledger.Client,
            outages,
            devices.Handlers.StationsAsync,
            () => status.Reachable().Any(each => each != status.Company)
                ? ledger.Loop.Outlooks.View
                : null,
            clock).RunAsync);
        return Task.CompletedTask;
    }
}
