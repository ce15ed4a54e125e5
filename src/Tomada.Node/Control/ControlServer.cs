using Tomada.Api.Control;
using Tomada.Node.Bank;
using Tomada.Node.Chain;
using Tomada.Node.Chargers;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Ocpi;
using Tomada.Node.Control.Setup;
using Tomada.Node.Control.Staff;
using Tomada.Node.DriverApp;
using Tomada.Node.Evses;
using Tomada.Node.Imports;
using Tomada.Node.Ocpi;
using Tomada.Node.Pages;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Statements;
using Tomada.Node.Storage;

namespace Tomada.Node.Control;

/// <summary>
/// Serves the control API and the staff app. <see cref="StaffGuard"/> checks every request.
/// </summary>
internal static class ControlServer
{
    /// <summary>Adds the services that several groups of routes share.</summary>
    public static IServiceCollection AddControlServices(
        this IServiceCollection services, string dataDirectory) => services
        .AddSingleton<NodePhase>()
        .AddSingleton<HealthReport>()
        .AddSingleton<StatusReport>()
        .AddSingleton<HistoryReader>()
        .AddSingleton<Overview>()
        .AddSingleton<CpoSessionEndpoints>()
        .AddSingleton<StatementPages>()
        .AddSingleton(all => new MoneyProofs(
            all.GetRequiredService<ReplicationLoop>().Log,
            all.GetRequiredService<NodeStore>().Chain))
        .AddSingleton(all => new StaffServices(
            dataDirectory,
            all.GetRequiredService<NodeConfig>(),
            all.GetRequiredService<TimeProvider>(),
            all.GetRequiredService<ILoggerFactory>().CreateLogger("Tomada.Node.Staff")));

    public static async Task<WebApplication> StartAsync(
        string dataDirectory, IServiceProvider node, CancellationToken stop)
    {
        WebApplication app = Build(dataDirectory, node);
        try
        {
            await app.ListenAsync("control.listen", stop);
            return app;
        }
        catch
        {
            await app.DisposeAsync();
            throw;
        }
    }

    /// <summary>Builds the server without starting it.</summary>
    public static WebApplication Build(string dataDirectory, IServiceProvider node)
    {
        NodeConfig config = node.GetRequiredService<NodeConfig>();
        StaffServices staff = node.GetRequiredService<StaffServices>();
        Started<PublicSite> site = node.GetRequiredService<Started<PublicSite>>();
        WebApplication app = HttpServer.Build(
            new("control API", config.Control.Listen, RequestBody.BytesMax, staff.Logger)
            {
                Proxies = new TrustedProxies(config.TrustedProxies ?? []),
                HasPrivateData = true,
                WriteErrorAsync =
                    (context, code) => ControlProblem.OfStatus(code).WriteAsync(context),
                Configure = builder => builder.ExpectBusyConnections(),
            });
        StaffGuard guard = new(ControlToken.LoadOrCreate(dataDirectory), staff);
        app.UseHealthProbes(
            node.GetRequiredService<NodePhase>(), node.GetRequiredService<HealthReport>());
        app.Use(next => context => guard.PassAsync(context, next));
        app.Use(StaffSite.RedirectRootAsync);
        app.UseTileServer(config.Map?.TileOrigin());
        // The staff app shows the public map, and may read only from its own origin.
        app.Use((context, next) =>
            context.Request.Path.StartsWithSegments("/v1/map") && site.Current?.Map is { } map
                ? map(context)
                : next(context));
        app.UsePages(StaffSite.Page);
        ControlRoutes routes = new(app, node);
        routes.Add<StatusEndpoints>(StatusEndpoints.Map);
        MapCharging(routes);
        MapMoney(routes, new(dataDirectory, config.Company, staff.Wall));
        MapCompany(
            routes, config,
            ActivatorUtilities.CreateInstance<ChargerAdmission>(node, dataDirectory),
            new ImportRun(dataDirectory, app.Lifetime.ApplicationStopping));
        routes.Add<LedgerClient>(RulesEndpoint.Map);
        routes.Add<ReaderTokenEndpoints>(ReaderTokenEndpoints.Map);
        routes.Add<SignedValueEndpoints>(SignedValueEndpoints.Map);
        routes.Add<MembershipEndpoints>(MembershipEndpoints.Map);
        SignInEndpoints.Map(routes, staff, config.Company, site);
        routes.MapAccounts(staff);
        routes.Add<RecoveryEndpoints>(RecoveryEndpoints.Map);
        return app;
    }

    private static void MapCharging(ControlRoutes routes)
    {
        routes.MapTransactions();
        routes.Add<LedgerClient>(PublishedEndpoints.Map);
        routes.Add<EvseEndpoints>(EvseEndpoints.Map);
        routes.Add<LedgerClient>(OfferEndpoints.Map);
        routes.Add<LedgerClient>(PriceEndpoint.Map);
        routes.Add<NoShowEndpoint>(NoShowEndpoint.Map);
        routes.Add<TripEndpoints>(TripEndpoints.Map);
        routes.Add<CpoSessionEndpoints>(CpoSessionEndpoints.Map);
        routes.Add<DriverSessionEndpoints>(DriverSessionEndpoints.Map);
        routes.Add<SessionHistoryEndpoints>(SessionHistoryEndpoints.Map);
    }

    private static void MapMoney(ControlRoutes routes, CompanyDetailsEndpoints details)
    {
        routes.Add<MoneyEndpoints>(MoneyEndpoints.Map);
        details.Map(routes);
        routes.Add<BankService>(BankEndpoints.Map);
        routes.Add<DisputeStatementEndpoints>(DisputeStatementEndpoints.Map);
        routes.Add<StatementEndpoints>(StatementEndpoints.Map);
        routes.Add<StatementFileEndpoint>(StatementFileEndpoint.Map);
        routes.Add<StatementFileEndpoint>(ReconciliationEndpoint.Map);
        routes.Add<InvoiceEndpoints>(InvoiceEndpoints.Map);
    }

    private static void MapCompany(
        ControlRoutes routes, NodeConfig config, ChargerAdmission chargers, ImportRun import)
    {
        routes.Add<DeviceEndpoints>(DeviceEndpoints.Map);
        // These read the body first, because it decides which role the caller needs.
        routes.Add<CardService>((_, cards) => CardEndpoints.Map(routes, cards));
        routes.Add<DriverAppService>(DriverAppEndpoints.Map);
        routes.Add<RestoreEndpoints>(RestoreEndpoints.Map);
        ChargerEndpoints.Map(routes, chargers);
        routes.Add<SetupEndpoints>(SetupEndpoints.Map);
        GatewayEndpoints.Map(routes, chargers, config);
        routes.Add<DriverEndpoints>(DriverEndpoints.Map);
        routes.Add<LedgerClient>((group, ledger) => ImportEndpoints.Map(group, ledger, import));
        routes.Add<OcpiEndpoints>(OcpiEndpoints.Map);
        routes.Add<OcpiService>(OcpiViews.Map);
        routes.Add<OcpiService>(OcpiCheck.Map);
    }
}
