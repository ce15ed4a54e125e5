using System.Net;
using Tomada.Node.Common;
using Tomada.Node.Control;
using Tomada.Node.Peers;

namespace Tomada.Node.Hosting.Features;

/// <summary>Serves the control API and the staff app, also before the network exists.</summary>
internal sealed class ControlApiFeature(
    NodeSettings settings,
    DataDirectoryFeature directory,
    PeerNetwork peers,
    IServiceProvider services) : NodeFeature
{
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        IPEndPoint listen = settings.Config.Control.Listen;
        WebApplication server = Own(
            await ControlServer.StartAsync(settings.DataDirectory, services, cancellationToken));
        directory.Publish(directory.Endpoints with
        {
            Peer = peers.EndPoint.ToString(),
            Control = HttpServer.EndPointOf(server, listen).ToString(),
        });
    }
}
