using System.Net;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using MQTTnet.AspNetCore;
using MQTTnet.Server;
using Tomada.DeviceApi;

namespace Tomada.Node.Devices.Broker;

/// <summary>Where a broker listens; ports may be 0 for free ones.</summary>
/// <param name="Tcp">Plain TCP: for own wires, or behind something that encrypts.</param>
/// <param name="Tls">TLS 1.2 or 1.3, with or without a client certificate.</param>
/// <param name="WebSocket">Plain WebSockets at /mqtt, for what stands behind a web proxy.</param>
/// <param name="Names">For the TLS certificate: how devices find the broker, beside this machine's
/// own name and addresses.</param>
public sealed record BrokerListeners(
    IPEndPoint Tcp, IPEndPoint? Tls = null, IPEndPoint? WebSocket = null,
    IReadOnlyList<string>? Names = null)
{
    internal IEnumerable<IPEndPoint> All =>
        ((IPEndPoint?[])[Tcp, Tls, WebSocket]).OfType<IPEndPoint>();
}

/// <summary>Kestrel and the MQTT library, put together so that no peer can hurt them.</summary>
internal static class BrokerHost
{
    public static WebApplication Build(
        BrokerListeners listen, DeviceRegistry registry, TimeProvider wall)
    {
        WebApplicationBuilder builder =
            WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore();
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            kestrel.Listen(listen.Tcp, each =>
            {
                each.UseFileBudget();
                each.UseGuardedMqtt(wall);
            });
            if (listen.Tls is { } tls)
            {
                BrokerCertificate certificate =
                    new(registry.Authority, tls.Address, listen.Names ?? [], wall);
                kestrel.Listen(tls, each =>
                {
                    each.UseFileBudget();
                    each.UseHttps(new TlsHandshakeCallbackOptions
                    {
                        HandshakeTimeout = BrokerLimits.CommunicationTimeout,
                        OnConnection = device => ValueTask.FromResult(Secure(
                            certificate.For(device.Connection.LocalEndPoint), registry, wall)),
                    });
                    each.UseGuardedMqtt(wall);
                });
            }

            if (listen.WebSocket is { } webSocket)
            {
                // Nothing else limits a connection before it becomes a WebSocket.
                kestrel.Listen(webSocket, each => each.UseFileBudget());
            }
        });
        builder.Services.Configure<HostOptions>(
            host => host.ShutdownTimeout = BrokerLimits.ShutdownTimeout);
        AddMqtt(builder.Services);
        if (listen.WebSocket is not null)
        {
            builder.Services.AddRouting();
            builder.Services.AddConnections();
        }

        WebApplication app = builder.Build();
        if (listen.WebSocket is not null)
        {
            app.MapMqtt(app.Services.GetRequiredService<MqttConnectionHandler>(), wall, files: 0);
        }

        return app;
    }

    /// <summary>What was bound, in the order of the listeners.</summary>
    public static IPEndPoint[] BoundOf(WebApplication app, BrokerListeners listen)
    {
        ICollection<string> addresses = app.Services.GetRequiredService<IServer>()
            .Features.Get<IServerAddressesFeature>()!.Addresses;
        return [.. listen.All.Zip(
            addresses, (asked, bound) => new IPEndPoint(asked.Address, new Uri(bound).Port))];
    }

    private static void UseGuardedMqtt(
        this Microsoft.AspNetCore.Server.Kestrel.Core.ListenOptions listener, TimeProvider wall)
    {
        listener.UseMqttGuard(wall);
        listener.UseMqtt();
    }

    /// <summary>A device may show a certificate; who shows none has a password.</summary>
    private static SslServerAuthenticationOptions Secure(
        SslStreamCertificateContext certificate, DeviceRegistry registry, TimeProvider wall) =>
        new()
        {
            ServerCertificateContext = certificate,
            EnabledSslProtocols = SslProtocols.Tls12 | SslProtocols.Tls13,
            ClientCertificateRequired = true,
            CertificateRevocationCheckMode = X509RevocationMode.NoCheck,
            RemoteCertificateValidationCallback = (_, shown, _, _) => shown is null
                || (shown is X509Certificate2 device && registry.Authority.IsOwn(device, wall)),
        };

    private static void AddMqtt(IServiceCollection services)
    {
        // Sessions end with their connection: the library keeps persistent ones in memory only and
        // never sweeps them, so a device starts empty and is told again what it must know.
        services.AddHostedMqttServer(server => server
            .WithoutDefaultEndpoint()
            .WithPersistentSessions(false)
            .WithDefaultCommunicationTimeout(BrokerLimits.CommunicationTimeout)
            .WithMaxPendingMessagesPerClient(DeviceLimits.OutboxMax)
            .WithPendingMessagesOverflowStrategy(
                MqttPendingMessagesOverflowStrategy.DropNewMessage));
        services.AddMqttConnectionHandler();
    }
}
