using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Configuration;

namespace Tomada.Node.Hosting;

/// <summary>
/// Picks consecutive free ports for a new node. They are saved, because devices and other companies
/// expect the same ports after a restart.
/// </summary>
public sealed class FreeAddresses
{
    private const int Count = 4;

    // Below the ephemeral ports that systems use for outgoing connections.
    private const int PortMin = 10_000;
    private const int PortMax = 32_000;
    private const int TriesMax = 100;

    /// <summary>The only port of this range that browsers block.</summary>
    private const int BlockedPort = 10_080;

    private readonly int _first;

    private FreeAddresses(int first) => _first = first;

    /// <summary>The first port, because people type it.</summary>
    public IPEndPoint Http => new(IPAddress.Loopback, _first);

    public IPEndPoint Control => new(IPAddress.Loopback, _first + 1);

    public IPEndPoint Mqtt => new(IPAddress.Loopback, _first + 2);

    /// <summary>Returns the peer address, on the multicast interface if there is one.</summary>
    public IPEndPoint Peer(string? @interface) => new(
        @interface is null
            ? IPAddress.Loopback
            : LocalInterface.Find(@interface)?.Address ?? IPAddress.Any,
        _first + 3);

    /// <summary>
    /// Returns the listener for an advertised address. Behind a router, that address is not one of
    /// this machine's, and a name can have addresses of both families. [::] serves both.
    /// </summary>
    public static IPEndPoint ListenerFor(HostPort advertised)
    {
        IPAddress? literal = IPAddress.TryParse(advertised.Host, out IPAddress? ip) ? ip : null;
        bool needsIpv6 = literal is null
            ? Socket.OSSupportsIPv6
            : literal.AddressFamily == AddressFamily.InterNetworkV6;
        return new(
            HostPort.IsLoopback(advertised.Host) ? literal ?? IPAddress.Loopback
                : needsIpv6 ? IPAddress.IPv6Any
                : IPAddress.Any,
            advertised.Port);
    }

    /// <exception cref="UserException">No free range was found.</exception>
    public static FreeAddresses Draw()
    {
        for (int i = 0; i < TriesMax; i++)
        {
            int first = PortMin
                + (Count * RandomNumberGenerator.GetInt32((PortMax - PortMin) / Count));
            if (first != BlockedPort && Enumerable.Range(first, Count).All(IsFree))
            {
                return new FreeAddresses(first);
            }
        }

        throw UserException.Configuration(
            $"Cannot find {Count} consecutive free ports from {PortMin} to {PortMax}. Choose "
            + "addresses with --http, --control, --mqtt and --peer.");
    }

    private static bool IsFree(int port)
    {
        using Socket socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            socket.Bind(new IPEndPoint(IPAddress.Any, port));
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
