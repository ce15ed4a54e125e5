using System.Net;
using Tomada.Api.Control;
using Tomada.Node.Common;
using Tomada.Node.Control.Staff;

namespace Tomada.Node.Control;

/// <summary>The control API's own listener, with the page of the company's staff.</summary>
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
            kestrel => kestrel.Limits.MaxRequestBodySize = ControlApi.BodyBytesMax);
        builder.ExpectBusyConnections();
        WebApplication app = builder.Build();
        SignIns signIns = new(wall);
        StaffGuard guard = new(ControlToken.LoadOrCreate(dataDirectory), signIns, logger);
        app.Use(next => context => guard.PassAsync(context, next));
        app.UsePages(StaffControl.Page);
        RouteGroupBuilder control = app.MapGroup("/control/v1");
        control.MapControl(status, dataDirectory);
        control.MapStaff(status, signIns, logger);
        return app;
    }
}
