using System.IO.Pipelines;
using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;

namespace Tomada.Node.Peers.Transport;

/// <summary>Accepts connections for Kestrel, each as a <see cref="PeerSocket"/>.</summary>
internal sealed class PeerListener(Socket listening, ReaderThreads threads) : IConnectionListener
{
    /// <summary>Holds the largest TLS record, so that one read is enough for it.</summary>
    private const int BufferBytes = 32 * 1024;

    public EndPoint EndPoint { get; } = listening.LocalEndPoint!;

    public async ValueTask<ConnectionContext?> AcceptAsync(
        CancellationToken cancellationToken = default)
    {
        while (true)
        {
            Socket? accepted = null;
            try
            {
                accepted = await listening.AcceptAsync(cancellationToken).ConfigureAwait(false);
                return new Connection(accepted, threads);
            }
            catch (Exception closed) when (closed is ObjectDisposedException
                or SocketException { SocketErrorCode: SocketError.OperationAborted })
            {
                accepted?.Dispose();
                return null;
            }
            catch (Exception lost) when (lost is SocketException or IOException)
            {
                // Only this connection failed, for example because the client has already left.
                accepted?.Dispose();
            }
        }
    }

    public ValueTask UnbindAsync(CancellationToken cancellationToken = default) => DisposeAsync();

    public ValueTask DisposeAsync()
    {
        listening.Dispose();
        return ValueTask.CompletedTask;
    }

    /// <summary>Replaces Kestrel's socket transport.</summary>
    internal sealed class Factory(ReaderThreads threads) : IConnectionListenerFactory
    {
        public ValueTask<IConnectionListener> BindAsync(
            EndPoint endpoint, CancellationToken cancellationToken = default)
        {
            try
            {
                Socket socket = SocketTransportOptions.CreateDefaultBoundListenSocket(endpoint);
                socket.Listen(PeerLimits.ConnectionsMax);
                return new(new PeerListener(socket, threads));
            }
            catch (SocketException used) when (
                used.SocketErrorCode == SocketError.AddressAlreadyInUse)
            {
                throw new AddressInUseException(used.Message, used);
            }
        }
    }

    private sealed class Connection : DefaultConnectionContext, IDuplexPipe
    {
        private readonly CancellationTokenSource _closed = new();
        private readonly PeerSocket _socket;

        public Connection(Socket socket, ReaderThreads threads)
        {
            (LocalEndPoint, RemoteEndPoint) = (socket.LocalEndPoint, socket.RemoteEndPoint);
            _socket = new PeerSocket(socket, threads);
            Input = PipeReader.Create(_socket, new(bufferSize: BufferBytes, leaveOpen: true));
            Output = PipeWriter.Create(_socket, new(leaveOpen: true));
            Transport = this;
            ConnectionClosed = _closed.Token;
            Features.Set(_socket);
        }

        public PipeReader Input { get; }

        public PipeWriter Output { get; }

        public override void Abort(ConnectionAbortedException abortReason)
        {
            _socket.Dispose();

            // Callbacks run on the pool, because Kestrel aborts while it holds locks.
            _ = _closed.CancelAsync();
        }

        public override ValueTask DisposeAsync()
        {
            Abort();

            // The base class would return the pipes' buffers, which a read may still be using.
            Transport = null!;
            return base.DisposeAsync();
        }
    }
}
