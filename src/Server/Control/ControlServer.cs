using Tomada.Api.Control;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Maps;
using Tomada.Node.Control.Staff;
using Tomada.Node.Pages;

namespace Tomada.Node.Control;

/// <summary>
/// Serves the control API and the staff app. <see cref="StaffGuard"/> checks every request.
/// </summary>
internal static class ControlServer
{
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
                ConnectionsMax = StaffLimits.ConnectionsMax,
                HasPrivateData = true,
                WriteErrorAsync =
                    (context, code) => ControlProblem.OfStatus(code).WriteAsync(context),
                Configure = builder => builder.ExpectBusyConnections(),
            });
        StaffGuard guard = new(ControlToken.LoadOrCreate(dataDirectory), staff);
        NodePhase phase = node.GetRequiredService<NodePhase>();
        app.Use((context, next) =>
            phase.IsHandingOver && context.Request.Path.Value is not ("/livez" or "/activez")
                ? RejectAsync(context)
                : next(context));
        app.Use(node.GetRequiredService<HealthReport>().Probes.PassAsync);
        app.Use(next => context => guard.PassAsync(context, next));
        app.Use(node.GetRequiredService<EditionGuard>().PassAsync);
        app.Use(StaffSite.RedirectRootAsync);
        MapBackground background = node.GetRequiredService<MapBackground>();
        app.UseTileServer(() => background.Current.TileOrigin());
        // The staff app shows the public map, and may read only from its own origin.
        app.Use((context, next) =>
            context.Request.Path.StartsWithSegments("/v1/map") && site.Current?.Map is { } map
                ? map(context)
                : next(context));
        app.UsePages(StaffSite.Page);
        // 10,000 locations are several megabytes of JSON, and a tenth of that when compressed.
        app.UseWhen(
            context => context.Request.Path == $"{ControlRoutes.Prefix}/evses",
            list => list.UseResponseCompression());
        ControlRoutes routes = new(app, node);
        foreach (RouteGroup map in node.GetServices<RouteGroup>())
        {
            map(routes, node);
        }

        return app;
    }

    private static Task RejectAsync(HttpContext context)
    {
        context.Response.Headers.RetryAfter = "1";
        return ControlProblem.NotReady(
            "This node is handing over to its standby, and has not executed the request. Send it "
            + "to the other node.",
            "Este nó está passando a operação para o nó reserva e não executou a solicitação. "
            + "Tente novamente em instantes.").WriteAsync(context);
    }
}
