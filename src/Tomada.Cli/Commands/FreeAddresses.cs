using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using Tomada.Common;
using Tomada.Node.Common;

namespace Tomada.Cli.Commands;

/// <summary>
/// Where a new node listens: neighbouring ports that were free, and that stay its own, for
/// stations, cars and other companies look for it there after each start.
/// </summary>
internal sealed class FreeAddresses
{
    private const int Count = 4;

    // Below those that systems lend to outgoing connections.
    private const int PortMin = 10_000;
    private const int PortMax = 32_000;
    private const int TriesMax = 100;

    private readonly int _first;

    private FreeAddresses(int first) => _first = first;

    /// <summary>For people, so it comes first.</summary>
    public IPEndPoint Http => new(IPAddress.Loopback, _first);

    public IPEndPoint Control => new(IPAddress.Loopback, _first + 1);

    public IPEndPoint Mqtt => new(IPAddress.Loopback, _first + 2);

    /// <summary>Where the others hear the announcements; without any, where they shall connect.
    /// </summary>
    /// <param name="interface">Of the announcements; null for none.</param>
    /// <param name="isAdvertised">Whether others are told another address.</param>
    public IPEndPoint Peer(string? @interface, bool isAdvertised) => new(
        @interface is not null ? LocalInterface.Find(@interface)?.Address ?? IPAddress.Any
            : isAdvertised ? IPAddress.Any
            : IPAddress.Loopback,
        _first + 3);

    /// <exception cref="UserException">This machine has none left.</exception>
    public static FreeAddresses Draw()
    {
        for (int i = 0; i < TriesMax; i++)
        {
            int first = PortMin
                + (Count * RandomNumberGenerator.GetInt32((PortMax - PortMin) / Count));
            if (Enumerable.Range(first, Count).All(IsFree))
            {
                return new FreeAddresses(first);
            }
        }

        throw UserException.Configuration(
            $"no {Count} neighbouring ports from {PortMin} to {PortMax} are free here; name others "
            + "with --http, --control, --mqtt and --peer");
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
