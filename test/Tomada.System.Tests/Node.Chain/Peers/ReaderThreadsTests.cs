using System.Net;
using System.Net.Sockets;
using Tomada.Node.Common;
using Tomada.Node.Peers.Transport;

namespace Tomada.Node.Chain.Tests.Peers;

/// <summary>The threads and sockets that carry peer connections on Linux.</summary>
public sealed class ReaderThreadsTests : IAsyncLifetime
{
    internal const string ThreadName = "peer reader";

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly ReaderThreads _threads = ReaderThreads.TryStart()!;

    // Only a test that hangs meets this.
    private readonly CancellationTokenSource _watchdog = new(TimeSpan.FromSeconds(90));
    private PeerSocket _near = null!;
    private Socket _far = null!;

    private CancellationToken Stop => _watchdog.Token;

    public async ValueTask InitializeAsync()
    {
        Assert.SkipUnless(Epoll.IsSupported, "Other systems use the runtime's sockets.");
        _listener.Start();
        _near = await ConnectAsync(_listener.LocalEndpoint);
        _far = await _listener.AcceptSocketAsync(Stop);
    }

    public ValueTask DisposeAsync()
    {
        _near?.Dispose();
        _far?.Dispose();
        _threads?.Dispose();
        _listener.Dispose();
        _watchdog.Dispose();
        return ValueTask.CompletedTask;
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Only_an_authenticated_peer_gets_a_reader_thread(bool isAuthenticated)
    {
        _near.IsAuthenticated = isAuthenticated;
        Task<string?> thread = ReadAsync();
        _far.Send([1]);

        Assert.Equal(isAuthenticated, await thread == ThreadName);
        Assert.Equal(isAuthenticated, _threads.Count > 1);

        async Task<string?> ReadAsync()
        {
            await _near.ReadExactlyAsync(new byte[1], Stop).ConfigureAwait(false);
            return Thread.CurrentThread.Name;
        }
    }

    [Fact]
    public async Task A_write_to_a_stalled_peer_does_not_block_and_continues_when_it_reads()
    {
        byte[] sent = new byte[32 * 1024 * 1024];
        new Random(1).NextBytes(sent);
        ValueTask writing = _near.WriteAsync(sent, Stop);
        Assert.False(writing.IsCompleted);

        byte[] received = new byte[sent.Length];
        await using NetworkStream far = new(_far);
        await far.ReadExactlyAsync(received, Stop);
        await writing;
        Assert.True(received.AsSpan().SequenceEqual(sent));
    }

    [Fact]
    public async Task A_waiting_read_ends_on_cancellation_and_when_either_side_closes()
    {
        using CancellationTokenSource cancel = new();
        Task<int> read = _near.ReadAsync(new byte[1], cancel.Token).AsTask();
        await cancel.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => read);

        read = _near.ReadAsync(new byte[1], Stop).AsTask();
        _far.Close();
        Assert.Equal(0, await read);

        PeerSocket other = await ConnectAsync(_listener.LocalEndpoint);
        read = other.ReadAsync(new byte[1], Stop).AsTask();
        await other.DisposeAsync();
        await Assert.ThrowsAsync<ObjectDisposedException>(() => read);
    }

    [Fact]
    public async Task A_refused_connection_fails()
    {
        using Socket notListening = new(SocketType.Stream, ProtocolType.Tcp);
        notListening.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        await Assert.ThrowsAsync<SocketException>(() => ConnectAsync(
            new IPEndPoint(IPAddress.Loopback, ((IPEndPoint)notListening.LocalEndPoint!).Port)));
    }

    [Fact]
    public async Task Disposal_ends_every_thread()
    {
        _near.IsAuthenticated = true;
        ValueTask read = _near.ReadExactlyAsync(new byte[1], Stop);
        _far.Send([1]);
        await read;

        _threads.Dispose();
        await Eventually.UntilAsync(() => _threads.Count == 0);
    }

    private Task<PeerSocket> ConnectAsync(EndPoint to) => PeerSocket.ConnectAsync(
        new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp),
        (IPEndPoint)to, _threads, Stop);
}

public sealed class WakeSignalTests
{
    [Fact]
    public void A_lent_thread_runs_the_waiter_only_after_its_own_work()
    {
        WakeSignal signal = new();
        Task next = signal.Next;
        WakeSignal.LendThread(
            each =>
            {
                each.WakeSoon();
                Assert.False(next.IsCompleted);
            },
            signal);
        Assert.True(next.IsCompleted);
    }

    [Fact]
    public void A_lent_thread_that_is_stuck_does_not_keep_others_from_waking_the_waiter()
    {
        WakeSignal signal = new();
        Task next = signal.Next;
        WakeSignal.LendThread(
            each =>
            {
                each.WakeSoon();
                new Thread(each.WakeSoon).Start();
                Assert.True(((IAsyncResult)next).AsyncWaitHandle.WaitOne(Eventually.Timeout));
            },
            signal);
    }
}
