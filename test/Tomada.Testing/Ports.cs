using System.Net;
using System.Net.Sockets;

namespace Tomada.Testing;

/// <summary>
/// Reserves ports until the test process ends. Use it for an address that is bound later, or again
/// after a restart. A port that the system chose can go to any other socket once it is closed.
/// </summary>
public static class Ports
{
    // Below the ephemeral ports, and below those from which `tomada init` chooses.
    private const int PortMin = 2_100;
    private const int PortMax = 10_000;
    private const int BlockSize = 20;
    private const int Blocks = (PortMax - PortMin) / BlockSize;

    private static readonly Lock s_lock = new();
    private static readonly Queue<int> s_unused = [];

    // A process owns a block while it holds the block's first port for UDP. Unlike a lock file,
    // that works between users and leaves nothing behind.
    private static readonly List<Socket> s_claims = [];

    /// <summary>Returns a port that no other test gets, in this process or another.</summary>
    public static int Reserve()
    {
        lock (s_lock)
        {
            while (true)
            {
                if (!s_unused.TryDequeue(out int port))
                {
                    ClaimBlock();
                    continue;
                }

                using Socket? probe = TryBind(SocketType.Stream, ProtocolType.Tcp, port);
                if (probe is not null && !IsBlockedByBrowsers(port))
                {
                    return port;
                }
            }
        }
    }

    /// <summary>Returns a loopback address with a reserved port.</summary>
    public static IPEndPoint ReserveAddress() => new(IPAddress.Loopback, Reserve());

    private static void ClaimBlock()
    {
        int start = Random.Shared.Next(Blocks);
        for (int i = 0; i < Blocks; i++)
        {
            int first = PortMin + (BlockSize * ((start + i) % Blocks));
            if (TryBind(SocketType.Dgram, ProtocolType.Udp, first) is { } claim)
            {
                s_claims.Add(claim);
                for (int port = first + 1; port < first + BlockSize; port++)
                {
                    s_unused.Enqueue(port);
                }

                return;
            }
        }

        throw new InvalidOperationException($"All ports from {PortMin} to {PortMax} are reserved.");
    }

    /// <summary>The "bad ports" of the Fetch standard, which Node.js also rejects.</summary>
    private static bool IsBlockedByBrowsers(int port) =>
        port is 3659 or 4045 or 4190 or 5060 or 5061 or 6000 or 6566 or (>= 6665 and <= 6697);

    private static Socket? TryBind(SocketType type, ProtocolType protocol, int port)
    {
        Socket socket = new(AddressFamily.InterNetwork, type, protocol);
        try
        {
            socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
            return socket;
        }
        catch (SocketException)
        {
            socket.Dispose();
            return null;
        }
    }
}
