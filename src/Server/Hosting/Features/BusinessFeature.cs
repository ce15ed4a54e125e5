using Tomada.Charging;
using Tomada.Node.Chain;
using Tomada.Node.Chargers;
using Tomada.Node.Control;
using Tomada.Node.Keys;
using Tomada.Node.Peers;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Runs the business services on the node's ledger and peer links.</summary>
internal sealed class BusinessFeature(
    NodeSettings settings,
    NodeKeys keys,
    NodeStore store,
    PeerNetwork peers,
    LedgerClient ledger,
    EmbeddedGateway gateway,
    DailyWork daily,
    ILoggerFactory logs) : NodeFeature<BusinessServices>
{
    public static IServiceCollection Register(IServiceCollection services) => services
        .AddFeature<BusinessFeature, BusinessServices>()
        .AddBusiness(all => all.Cards)
        // These read the body first, because it decides which role the caller needs.
        .AddRoutes((routes, _) =>
            routes.Add<CardService>((_, cards) => CardEndpoints.Map(routes, cards)))
        .AddBusiness(all => all.SignedValues)
        .AddSingleton(SignedValueStore.Extension)
        .AddRoutes<SignedValueEndpoints>(SignedValueEndpoints.Map);

    /// <summary>Registers the routes for sessions, which open after those for finance.</summary>
    public static IServiceCollection RegisterSessions(IServiceCollection services) => services
        .AddBusiness(all => all.Emsp)
        .AddRoutes<DriverSessionEndpoints>(DriverSessionEndpoints.Map)
        .AddRoutes<SessionRequestEndpoints>(SessionRequestEndpoints.Map)
        .AddBusiness(all => all.Cpo)
        .AddSingleton(CpoStore.Extension)
        .AddSingleton<CpoSessionEndpoints>()
        .AddRoutes<CpoSessionEndpoints>(CpoSessionEndpoints.Map)
        .AddRoutes<SessionHistoryEndpoints>(SessionHistoryEndpoints.Map);

    public override async Task<BusinessServices> StartAsync(CancellationToken cancellationToken)
    {
        BusinessServices services = await BusinessServices.StartAsync(new BusinessOptions
        {
            Ledger = HandlerLedger.Of(ledger) with { FindOutcome = store.Chain.FindOutcome },
            Unreachable = () => peers.Silent,
            GuardSubmissions = check => ledger.FindConflict = check,
            Sign = keys.SignIdentity,
            Calls = peers.Calls,
            Tasks = daily.Tasks,
            Store = store,
            Sessions = settings.Config.Sessions ?? new SessionsConfig(),
            Health = daily.Health,
            Logs = logs,
        });
        daily.Health.Add(gateway.CheckHealth);
        return services;
    }
}
