using System.Net;
using System.Net.Sockets;
using Tomada.Node.Common;
using Tomada.Node.Configuration;

namespace Tomada.Node.Peers.Discovery;

/// <summary>Sends and receives announcements on one interface only.</summary>
internal sealed class MulticastSocket : IDisposable
{
    private readonly MulticastConfig _config;
    private readonly Lock _gate = new();
    private volatile Pair _pair;
    private bool _isDisposed;

    /// <exception cref="DataDirectoryException">The interface does not exist, or another program
    /// holds the port exclusively.</exception>
    public MulticastSocket(MulticastConfig config)
    {
        _config = config;
        try
        {
            _pair = new Pair(config);
        }
        catch (SocketException taken)
        {
            throw new DataDirectoryException(
                $"multicast: cannot use {config.Group}:{config.Port} on {config.Interface}: "
                + $"{taken.Message}. Check 'multicast' in tomada.json.", taken);
        }
    }

    /// <exception cref="SocketException">Nothing was sent. See <see cref="Reopen"/>.</exception>
    public ValueTask<int> SendAsync(ReadOnlyMemory<byte> datagram, CancellationToken stop) =>
        _pair.Sender.SendToAsync(
            datagram, SocketFlags.None, new IPEndPoint(_config.Group, _config.Port), stop);

    /// <summary>Receives the next datagram, continuing across a reopen.</summary>
    public async ValueTask<(int Length, IPAddress Source)> ReceiveAsync(
        Memory<byte> buffer, CancellationToken stop)
    {
        while (true)
        {
            Pair pair = _pair;
            try
            {
                SocketReceiveFromResult got = await pair.Receiver.ReceiveFromAsync(
                    buffer, SocketFlags.None, new IPEndPoint(IPAddress.Any, 0), stop)
                    .ConfigureAwait(false);
                return (got.ReceivedBytes, ((IPEndPoint)got.RemoteEndPoint).Address);
            }
            catch (Exception closed) when (
                closed is SocketException or ObjectDisposedException && pair != _pair)
            {
                // The socket was reopened in the meantime.
            }
        }
    }

    /// <summary>
    /// Reopens the sockets. After the interface changes its address or goes down, the old sockets
    /// never send again.
    /// </summary>
    /// <exception cref="DataDirectoryException">The interface does not exist now.</exception>
    /// <exception cref="SocketException">The interface is not ready.</exception>
    public void Reopen()
    {
        lock (_gate)
        {
            if (!_isDisposed)
            {
                Pair old = _pair;
                _pair = new Pair(_config);
                old.Dispose();
            }
        }
    }

    public void Dispose()
    {
        lock (_gate)
        {
            _isDisposed = true;
            _pair.Dispose();
        }
    }

    /// <summary>Both sockets, for the interface as it is at this moment.</summary>
    private sealed class Pair : IDisposable
    {
        public Pair(MulticastConfig config)
        {
            try
            {
                (IPAddress address, int index) = LocalInterface.Find(config.Interface)
                    ?? throw new DataDirectoryException(
                        $"multicast.interface: this machine has no interface '{config.Interface}' "
                        + $"with an IPv4 address. Choose one of: {LocalInterface.Names}",
                        new SocketException((int)SocketError.AddressNotAvailable));
                // Interfaces other than loopback can share an address, so the index is more exact.
                // On macOS, .NET selects reliably only by address (dotnet/runtime#113827).
                bool byIndex = OperatingSystem.IsLinux() && !IPAddress.IsLoopback(address);
                // Several nodes of one machine share the port.
                Receiver.SetSocketOption(
                    SocketOptionLevel.Socket, SocketOptionName.ReuseAddress, true);
                Receiver.Bind(new IPEndPoint(config.Group, config.Port));
                Receiver.SetSocketOption(
                    SocketOptionLevel.IP,
                    SocketOptionName.AddMembership,
                    byIndex
                        ? new MulticastOption(config.Group, index)
                        : new MulticastOption(config.Group, address));

                Sender.Bind(new IPEndPoint(address, 0));
                Sender.SetSocketOption(
                    SocketOptionLevel.IP,
                    SocketOptionName.MulticastInterface,
                    byIndex
                        ? IPAddress.HostToNetworkOrder(index)
                        : BitConverter.ToInt32(address.GetAddressBytes()));
                Sender.SetSocketOption(
                    SocketOptionLevel.IP, SocketOptionName.MulticastLoopback, true);
                Sender.SetSocketOption(
                    SocketOptionLevel.IP, SocketOptionName.MulticastTimeToLive, 1);
            }
            catch
            {
                Dispose();
                throw;
            }
        }

        public Socket Receiver { get; } =
            new(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);

        public Socket Sender { get; } =
            new(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);

        public void Dispose()
        {
            Receiver.Dispose();
            Sender.Dispose();
        }
    }
}
