using Tomada.Node.Agreements;
using Tomada.Node.Chain;
using Tomada.Node.Chargers;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Control;
using Tomada.Node.Handlers;
using Tomada.Node.Peers;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Authorizes, follows and bills the sessions at the company's stations and backends.
/// </summary>
/// <remarks>It logs in the category of the device handlers, on which operators filter.</remarks>
internal sealed class CpoFeature(
    NodeSettings settings,
    NodeStore store,
    PeerNetwork peers,
    LedgerClient ledger,
    CardService cards,
    SignedValueService signed,
    EmspService emsp,
    CreditIssuer credits,
    HealthSources health,
    Supervisor tasks,
    ILogger<DeviceHandlers> logger) : NodeFeature<CpoService>
{
    public static IServiceCollection Register(IServiceCollection services) => services
        .AddFeature<CpoFeature, CpoService>()
        .AddSingleton(CpoStore.Extension)
        .AddSingleton<CpoSessionEndpoints>()
        .AddRoutes<CpoSessionEndpoints>(CpoSessionEndpoints.Map)
        .AddRoutes<SessionHistoryEndpoints>(SessionHistoryEndpoints.Map);

    public override async Task<CpoService> StartAsync(CancellationToken cancellationToken)
    {
        DateTimeOffset? restoredAt =
            store.Holds.Restore is { IsComplete: false } restore ? restore.At : null;
        CpoService service = new(
            store, HandlerLedger.Of(ledger), peers.Calls, cards.Cards, tasks.Clock, logger,
            (evse, wh, values) => signed.Check(evse, wh, values).Failure, signed.Keep,
            findEarlier: emsp.Tariffs.FindEarlier, findRemoved: emsp.Tariffs.FindRemoved,
            listSince: emsp.Tariffs.ListSince,
            mayBeInvoiced: restoredAt is { } at ? x => emsp.Outside.MayBeInvoiced(x, at) : null)
        {
            UnlockAtGateway = new GatewayUnlock(settings.DataDirectory).UnlockAsync,
        };
        emsp.Plans.FindOwn = service.Store.FindByGrant;
        service.Fees.FindBalance = leg => credits.FindBalance(service.History, leg);
        if (restoredAt is not null)
        {
            await emsp.Outside.BackdateAsync(service.ListUnbooked(), store.Holds.Restore!.DataAt);
            await service.HoldUnbookedAsync();
        }

        service.AddWorkers(tasks, restoredAt);
        service.CreditLostFees(tasks, store.LostTimes);
        health.Add(settings.CheckGateway);
        health.Add(service.InReview.CheckHealth);
        health.Add(service.Fees.CheckHealth);
        return service;
    }
}
