using System.Net;
using System.Net.Security;
using System.Security.Authentication;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Core.Features;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Tomada.Node.Common;
using Tomada.Node.Keys;

namespace Tomada.Node.Peers.Transport;

/// <summary>The peer endpoint: mutual TLS, and in it <see cref="BareFrames"/>.</summary>
internal static class PeerServer
{
    /// <summary>
    /// Nodes use TLS 1.3 where both can. .NET has no TLS 1.3 server on macOS or older Windows. With
    /// the nodes' P-256 keys, every TLS 1.2 cipher suite has forward secrecy too.
    /// </summary>
#pragma warning disable CA5398 // The system's default may still allow TLS 1.0.
    public const SslProtocols TlsVersions = SslProtocols.Tls12 | SslProtocols.Tls13;
#pragma warning restore CA5398

    /// <summary>Listens; the answer tells the port that was bound.</summary>
    /// <param name="listen">Where.</param>
    /// <param name="keys">Whose certificate is shown.</param>
    /// <param name="admissions">What strangers may hold.</param>
    /// <param name="accept">Has a stream for as long as it runs.</param>
    /// <param name="stop">Gives up starting.</param>
    public static async Task<(WebApplication App, IPEndPoint EndPoint)> StartAsync(
        IPEndPoint listen, NodeKeys keys, Admissions admissions,
        Func<PeerStream, CancellationToken, Task> accept, CancellationToken stop)
    {
        WebApplicationBuilder builder = HttpServer.CreateBuilder();
        builder.ExpectBusyConnections();
        builder.WebHost.UseKestrelHttpsConfiguration();
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            kestrel.Limits.MaxConcurrentConnections = PeerLimits.ConnectionsMax;
            kestrel.Listen(listen, at =>
            {
                // HTTP/2 is offered only to recognize a node that is too old.
                at.Protocols = HttpProtocols.Http2;
                at.Use(admissions.Guard);
                at.UseHttps(OptionsOf(keys));
                at.Use(Admissions.Secured);
                at.Run(connection => ServeBareAsync(
                    connection,
                    connection.Features.GetRequiredFeature<ISslStreamFeature>().SslStream, accept));
            });
        });
        builder.Services.Configure<HostOptions>(
            host => host.ShutdownTimeout = TimeSpan.FromSeconds(2));
        WebApplication app = builder.Build();
        await app.ListenAsync("peer.listen", stop).ConfigureAwait(false);
        Uri bound = new(app.Urls.First());
        return (app, new IPEndPoint(listen.Address, bound.Port));
    }

    /// <summary>Runs the stream of an admitted connection whose TLS has succeeded.</summary>
    public static async Task ServeBareAsync(
        ConnectionContext connection, SslStream secured,
        Func<PeerStream, CancellationToken, Task> accept)
    {
        Admission admission = connection.Features.GetRequiredFeature<Admission>();
        IPAddress from = ((IPEndPoint)connection.RemoteEndPoint!).Address;
        await accept(
            PeerStream.Over(secured, from.IsIPv4MappedToIPv6 ? from.MapToIPv4() : from, admission),
            connection.ConnectionClosed).ConfigureAwait(false);

        // A refusal is short and still goes out; what a link has written may never be taken.
        if (admission.IsProven)
        {
            admission.Cut();
        }
    }

    private static HttpsConnectionAdapterOptions OptionsOf(NodeKeys keys) => new()
    {
        ServerCertificate = keys.TlsCertificate,
        SslProtocols = TlsVersions,
        ClientCertificateMode = ClientCertificateMode.RequireCertificate,
        // TLS proves that the peer holds the key; the handshake that follows says whose it is.
        ClientCertificateValidation = (_, _, _) => true,
        HandshakeTimeout = PeerLimits.HandshakeTimeout,
        OnAuthenticate = (_, tls) => tls.ApplicationProtocols!.Insert(0, BareFrames.Protocol),
    };
}
