using Tomada.Node.Control;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Keeps the company's cards, and exchanges card lists with the other members.</summary>
internal sealed class CardFeature(
    NodeSettings settings,
    NodeStore store,
    NodeStatus status,
    PeerFeature peers,
    LedgerFeature ledger,
    NodeTasks tasks,
    TimeProvider clock,
    ILogger<CardService> logger) : NodeFeature
{
    public ICards Cards { get; private set; } = null!;

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        CardService service = Own(new CardService(
            settings.Config.Company, settings.DataDirectory, peers.Network.Calls,
            () => new CardNetwork(
                [.. ledger.Client.State.Members.Keys], ledger.Client.State.Edition.HasVouchers,
                store.Holds.IsHeld(HoldKind.Cards)),
            clock, logger));
        Cards = service.Cards;
        status.Cards = service;
        tasks.Add(service.RunAsync);
        return Task.CompletedTask;
    }
}
