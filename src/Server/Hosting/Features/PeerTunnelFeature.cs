using Tomada.Node.Peers;

namespace Tomada.Node.Hosting.Features;

/// <summary>Opens the public port for peers, which need it before the network exists.</summary>
internal sealed class PeerTunnelFeature(NodeSettings settings, PeerNetwork peers) : NodeFeature
{
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        if (settings.Port is { ServesAll: true } port)
        {
            Own(port.Peers.Attach(peers.Tunnel.ServeAsync));
            await port.ListenAsync(cancellationToken);
        }
    }
}
