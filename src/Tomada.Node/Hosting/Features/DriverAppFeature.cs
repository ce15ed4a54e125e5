using Tomada.DeviceApi;
using Tomada.Node.Chain;
using Tomada.Node.Control;
using Tomada.Node.Devices;
using Tomada.Node.DriverApp;
using Tomada.Node.DriverApp.Push;
using Tomada.Node.DriverApp.Reports;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Hosting.Features;

/// <summary>Keeps drivers' accounts, delivers their fault reports and notifies them.</summary>
internal sealed class DriverAppFeature(
    NodeStore store,
    NodeStatus status,
    PeerFeature peers,
    LedgerFeature ledger,
    EmspFeature emsp,
    DeviceFeature devices,
    NodeTasks tasks,
    TimeProvider clock,
    ILogger<DriverAppService> logger) : NodeFeature
{
    public DriverAppService Service { get; private set; } = null!;

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        HandlerLedger chain = HandlerLedger.Of(ledger.Client);
        DeviceRegistry registry = devices.Handlers.Registry;
        DeviceStore trips = new(store);
        AppSettings settings = new(store);
        FaultReports reports = new(store, chain, peers.Network.Calls);
        Subscriptions subscriptions = new(store, registry, settings);
        PushSender push = new(settings, subscriptions, clock, logger);
        NoticeSource notices = new(chain, DriverOf, push.Enqueue);
        emsp.Service.Progressed += notices.Take;
        status.DriverApp = Service = new DriverAppService(
            chain, registry, emsp.Service, status.Cards!.Own, settings, reports, subscriptions,
            push, clock);
        tasks.Add(stop => reports.RunAsync(clock, stop));
        tasks.Add(notices.RunAsync);
        tasks.Add(push.RunAsync);
        return Task.CompletedTask;

        string? DriverOf(TripId trip) => DeviceAddress.TryParseUser(
            chain.Self, trips.FindReservation(trip)?.Device, out DeviceAddress? car)
            ? car!.Id
            : null;
    }
}
