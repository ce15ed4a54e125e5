using System.Net;
using System.Net.Sockets;
using Tomada.Ledger;

namespace Tomada.Node.Configuration;

/// <summary>Where people see the network: the address of a node's page.</summary>
public static class PageAddress
{
    /// <summary>The address to which the shipped proxy configurations forward.</summary>
    public static IPEndPoint BehindProxy => new(IPAddress.Loopback, 8080);

    /// <summary>Returns the ws:// or wss:// URL of a path below a public URL.</summary>
    public static string WebSocketOf(PageOrigin url, string path) =>
        $"ws{url.ToString()[Uri.UriSchemeHttp.Length..]}{path}";

    /// <summary>What a browser of this machine opens.</summary>
    /// <param name="listen">Where the public API listens; 0.0.0.0 is this machine too.</param>
    public static Uri Of(IPEndPoint listen)
    {
        IPAddress at = listen.Address.Equals(IPAddress.Any) ? IPAddress.Loopback
            : listen.Address.Equals(IPAddress.IPv6Any) ? IPAddress.IPv6Loopback
            : listen.Address;
        return new Uri($"http://{new IPEndPoint(at, listen.Port)}/");
    }

    /// <summary>
    /// What the company tells the network; null when only this machine can open the page and other
    /// companies' nodes may be elsewhere.
    /// </summary>
    /// <param name="config">The page that it names counts before any other.</param>
    /// <param name="http">Where the public API listens.</param>
    /// <param name="peer">Where other companies' nodes connect.</param>
    public static PageOrigin? Published(NodeConfig config, IPEndPoint http, IPEndPoint peer)
    {
        bool isOneMachine = config.Advertise is null && IPAddress.IsLoopback(peer.Address);
        bool isReachable = http.AddressFamily == AddressFamily.InterNetwork
            && !http.Address.Equals(IPAddress.Any)
            && (isOneMachine || !IPAddress.IsLoopback(http.Address));
        return config.Page ?? (isReachable
            ? PageOrigin.Parse(Of(http).GetLeftPart(UriPartial.Authority)) : null);
    }
}
