using Tomada.Node.Chain;
using Tomada.Node.Chargers;
using Tomada.Node.Common;
using Tomada.Node.Control;
using Tomada.Node.Evses;
using Tomada.Node.Handlers;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Watches the company's EVSEs, and renews their offers and local lists.</summary>
internal sealed class EvseMonitorFeature(
    NodeStore store,
    LedgerClient ledger,
    ReplicationLoop loop,
    DeviceHandlers devices,
    CardService cards,
    HealthMonitor health,
    TimeProvider clock,
    DailyWork daily) : NodeFeature<EvseMonitor>
{
    public static IServiceCollection Register(IServiceCollection services) => services
        .AddFeature<EvseMonitorFeature, EvseMonitor>()
        .AddSingleton(OfferRenewer.Extension)
        .AddSingleton<Overview>()
        .AddRoutes<EvseEndpoints>(EvseEndpoints.Map);

    public override Task<EvseMonitor> StartAsync(CancellationToken cancellationToken)
    {
        EvseMonitor monitor = new(ledger.Self, ledger, store, clock, devices.StationsAsync);
        daily.Tasks.Add(monitor.CreateWorker());
        daily.Health.Add(monitor.Down.CheckHealth);
        PowerWatch power = new(store.DataDirectory);
        daily.Tasks.Add(power.CreateWorker());
        daily.Health.Add(power.CheckHealth);
        daily.Tasks.Add(new LocalListWriter(
            store.DataDirectory, cards.Own, () => store.Holds.IsHeld(HoldKind.Cards), clock)
            .CreateWorker());
        daily.Tasks.Add(new OfferRenewer(HandlerLedger.Of(ledger), ledger.Offers, store, IsCurrent)
            .CreateWorker());
        return Task.FromResult(monitor);
    }

    // In a busy network, another member is often one block ahead.
    private bool IsCurrent() =>
        health.ListOutages() is [] && loop.NetworkHeight <= ledger.State.Height + 1;
}
