using System.Net;
using System.Net.Security;
using System.Net.WebSockets;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Connections;
using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Links;

namespace Tomada.Node.Peers.Transport;

/// <summary>
/// Carries the peers' mutual TLS inside a WebSocket, so that it passes a reverse proxy. The proxy
/// can neither read nor forge a frame.
/// </summary>
/// <param name="keys">The keys whose certificate the node presents.</param>
/// <param name="admissions">The limits for unauthenticated clients.</param>
/// <param name="accept">Runs a stream until it ends.</param>
internal sealed class PeerTunnel(
    NodeKeys keys, Admissions admissions, Func<PeerStream, CancellationToken, Task> accept)
{
    /// <summary>The path below the public URL.</summary>
    public const string Path = "/peer";

    /// <summary>Opens the WebSocket on a connection to the URL's server.</summary>
    public static async Task<Stream> OpenAsync(
        ClientWebSocket socket, PageOrigin url, Stream connected, CancellationToken stop)
    {
        if (!Uri.TryCreate(PageAddress.WebSocketOf(url, Path), UriKind.Absolute, out Uri? address))
        {
            throw new IOException($"{url} is not a usable URL.");
        }

        using HttpMessageInvoker http = new(new SocketsHttpHandler
        {
            UseProxy = false,
            AllowAutoRedirect = false,
            ConnectCallback = (_, _) => ValueTask.FromResult(connected),
            // The inner TLS authenticates the peer. A check of the proxy's certificate would only
            // let a missed renewal stop the network.
            SslOptions =
            {
                RemoteCertificateValidationCallback = (_, shown, _, _) => shown is not null,
                CertificateChainPolicy = CreateOfflinePolicy(),
            },
        });
        await socket.ConnectAsync(address, http, stop).ConfigureAwait(false);
        return WebSocketStream.Create(socket, WebSocketMessageType.Binary);
    }

    /// <summary>Serves a request to <see cref="Path"/> until its link ends.</summary>
    public async Task ServeAsync(HttpContext http)
    {
        if (!http.WebSockets.IsWebSocketRequest)
        {
            http.Response.StatusCode = StatusCodes.Status426UpgradeRequired;
            await http.Response.WriteAsync(
                "Other nodes connect here with a WebSocket.\n", http.RequestAborted)
                .ConfigureAwait(false);
            return;
        }

        await using Connection connection = new(http);
        try
        {
            await admissions.Guard(_ => AcceptAsync(http, connection))(connection)
                .ConfigureAwait(false);
        }
        catch (Exception broken) when (LinkRunner.IsBrokenStream(broken))
        {
            // The admission has logged a failed handshake, and a real peer retries.
        }
    }

    /// <summary>Keeps a certificate from making the node fetch the URLs that it names.</summary>
    private static X509ChainPolicy CreateOfflinePolicy() =>
        new() { DisableCertificateDownloads = true, RevocationMode = X509RevocationMode.NoCheck };

    private async Task AcceptAsync(HttpContext http, Connection connection)
    {
        using WebSocket socket = await http.WebSockets.AcceptWebSocketAsync().ConfigureAwait(false);
        await using SslStream secured =
            new(WebSocketStream.Create(socket, WebSocketMessageType.Binary));
        SslServerAuthenticationOptions options = new()
        {
            ServerCertificate = keys.TlsCertificate,
            EnabledSslProtocols = PeerServer.TlsVersions,
            ApplicationProtocols = [BareFrames.Protocol],
            ClientCertificateRequired = true,
            // TLS proves that the peer holds the key. The peer handshake then proves its company.
            RemoteCertificateValidationCallback = (_, shown, _, _) => shown is not null,
            CertificateChainPolicy = CreateOfflinePolicy(),
        };
        await secured.AuthenticateAsServerAsync(options, http.RequestAborted).ConfigureAwait(false);
        connection.Features.Get<Admission>()?.Secure();
        await PeerServer.ServeBareAsync(connection, secured, accept).ConfigureAwait(false);
    }

    /// <summary>Presents a request as a connection from the address that the proxy names.</summary>
    private sealed class Connection : DefaultConnectionContext
    {
        private readonly Lock _gate = new();
        private HttpContext? _http;

        public Connection(HttpContext http)
        {
            _http = http;
            RemoteEndPoint = new IPEndPoint(http.Connection.RemoteIpAddress ?? IPAddress.None, 0);
            ConnectionClosed = http.RequestAborted;
        }

        public override void Abort(ConnectionAbortedException abortReason)
        {
            lock (_gate)
            {
                _http?.Abort();
            }
        }

        public override ValueTask DisposeAsync()
        {
            // A timer can still fire, and the context of a finished request would throw.
            lock (_gate)
            {
                _http = null;
            }

            return base.DisposeAsync();
        }
    }
}
