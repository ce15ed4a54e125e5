using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control;
using Tomada.Node.Control.Chargers;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Connects the company's own backends by OCPI.</summary>
internal sealed class OcpiFeature(
    NodeSettings settings,
    NodeStore store,
    NodeStatus status,
    PeerFeature peers,
    LedgerFeature ledger,
    SignedValueFeature signed,
    EmspFeature emsp,
    DeviceFeature devices,
    HealthSources health,
    NodeTasks tasks,
    TimeProvider clock,
    ILogger<OcpiService> logger) : NodeFeature
{
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        // Other members' backends need this company's statuses, even while its OCPI is off.
        OcpiParts parts = CreateParts();
        FeedSource.Serve(parts, null);
        parts.Cpo.UnlockAtGateway = new GatewayUnlock(settings.DataDirectory).UnlockAsync;
        OcpiService service = Own(new OcpiService(parts));
        status.Ocpi = service;
        health.Add(service.CheckHealth);
        tasks.Add(service.RunAsync);
        if (service.Bridge?.Listener is { Listen: not null } listener)
        {
            // The bridge reports a failure and keeps trying, so that the node still starts.
            await listener.StartAsync(null, null, cancellationToken);
        }
    }

    private OcpiParts CreateParts() => new(settings.DataDirectory, clock, logger)
    {
        Ledger = HandlerLedger.Of(ledger.Client),
        IsAlwaysOn = settings.Config.PublicOcpiFeed == true,
        Calls = peers.Network.Calls,
        IsConnected = each => each == ledger.Client.Self || peers.Network.Reachable.Contains(each),
        Store = store,
        History = status.History!,
        Stations = devices.Handlers.StationsAsync,
        ShowEvses = evses => devices.Handlers.Statuses.Backends = evses,
        Cards = status.Cards!,
        Cpo = devices.Handlers.Cpo!,
        Emsp = emsp.Service,
        SignedValues = signed.Service,
        Trips = devices.Handlers.BackendTrips,
    };
}
