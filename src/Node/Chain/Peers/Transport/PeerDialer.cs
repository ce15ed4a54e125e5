using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Security.Cryptography.X509Certificates;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Links;

namespace Tomada.Node.Peers.Transport;

/// <summary>Opens one connection to a peer endpoint.</summary>
internal static class PeerDialer
{
    /// <summary>Connects and hands the stream over until it ends.</summary>
    /// <param name="endPoint">Where.</param>
    /// <param name="keys">Whose certificate is shown.</param>
    /// <param name="run">Has the stream for as long as it runs.</param>
    /// <param name="stop">Ends it.</param>
    /// <param name="url">The public URL, if the endpoint is a web server.</param>
    /// <exception cref="Exception">The connection failed or broke, or somebody listens and says
    /// nothing: what <see cref="LinkRunner.IsBrokenStream"/> names.</exception>
    public static async Task DialAsync(
        IPEndPoint endPoint, NodeKeys keys, Func<PeerStream, CancellationToken, Task> run,
        CancellationToken stop, PageOrigin? url = null)
    {
        using CancellationTokenSource inTime =
            CancellationTokenSource.CreateLinkedTokenSource(stop);
        inTime.CancelAfter(PeerLimits.HandshakeTimeout);
        using Socket socket = new(endPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        socket.NoDelay = true;
        await socket.ConnectAsync(endPoint, inTime.Token).ConfigureAwait(false);
        NetworkStream connected = new(socket, ownsSocket: true);
        using ClientWebSocket tunnel = new();
        await using SslStream secured = new(url is null
            ? connected
            : await PeerTunnel.OpenAsync(tunnel, url, connected, inTime.Token)
                .ConfigureAwait(false));
        await secured.AuthenticateAsClientAsync(OptionsOf(keys), inTime.Token)
            .ConfigureAwait(false);
        await run(PeerStream.Over(secured, endPoint.Address, null), stop).ConfigureAwait(false);
    }

    private static SslClientAuthenticationOptions OptionsOf(NodeKeys keys) => new()
    {
        EnabledSslProtocols = PeerServer.TlsVersions,
        TargetHost = "tomada",
        // HTTP/2 is offered only to recognize a node that is too old.
        ApplicationProtocols = [BareFrames.Protocol, SslApplicationProtocol.Http2],
        ClientCertificates = [keys.TlsCertificate],
        LocalCertificateSelectionCallback = (_, _, _, _, _) => keys.TlsCertificate,
        // TLS proves that the peer holds the key; the handshake that follows says whose it is.
        RemoteCertificateValidationCallback = (_, shown, _, _) => shown is X509Certificate2,
    };
}
