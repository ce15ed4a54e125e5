using System.Net;
using Tomada.Node.Common;
using Tomada.Node.Control;

namespace Tomada.Node.Hosting.Features;

/// <summary>Serves the control API and the staff app, also before the network exists.</summary>
internal sealed class ControlApiFeature(
    NodeSettings settings,
    NodeStatus status,
    DataDirectoryFeature directory,
    PeerFeature peers,
    ILoggerFactory logs) : NodeFeature
{
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        IPEndPoint listen = settings.Config.Control.Listen;
        WebApplication server = Own(await ControlServer.StartAsync(
            listen, settings.DataDirectory, status, logs.CreateLogger("Tomada.Node.Staff"),
            settings.Config, cancellationToken));
        directory.Publish(directory.Endpoints with
        {
            Peer = peers.Network.EndPoint.ToString(),
            Control = HttpServer.EndPointOf(server, listen).ToString(),
        });
    }
}
