using System.Net;
using Tomada.Node.Common;
using Tomada.Node.Configuration;

namespace Tomada.Node.Peers.Transport;

/// <summary>Where the peer endpoint listens.</summary>
internal static partial class PeerAddress
{
    /// <summary>
    /// Returns the configured address. If this machine no longer has it, returns the multicast
    /// interface's current address with the same port.
    /// </summary>
    public static IPEndPoint Of(NodeConfig config, ILogger log)
    {
        IPEndPoint listen = config.Peer.Listen;
        if (LocalInterface.Has(listen.Address) || config.Multicast is not { } multicast
            || LocalInterface.Find(multicast.Interface) is not { } found)
        {
            return listen;
        }

        IPEndPoint moved = new(found.Address, listen.Port);
        LogMoved(log, listen.Address, multicast.Interface, moved);
        return moved;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "peer.listen: this machine no longer has the address {Address}. Listening on "
            + "{Moved}, the current address of {Interface}, instead.")]
    private static partial void LogMoved(
        ILogger logger, IPAddress address, string @interface, IPEndPoint moved);
}
