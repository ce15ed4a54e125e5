using System.Net;
using System.Net.Sockets;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Peers.Discovery;

namespace Tomada.Node.Chain.Tests.Peers;

public sealed class MulticastSocketTests
{
    [Fact(Timeout = 60_000)]
    public async Task Who_waits_for_datagrams_hears_those_after_the_socket_was_opened_anew()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        using MulticastSocket socket = new(Room.Random(founders: 1).Multicast!);
        byte[] buffer = new byte[10];
        Task<(int Length, IPAddress Source)> waiting = socket.ReceiveAsync(buffer, stop).AsTask();
        socket.Reopen();
        await socket.SendAsync(new byte[] { 7 }, stop);
        (int length, IPAddress source) = await waiting;
        Assert.Equal([7], buffer[..length]);
        Assert.Equal(IPAddress.Loopback, source);
    }

    [Fact(Timeout = 60_000)]
    public async Task Who_waits_is_told_when_the_socket_is_closed()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        MulticastSocket socket = new(Room.Random(founders: 1).Multicast!);
        Task waiting = socket.ReceiveAsync(new byte[10], stop).AsTask();
        socket.Dispose();
        socket.Reopen();
        Exception? closed = await Record.ExceptionAsync(() => waiting);
        Assert.True(closed is SocketException or ObjectDisposedException, $"{closed}");
    }

    [Fact]
    public void An_interface_that_is_not_there_is_named()
    {
        MulticastConfig config = Room.Random(founders: 1).Multicast! with { Interface = "none9" };
        DataDirectoryException refused =
            Assert.Throws<DataDirectoryException>(() => new MulticastSocket(config));
        Assert.Contains("none9", refused.Message, StringComparison.Ordinal);
    }
}
