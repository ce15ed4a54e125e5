using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Control;
using Tomada.Node.Peers;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Keeps the company's cards, and exchanges card lists with the other members.</summary>
internal sealed class CardFeature(
    NodeSettings settings,
    NodeStore store,
    PeerNetwork peers,
    LedgerClient ledger,
    Supervisor tasks,
    TimeProvider clock,
    ILogger<CardService> logger) : NodeFeature<CardService>
{
    public static IServiceCollection Register(IServiceCollection services) => services
        .AddFeature<CardFeature, CardService>()
        // These read the body first, because it decides which role the caller needs.
        .AddRoutes((routes, _) =>
            routes.Add<CardService>((_, cards) => CardEndpoints.Map(routes, cards)));

    public override Task<CardService> StartAsync(CancellationToken cancellationToken)
    {
        CardService service = new(
            settings.Config.Company, settings.DataDirectory, peers.Calls,
            () => new CardNetwork(
                [.. ledger.State.Members.Keys], ledger.State.Edition.HasVouchers,
                store.Holds.IsHeld(HoldKind.Cards),
                store.Holds.Restore is { IsComplete: false } restore ? restore.At : null),
            clock, logger);
        service.AddWorkers(tasks);
        return Task.FromResult(service);
    }
}
