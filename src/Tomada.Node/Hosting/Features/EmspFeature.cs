using Tomada.Charging;
using Tomada.Node.Chain;
using Tomada.Node.Control;
using Tomada.Node.Devices;
using Tomada.Node.Handlers.Drivers;
using Tomada.Node.Keys;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Authorizes the company's cards and drivers at every CPO, and follows their sessions.
/// </summary>
internal sealed class EmspFeature(
    NodeSettings settings,
    NodeKeys keys,
    NodeStore store,
    NodeStatus status,
    PeerFeature peers,
    LedgerFeature ledger,
    CardFeature cards,
    NodeTasks tasks,
    ILogger<EmspService> logger) : NodeFeature
{
    public EmspService Service { get; private set; } = null!;

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        DeviceStore devices = new(store);
        Service = Own(new EmspService(
            new EmspParts(
                HandlerLedger.Of(ledger.Client), peers.Network.Calls, cards.Cards,
                keys.SignIdentity, leg => DriverLegs.Find(devices, settings.Config.Company, leg),
                settings.Config.Sessions ?? new SessionsConfig(), logger)
            {
                AreCardsHeld = () => store.Holds.IsHeld(HoldKind.Cards),
            },
            settings.DataDirectory));
        status.Emsp = Service;
        tasks.Add(Service.RunAsync);
        return Task.CompletedTask;
    }
}
