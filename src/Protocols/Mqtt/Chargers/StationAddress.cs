using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Tomada.Common;
using Tomada.Node.Configuration;
using Tomada.Ocpp;

namespace Tomada.Node.Chargers;

/// <summary>Decides at which URL an OCPP charging station connects.</summary>
/// <param name="Node">The node's settings.</param>
/// <param name="Embedded">The address of the node's own gateway; null if it runs none.</param>
internal sealed record StationAddress(NodeConfig Node, IPEndPoint? Embedded)
{
    /// <summary>The path below the public URL.</summary>
    public const string Path = "/ocpp";

    private readonly Lazy<string> _host = new(OwnAddress);

    /// <summary>
    /// The <see cref="ChargerConfig.PublicUrl"/> of a station that gets a new password. Without
    /// onePort only such stations are public, so that an upgrade exposes none. A gateway that
    /// stations can reach by itself, as in a VPN, keeps its own URL.
    /// </summary>
    public bool? NewMark => Node is { OnePortUrl: null, Page: { } page } && Embedded is not null
        && IPAddress.IsLoopback(Embedded.Address)
        && page.ToString().StartsWith(Uri.UriSchemeHttps, StringComparison.Ordinal)
            ? true
            : null;

    /// <summary>Whether the public URL is the only way to the gateway.</summary>
    public bool IsOnlyPublic => Node.OnePortUrl is not null && Embedded is { Port: 0 };

    public static StationAddress Read(string dataDirectory, NodeConfig node) =>
        new(node, GatewaySwitch.Find(dataDirectory, node));

    /// <summary>Returns whether the public URL serves a station. That always needs a password.
    /// </summary>
    public static bool IsPublic(NodeConfig node, ChargerConfig station) =>
        station.PasswordHash is not null && node.Page is not null
        && (node.OnePort == true || station.PublicUrl == true);

    /// <exception cref="UserException">A station without a password could not connect.</exception>
    public void RequirePrivatePort(string id)
    {
        if (IsOnlyPublic)
        {
            throw UserException.Usage(
                $"'{id}' needs a password, because anyone can reach {Node.Page}. Omit "
                + "--no-password, or set ocpp.listen to an address on a private network.");
        }
    }

    public string UrlOf(GatewayConfig gateway, ChargerConfig station)
    {
        string path = $"{Path}/{Uri.EscapeDataString(station.Id)}";
        if (Embedded is not null && IsPublic(Node, station))
        {
            return PageAddress.WebSocketOf(Node.Page!, path);
        }

        IPEndPoint listen = Embedded ?? IPEndPoint.Parse(gateway.Listen);
        string authority =
            listen.Address.Equals(IPAddress.Any) ? $"{_host.Value}:{listen.Port}" : $"{listen}";
        return $"{(gateway.Tls is null ? "ws" : "wss")}://{authority}{path}";
    }

    /// <summary>Returns this machine's address on the local network.</summary>
    private static string OwnAddress() => NetworkInterface.GetAllNetworkInterfaces()
        .Where(each => each.OperationalStatus == OperationalStatus.Up
            && each.NetworkInterfaceType != NetworkInterfaceType.Loopback)
        .SelectMany(each => each.GetIPProperties().UnicastAddresses)
        .FirstOrDefault(each => each.Address.AddressFamily == AddressFamily.InterNetwork)
        ?.Address.ToString() ?? Dns.GetHostName();
}
