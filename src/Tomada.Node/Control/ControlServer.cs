using System.Net;
using Tomada.Api.Control;
using Tomada.Node.Common;
using Tomada.Node.Control.Chargers;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;

namespace Tomada.Node.Control;

/// <summary>
/// Serves the control API and the staff app. <see cref="StaffGuard"/> checks every request.
/// </summary>
internal static class ControlServer
{
    public static async Task<WebApplication> StartAsync(
        IPEndPoint listen, string dataDirectory, NodeStatus status, ILogger logger,
        CancellationToken stop)
    {
        WebApplication app = Build(listen, dataDirectory, status, logger, TimeProvider.System);
        await app.ListenAsync("control.listen", stop);
        return app;
    }

    /// <summary>Builds the server without starting it.</summary>
    public static WebApplication Build(
        IPEndPoint listen, string dataDirectory, NodeStatus status, ILogger logger,
        TimeProvider wall)
    {
        WebApplicationBuilder builder = HttpServer.CreateBuilder(listen);
        builder.WebHost.ConfigureKestrel(
            kestrel => kestrel.Limits.MaxRequestBodySize = RequestBody.BytesMax);
        builder.ExpectBusyConnections();
        WebApplication app = builder.Build();
        SignIns signIns = new(wall);
        StaffGuard guard = new(ControlToken.LoadOrCreate(dataDirectory), signIns, logger);
        app.Use(next => context => guard.PassAsync(context, next));
        app.UsePages(SignInEndpoints.Page);
        ControlRoutes routes = new(app, status);
        routes.MapStatus(status);
        routes.MapTransactions();
        routes.MapPublished(status);
        routes.MapPriceEstimate(status);
        routes.MapNoShows(status);
        routes.MapTrips(status);
        routes.MapCpoSessions(status);
        routes.MapDriverSessions(status);
        routes.MapMoney(status);
        routes.MapStatements(status);
        routes.MapStatementFile(status);
        routes.MapDevices(status);
        routes.MapCards(status);
        routes.MapRestore(status);
        routes.MapChargers(status, dataDirectory);
        routes.MapRules(status);
        routes.MapSignedValues(status);
        routes.MapMembership(status);
        routes.MapSignIns(status, signIns, logger);
        return app;
    }
}
