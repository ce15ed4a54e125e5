using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Security.Cryptography.X509Certificates;
using Grpc.Core;
using Grpc.Net.Client;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Links;
using Tomada.Node.Peers.Wire;
using Tomada.Primitives;

namespace Tomada.Node.Peers.Transport;

/// <summary>Opens one connection to a peer endpoint.</summary>
internal static class PeerDialer
{
    /// <summary>Connects and hands the stream over until it ends.</summary>
    /// <param name="endPoint">Where.</param>
    /// <param name="keys">Whose certificate is shown.</param>
    /// <param name="run">Has the stream for as long as it runs.</param>
    /// <param name="stop">Ends it.</param>
    /// <param name="offersBare">False: gRPC alone, as the first release speaks.</param>
    /// <param name="readers">Serves the connection; null leaves that to the runtime.</param>
    /// <param name="url">The public URL, if the endpoint is a web server.</param>
    /// <exception cref="Exception">The connection failed or broke, or somebody listens and says
    /// nothing: what <see cref="LinkRunner.IsBrokenStream"/> names.</exception>
    public static async Task DialAsync(
        IPEndPoint endPoint, NodeKeys keys, Func<PeerStream, CancellationToken, Task> run,
        CancellationToken stop, bool offersBare = true, ReaderThreads? readers = null,
        PageOrigin? url = null)
    {
        using CancellationTokenSource inTime =
            CancellationTokenSource.CreateLinkedTokenSource(stop);
        inTime.CancelAfter(PeerLimits.HandshakeTimeout);
        using Socket socket = new(endPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        Stream connected = await ConnectAsync(
            socket, endPoint, url is null ? readers : null, inTime.Token).ConfigureAwait(false);
        using ClientWebSocket tunnel = new();
        await using SslStream secured = new(url is null
            ? connected
            : await PeerTunnel.OpenAsync(tunnel, url, connected, inTime.Token)
                .ConfigureAwait(false));
        await secured.AuthenticateAsClientAsync(OptionsOf(keys, offersBare), inTime.Token)
            .ConfigureAwait(false);
        Digest shown = NodeKeys.KeyHash((X509Certificate2)secured.RemoteCertificate!);
        if (secured.NegotiatedApplicationProtocol == BareFrames.Protocol)
        {
            BareFrames frames = new(secured);
            await RunAsync(frames, frames).ConfigureAwait(false);
        }
        else
        {
            await OverGrpcAsync(endPoint, secured, RunAsync, stop).ConfigureAwait(false);
        }

        Task RunAsync(IAsyncStreamReader<Frame> reader, IAsyncStreamWriter<Frame> writer) =>
            run(
                new PeerStream(
                    reader, writer, shown, endPoint.Address, admission: null,
                    reader is BareFrames ? connected as PeerSocket : null),
                stop);
    }

    private static async Task<Stream> ConnectAsync(
        Socket socket, IPEndPoint to, ReaderThreads? readers, CancellationToken stop)
    {
        if (readers is not null)
        {
            return await PeerSocket.ConnectAsync(socket, to, readers, stop).ConfigureAwait(false);
        }

        socket.NoDelay = true;
        await socket.ConnectAsync(to, stop).ConfigureAwait(false);
        return new NetworkStream(socket, ownsSocket: true);
    }

    private static SslClientAuthenticationOptions OptionsOf(NodeKeys keys, bool offersBare) => new()
    {
        EnabledSslProtocols = PeerServer.TlsVersions,
        TargetHost = "tomada",
        ApplicationProtocols = offersBare
            ? [BareFrames.Protocol, SslApplicationProtocol.Http2]
            : [SslApplicationProtocol.Http2],
        ClientCertificates = [keys.TlsCertificate],
        LocalCertificateSelectionCallback = (_, _, _, _, _) => keys.TlsCertificate,
        // TLS proves that the peer holds the key; the handshake that follows says whose it is.
        RemoteCertificateValidationCallback = (_, shown, _, _) => shown is X509Certificate2,
    };

    private static async Task OverGrpcAsync(
        IPEndPoint endPoint, SslStream secured,
        Func<IAsyncStreamReader<Frame>, IAsyncStreamWriter<Frame>, Task> run,
        CancellationToken stop)
    {
        using SocketsHttpHandler handler = new()
        {
            UseProxy = false,
            ConnectCallback = (_, _) => ValueTask.FromResult<Stream>(secured),
        };
        using GrpcChannel channel = GrpcChannel.ForAddress(
            $"https://{endPoint}", new GrpcChannelOptions
            {
                HttpHandler = handler,
                MaxReceiveMessageSize = PeerLimits.FrameBytesMax + PeerLimits.EnvelopeBytesMax,
            });
        using AsyncDuplexStreamingCall<Frame, Frame> call =
            new Wire.Peers.PeersClient(channel).Exchange(cancellationToken: stop);
        await call.ResponseHeadersAsync.WaitAsync(PeerLimits.HandshakeTimeout, stop)
            .ConfigureAwait(false);
        await run(call.ResponseStream, call.RequestStream).ConfigureAwait(false);
    }
}
