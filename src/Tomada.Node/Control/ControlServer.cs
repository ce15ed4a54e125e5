using System.Net;
using Tomada.Api.Control;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Control.Bank;
using Tomada.Node.Control.Chargers;
using Tomada.Node.Control.Evses;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Sessions;
using Tomada.Node.Control.Setup;
using Tomada.Node.Control.Staff;

namespace Tomada.Node.Control;

/// <summary>
/// Serves the control API and the staff app. <see cref="StaffGuard"/> checks every request.
/// </summary>
internal static class ControlServer
{
    public static async Task<WebApplication> StartAsync(
        IPEndPoint listen, string dataDirectory, NodeStatus status, ILogger logger,
        NodeConfig? config, CancellationToken stop)
    {
        WebApplication app =
            Build(listen, dataDirectory, status, logger, TimeProvider.System, config);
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
    public static WebApplication Build(
        IPEndPoint listen, string dataDirectory, NodeStatus status, ILogger logger,
        TimeProvider wall, NodeConfig? config = null)
    {
        WebApplication app = CreateListener(listen, dataDirectory, logger, wall, config);
        StaffServices staff = app.Services.GetRequiredService<StaffServices>();
        status.SuspendedStaffAsync = () => StaffRestore.UnconfirmedAsync(staff.Database);
        StaffGuard guard = new(ControlToken.LoadOrCreate(dataDirectory), staff);
        app.UseHealthProbes(status);
        app.Use(next => context => guard.PassAsync(context, next));
        app.Use(StaffSite.RedirectRootAsync);
        app.UseTileServer(config?.Map?.TileOrigin());
        // The staff app shows the public map, and may read only from its own origin.
        app.Use((context, next) =>
            context.Request.Path.StartsWithSegments("/v1/map") && status.Map is { } map
                ? map(context)
                : next(context));
        app.UsePages(StaffSite.Page);
        ControlRoutes routes = new(app, status);
        routes.MapStatus(status);
        routes.MapTransactions();
        routes.MapPublished(status);
        routes.MapEvses(status, dataDirectory);
        routes.MapOffers(status);
        routes.MapPriceEstimate(status);
        routes.MapNoShows(status);
        routes.MapTrips(status);
        routes.MapCpoSessions(status);
        routes.MapDriverSessions(status);
        routes.MapSessionHistory(status);
        routes.MapMoney(status);
        new CompanyDetailsEndpoints(dataDirectory, status, wall).Map(routes);
        routes.MapBank(status, dataDirectory);
        routes.MapDisputeStatements(status);
        routes.MapStatements(status);
        routes.MapStatementFile(status, dataDirectory);
        routes.MapReconciliation(status);
        routes.MapInvoices(status, dataDirectory);
        routes.MapDevices(status);
        routes.MapCards(status);
        routes.MapDriverApp(status);
        routes.MapRestore(status);
        routes.MapChargers(status, dataDirectory);
        routes.MapSetup(status, dataDirectory, config, app.Lifetime.ApplicationStopping);
        new Ocpi.OcpiEndpoints(status).Map(routes);
        routes.MapRules(status);
        routes.MapSignedValues(status);
        routes.MapMembership(status);
        routes.MapSignIns(status, staff);
        routes.MapAccounts(staff);
        routes.MapRecovery(status);
        return app;
    }

    private static WebApplication CreateListener(
        IPEndPoint listen, string dataDirectory, ILogger logger, TimeProvider wall,
        NodeConfig? config) =>
        HttpServer.Build(new("control API", listen, RequestBody.BytesMax, logger)
        {
            Proxies = new TrustedProxies(config?.TrustedProxies ?? []),
            HasPrivateData = true,
            WriteErrorAsync = (context, code) => ControlProblem.OfStatus(code).WriteAsync(context),
            Configure = builder =>
            {
                builder.ExpectBusyConnections();
                // The container disposes what its factories create.
                builder.Services.AddSingleton(
                    _ => new StaffServices(dataDirectory, config, wall, logger));
            },
        });
}
