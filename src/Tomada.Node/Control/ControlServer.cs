using System.Net;
using Tomada.Node.Common;
using Tomada.Node.Control.Staff;

namespace Tomada.Node.Control;

/// <summary>The control API's own listener, with the page of the company's staff.</summary>
internal static class ControlServer
{
    public static async Task<WebApplication> StartAsync(
        IPEndPoint listen, string token, NodeStatus status,
        Action<IEndpointRouteBuilder>? more, ILogger logger, CancellationToken stop,
        TimeProvider? wall = null)
    {
        WebApplicationBuilder builder = HttpServer.CreateBuilder(listen);
        builder.WebHost.ConfigureKestrel(
            kestrel => kestrel.Limits.MaxRequestBodySize = ControlApi.BodyBytesMax);
        builder.ExpectBusyConnections();
        WebApplication app = builder.Build();
        SignIns signIns = new(wall ?? TimeProvider.System);
        StaffGuard guard = new(token, signIns, logger);
        app.Use(next => context => guard.PassAsync(context, next));
        app.UsePages(StaffControl.Page);
        app.MapControl(status, control =>
        {
            control.MapStaff(status, signIns, logger);
            more?.Invoke(control);
        });
        await app.ListenAsync("control.listen", stop);
        return app;
    }
}
