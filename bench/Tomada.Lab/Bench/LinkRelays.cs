using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Tomada.Node.Configuration;

namespace Tomada.Lab.Bench;

/// <summary>
/// Carries the connections between nodes on loopback, with a delay and a limited uplink. Each pair
/// has its own port, because the relay cannot see through TLS who has connected. It uses blocking
/// threads, because the runtime's timers are only accurate to a millisecond or more.
/// </summary>
internal sealed class LinkRelays : IDisposable
{
    /// <summary>A node's peers take turns on its uplink in pieces of this size.</summary>
    private const int PieceBytes = 16 * 1024;

    /// <summary>Pieces in flight in one direction. At the limit, the sender is held back.</summary>
    private const int PiecesMax = 4_096;

    /// <summary>A reader runs this far ahead, so that the uplink never idles.</summary>
    private static readonly long s_readAhead = Stopwatch.Frequency / 500;

    private readonly LinkShape _shape;
    private readonly Func<int, IPEndPoint?> _listenerOf;
    private readonly List<Pair> _pairs = [];
    private readonly long[] _uplinkFreeAt;
    private readonly Lock _gate = new();

    // Bound but not listening, so that it rejects every connection and nobody else can take it.
    private readonly Socket _closed = Bind();

    /// <param name="nodes">The number of nodes.</param>
    /// <param name="shape">The delay and the uplink.</param>
    /// <param name="listenerOf">Returns a node's real peer address, or null if it is down.</param>
    public LinkRelays(int nodes, LinkShape shape, Func<int, IPEndPoint?> listenerOf)
    {
        (_shape, _listenerOf, _uplinkFreeAt) = (shape, listenerOf, new long[nodes]);
        for (int to = 1; to < nodes; to++)
        {
            for (int from = 0; from < to; from++)
            {
                Pair pair = new(from, to, Bind());
                pair.Listener.Listen();
                _pairs.Add(pair);
                Start(() => Accept(pair));
            }
        }
    }

    /// <summary>
    /// Whether every pair has a connection here. Two nodes keep only one, so none is direct then.
    /// </summary>
    public bool CarriesAll => _pairs.TrueForAll(pair => Volatile.Read(ref pair.Open) > 0);

    /// <summary>
    /// Gives a node the relays as its seeds. Nodes pass on each other's addresses, so it advertises
    /// a closed port: no peer learns an address that would bypass the relays.
    /// </summary>
    public NodeConfig Route(int node, NodeConfig config)
    {
        HostPort[] seeds =
            [.. _pairs.Where(pair => pair.From == node).Select(pair => AddressOf(pair.Listener))];
        return config with
        {
            Multicast = null,
            Seeds = seeds.Length > 0 ? [.. seeds] : null,
            Advertise = AddressOf(_closed),
        };
    }

    /// <summary>Stops accepting. Open connections end with their nodes.</summary>
    public void Dispose()
    {
        _closed.Dispose();
        _pairs.ForEach(pair => pair.Listener.Dispose());
    }

    private void Accept(Pair pair)
    {
        while (true)
        {
            Socket dialer = pair.Listener.Accept();
            Start(() => Carry(pair, dialer));
        }
    }

    private void Carry(Pair pair, Socket accepted)
    {
        using Socket dialer = accepted;
        if (_listenerOf(pair.To) is not { } address)
        {
            return;
        }

        using Socket target = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        dialer.NoDelay = target.NoDelay = true;
        target.Connect(address);
        Interlocked.Increment(ref pair.Open);
        Thread back = Start(() => Forward(pair.To, target, dialer));
        Start(() => Forward(pair.From, dialer, target)).Join();
        back.Join();
        Interlocked.Decrement(ref pair.Open);
    }

    /// <summary>Delivers one direction of a connection until either side closes it.</summary>
    private void Forward(int sender, Socket from, Socket to)
    {
        using BlockingCollection<(byte[] Bytes, long Due)> pieces = new(PiecesMax);
        Thread reader = Start(() => Read(sender, from, pieces));
        IgnoreClosed(() =>
        {
            foreach ((byte[] bytes, long due) in pieces.GetConsumingEnumerable())
            {
                SleepUntil(due);
                to.Send(bytes);
            }
        });
        IgnoreClosed(() => to.Shutdown(SocketShutdown.Both));
        IgnoreClosed(() => from.Shutdown(SocketShutdown.Both));

        // The reader may be waiting for room.
        _ = pieces.GetConsumingEnumerable().Count();
        reader.Join();
    }

    private void Read(int sender, Socket from, BlockingCollection<(byte[], long)> pieces)
    {
        long delay = _shape.RoundTripMs * Stopwatch.Frequency / 2_000;
        byte[] buffer = new byte[PieceBytes];
        IgnoreClosed(() =>
        {
            while (from.Receive(buffer) is > 0 and int count)
            {
                long sent = ReserveUplink(sender, count);
                pieces.Add((buffer[..count], sent + delay));
                SleepUntil(sent - s_readAhead);
            }
        });
        pieces.CompleteAdding();
    }

    /// <summary>Returns the timestamp at which the bytes will have left the node.</summary>
    private long ReserveUplink(int node, int bytes)
    {
        long duration = _shape.UplinkMbits == 0
            ? 0
            : bytes * 8L * Stopwatch.Frequency / (_shape.UplinkMbits * 1_000_000L);
        lock (_gate)
        {
            long start = Math.Max(_uplinkFreeAt[node], Stopwatch.GetTimestamp());
            return _uplinkFreeAt[node] = start + duration;
        }
    }

    private static void SleepUntil(long due)
    {
        const long SleepUsMax = 500_000;
        while (Stopwatch.GetTimestamp() < due)
        {
            PreciseTimer.SleepUntil(due, SleepUsMax);
        }
    }

    private static Thread Start(Action work)
    {
        Thread thread = new(() => IgnoreClosed(work)) { IsBackground = true, Name = "bench relay" };
        thread.Start();
        return thread;
    }

    private static void IgnoreClosed(Action work)
    {
        try
        {
            work();
        }
        catch (Exception closed) when (closed is SocketException or ObjectDisposedException)
        {
            // A node has stopped or has closed the connection. It redials if it needs one.
        }
    }

    private static Socket Bind()
    {
        Socket socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return socket;
    }

    private static HostPort AddressOf(Socket socket) =>
        HostPort.Parse(socket.LocalEndPoint!.ToString()!);

    /// <summary>The node with the lower number dials, as it would without a relay.</summary>
    private sealed record Pair(int From, int To, Socket Listener)
    {
        public int Open;
    }
}
