using System.Diagnostics;
using System.Net;

namespace Tomada.Faults.Lan;

/// <summary>
/// Forwards packets between the TUN devices of network namespaces, and delays or drops them on
/// demand. It runs in this process, because many kernels lack netem.
/// </summary>
public sealed class TunSwitch : IDisposable
{
    private const string Device = "tun0";
    private const int PacketBytesMax = 65_536;
    private const int LookMs = 50;
    private const int IpHeaderBytes = 20;

    /// <summary>What a slow link queues before it drops packets, as a router would.</summary>
    private const double QueueSeconds = 0.2;

    private readonly Lock _gate = new();
    private readonly Random _chance;
    private readonly List<Port> _ports = [];
    private readonly HashSet<(IPAddress From, IPAddress To)> _cuts = [];
    private readonly PriorityQueue<(Port To, byte[] Packet), (long At, long Order)> _later = new();
    private readonly Thread _carrier;
    private long _order;
    private volatile bool _ends;

    public TunSwitch(int seed)
    {
        _chance = new Random(seed);
        _carrier = new Thread(Carry) { IsBackground = true, Name = "switch" };
        _carrier.Start();
    }

    /// <summary>Packets that arrived.</summary>
    public long Carried { get; private set; }

    /// <summary>Packets that a degraded link dropped.</summary>
    public long Lost { get; private set; }

    /// <summary>Packets that passed a degraded link.</summary>
    public long Delayed { get; private set; }

    /// <summary>Packets that met a cut.</summary>
    public long Cut { get; private set; }

    /// <summary>Gives a namespace a device with an address, and a cable to everybody.</summary>
    public void Plug(NetworkNamespace into, IPAddress address)
    {
        int file = into.Run(() => Native.OpenTun(Device));
        lock (_gate)
        {
            _ports.Add(new Port(file, address));
        }

        Tool.Run("ip", "-n", into.Name, "addr", "add", $"{address}/24", "dev", Device);
        Tool.Run("ip", "-n", into.Name, "link", "set", Device, "up");
    }

    /// <summary>Drops every packet in one direction.</summary>
    public void CutOneWay(IPAddress from, IPAddress to)
    {
        lock (_gate)
        {
            _cuts.Add((from, to));
        }
    }

    /// <summary>Removes all cuts.</summary>
    public void Heal()
    {
        lock (_gate)
        {
            _cuts.Clear();
        }
    }

    /// <summary>Degrades the link of one address, or restores it if the quality is null.</summary>
    public void Degrade(IPAddress address, LinkQuality? quality)
    {
        lock (_gate)
        {
            _ports.Single(each => each.Address.Equals(address)).Quality = quality;
        }
    }

    public void Dispose()
    {
        _ends = true;
        _carrier.Join();
        foreach (Port port in _ports)
        {
            Native.CloseFile(port.File);
        }
    }

    private void Carry()
    {
        byte[] buffer = new byte[PacketBytesMax];
        while (!_ends)
        {
            Port[] ports;
            int waitMs;
            lock (_gate)
            {
                ports = [.. _ports];
                waitMs = _later.TryPeek(out _, out (long At, long Order) next)
                    ? (int)Math.Clamp(
                        Math.Ceiling(Stopwatch.GetElapsedTime(Now(), next.At).TotalMilliseconds),
                        0,
                        LookMs)
                    : LookMs;
            }

            Native.WaitReadable([.. ports.Select(each => each.File)], waitMs);
            foreach (Port from in ports)
            {
                while (Native.ReadPacket(from.File, buffer) is > 0 and int length)
                {
                    Route(from, buffer.AsSpan(0, length));
                }
            }

            Deliver();
        }
    }

    private void Route(Port from, ReadOnlySpan<byte> packet)
    {
        const int VersionShift = 4;
        if (packet.Length < IpHeaderBytes || packet[0] >> VersionShift != 4)
        {
            return;
        }

        IPAddress to = new(packet[16..IpHeaderBytes]);
        bool isForAll = packet[16] is >= 224 and <= 239;
        Port[] plugged;
        lock (_gate)
        {
            // Those of now: one may have been plugged in since this round began to wait.
            plugged = [.. _ports];
        }

        foreach (Port port in plugged)
        {
            if (port != from && (isForAll || port.Address.Equals(to)))
            {
                Send(from, port, packet.ToArray());
            }
        }
    }

    private void Send(Port from, Port to, byte[] packet)
    {
        lock (_gate)
        {
            LinkQuality? quality = to.Quality ?? from.Quality;
            long at = Math.Max(Now(), to.FreeAt);
            if (_cuts.Contains((from.Address, to.Address)))
            {
                Cut++;
            }
            else if (quality is null)
            {
                _later.Enqueue((to, packet), (at, _order++));
            }
            else if (_chance.Next(100) < quality.LossPercent
                || at - Now() > QueueSeconds * Stopwatch.Frequency)
            {
                Lost++;
            }
            else
            {
                Delayed++;
                to.FreeAt = at + (8L * packet.Length * Stopwatch.Frequency / quality.BitsPerSecond);
                long delay = quality.DelayMs * Stopwatch.Frequency / 1_000;
                _later.Enqueue((to, packet), (to.FreeAt + delay, _order++));
            }
        }
    }

    private void Deliver()
    {
        while (true)
        {
            (Port To, byte[] Packet) next;
            lock (_gate)
            {
                if (!_later.TryPeek(out next, out (long At, long Order) due) || due.At > Now())
                {
                    return;
                }

                _later.Dequeue();
                Carried++;
            }

            Native.WritePacket(next.To.File, next.Packet);
        }
    }

    private static long Now() => Stopwatch.GetTimestamp();

    private sealed class Port(int file, IPAddress address)
    {
        public int File => file;

        public IPAddress Address => address;

        public LinkQuality? Quality { get; set; }

        /// <summary>When the packets that are queued for this port have been sent.</summary>
        public long FreeAt { get; set; }
    }
}

/// <summary>A degraded link. The delay and the loss apply to each direction.</summary>
public sealed record LinkQuality(int DelayMs, int LossPercent, int BitsPerSecond);
