using System.Net;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Control;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Peers;

namespace Tomada.Node.Hosting.Features;

/// <summary>Serves the control API and the staff app, also before the network exists.</summary>
internal sealed class ControlApiFeature(
    NodeSettings settings,
    DataDirectoryFeature directory,
    PeerNetwork peers,
    HealthReport health,
    HealthSources checks,
    IServiceProvider services) : NodeFeature
{
    public static IServiceCollection Register(IServiceCollection services) => services
        .AddFeature<ControlApiFeature>()
        .AddSingleton<EditionGuard>()
        .AddSingleton(all => new StaffServices(
            all.GetRequiredService<NodeSettings>().DataDirectory,
            all.GetRequiredService<NodeConfig>(),
            all.GetRequiredService<TimeProvider>(),
            all.GetRequiredService<ILoggerFactory>().CreateLogger("Tomada.Node.Staff"),
            all.GetRequiredService<Started<PeerNetwork>>()))
        .AddRoutes(MapStaff);

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        StaffServices staff = services.GetRequiredService<StaffServices>();
        await staff.Tokens.LoadAsync();
        checks.Add(staff.Tokens.CheckHealth);
        IPEndPoint listen = settings.Config.Control.Listen;
        WebApplication server = Own(
            await ControlServer.StartAsync(settings.DataDirectory, services, cancellationToken));
        IPEndPoint bound = HttpServer.EndPointOf(server, listen);
        health.Listener = bound;
        directory.Publish(directory.Endpoints with
        {
            Peer = peers.EndPoint.ToString(),
            Control = bound.ToString(),
        });
    }

    private static void MapStaff(ControlRoutes routes, IServiceProvider node)
    {
        StaffServices staff = node.GetRequiredService<StaffServices>();
        SignInEndpoints.Map(
            routes, staff, node.GetRequiredService<NodeConfig>().Company,
            node.GetRequiredService<Started<PublicSite>>());
        routes.MapAccounts(staff);
    }
}
