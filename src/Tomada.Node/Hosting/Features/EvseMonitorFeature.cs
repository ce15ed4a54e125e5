using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Control;
using Tomada.Node.Evses;
using Tomada.Node.Handlers;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Records the status history of the company's EVSEs, and renews their offers.</summary>
internal sealed class EvseMonitorFeature(
    NodeStore store,
    LedgerClient ledger,
    ReplicationLoop loop,
    DeviceHandlers devices,
    Supervisor tasks) : NodeFeature<EvseMonitor>
{
    public static IServiceCollection Register(IServiceCollection services) => services
        .AddFeature<EvseMonitorFeature, EvseMonitor>()
        .AddSingleton(OfferRenewer.Extension)
        .AddSingleton<Overview>()
        .AddRoutes<EvseEndpoints>(EvseEndpoints.Map);

    public override Task<EvseMonitor> StartAsync(CancellationToken cancellationToken)
    {
        EvseMonitor monitor = new(ledger.Self, ledger, store, devices.StationsAsync);
        tasks.Add(monitor.CreateWorker());
        tasks.Add(new OfferRenewer(HandlerLedger.Of(ledger), ledger.Offers, store, IsCurrent)
            .CreateWorker());
        return Task.FromResult(monitor);
    }

    // In a busy network, another member is often one block ahead.
    private bool IsCurrent() =>
        ledger.ListOutages() is [] && loop.NetworkHeight <= ledger.State.Height + 1;
}
