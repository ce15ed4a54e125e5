using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Control;
using Tomada.Node.Control.Chargers;
using Tomada.Node.Handlers;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Peers;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Connects the company's own backends by OCPI.</summary>
internal sealed class OcpiFeature(
    NodeSettings settings,
    NodeStore store,
    PeerNetwork peers,
    LedgerClient ledger,
    HistoryReader history,
    CardService cards,
    SignedValueService signed,
    EmspService emsp,
    DeviceHandlers devices,
    HealthSources health,
    Supervisor tasks,
    TimeProvider clock,
    ILogger<OcpiService> logger) : NodeFeature<OcpiService>
{
    public override Task<OcpiService> StartAsync(CancellationToken cancellationToken)
    {
        // Other members' backends need this company's statuses, even while its OCPI is off.
        OcpiParts parts = CreateParts();
        FeedSource.Serve(parts, null);
        parts.Cpo.UnlockAtGateway = new GatewayUnlock(settings.DataDirectory).UnlockAsync;
        OcpiService service = new(parts);
        health.Add(service.CheckHealth);
        return Task.FromResult(service);
    }

    private OcpiParts CreateParts() => new(settings.DataDirectory, clock, logger)
    {
        Tasks = tasks,
        Ledger = HandlerLedger.Of(ledger),
        IsAlwaysOn = settings.Config.PublicOcpiFeed == true,
        Calls = peers.Calls,
        IsConnected = each => each == ledger.Self || peers.Reachable.Contains(each),
        Store = store,
        History = () => history.Current,
        Stations = devices.StationsAsync,
        ShowEvses = evses => devices.Statuses.Backends = evses,
        Cards = cards,
        Cpo = devices.Cpo!,
        Emsp = emsp,
        SignedValues = signed,
        Trips = devices.BackendTrips,
    };
}

/// <summary>Opens the OCPI listener if it has an address.</summary>
internal sealed class OcpiListenerFeature(OcpiService ocpi) : NodeFeature
{
    // The bridge reports a failure and keeps trying, so that the node still starts.
    public override Task StartAsync(CancellationToken cancellationToken) =>
        ocpi.Bridge?.Listener is { Listen: not null } listener
            ? listener.StartAsync(null, null, cancellationToken)
            : Task.CompletedTask;
}
