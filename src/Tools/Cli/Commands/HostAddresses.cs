using System.Net;
using Tomada.Node.Configuration;
using Tomada.Node.Hosting;

namespace Tomada.Cli.Commands;

/// <summary>The addresses of a node that other machines reach by one name.</summary>
internal sealed record HostAddresses(string Name)
{
    public const int PeerPort = 8443;
    public const int MqttPort = 8883;
    public const int HttpPort = 8080;

    public HostPort Peer => new(Name, PeerPort);

    public IPEndPoint Http => FreeAddresses.ListenerFor(new(Name, HttpPort));

    /// <exception cref="FormatException">It is neither a DNS name nor an IP address.</exception>
    public static HostAddresses Parse(string text) =>
        Uri.CheckHostName(text) == UriHostNameType.Unknown || text is "0.0.0.0" or "::"
            ? throw new FormatException(
                "expected a DNS name or an IP address without a port, such as node.aratu.example")
            : new(text.Trim('[', ']'));

    public static bool IsOpen(IPEndPoint listener) => !IPAddress.IsLoopback(listener.Address);

    /// <summary>Lets devices on other machines connect, but only with TLS.</summary>
    public MqttConfig Secure(MqttConfig mqtt) => mqtt with
    {
        Tls = FreeAddresses.ListenerFor(new(Name, MqttPort)),
        Names = [Name],
    };
}
