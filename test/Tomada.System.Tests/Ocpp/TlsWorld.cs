using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Tomada.Ocpp.Tests;

/// <summary>A gateway with a certificate.</summary>
internal static class TlsWorld
{
    // The first words of TLS 1.0 (RFC 2246): a hello with one cipher suite.
    private static readonly byte[] s_oldHello =
    [
        0x16, 3, 1, 0, 45, 1, 0, 0, 41, 3, 1, .. new byte[32], 0, 0, 2, 0, 0x2f, 1, 0,
    ];

    /// <summary>What a client and the gateway agree on that knows only these.</summary>
    public static Task<SslProtocols> ConnectAsync(SslProtocols known) => ConnectAsync(
        async (_, tcp) =>
        {
            await using SslStream tls = new(tcp.GetStream());
            await tls.AuthenticateAsClientAsync(
                new SslClientAuthenticationOptions
                {
                    TargetHost = "gateway",
                    EnabledSslProtocols = known,
                    RemoteCertificateValidationCallback = (_, shown, _, _) => shown is not null,
                },
                TestContext.Current.CancellationToken);
            return tls.SslProtocol;
        });

    /// <summary>What the operator is told of a charger whose TLS is too old.</summary>
    public static Task<string> WhyNotAsync() => ConnectAsync(async (world, tcp) =>
    {
        await tcp.GetStream().WriteAsync(s_oldHello, TestContext.Current.CancellationToken);
        return (await world.Heard.UntilAsync<ChargerEvent.TurnedAway>()).Why;
    });

    private static async Task<T> ConnectAsync<T>(Func<GatewayWorld, TcpClient, Task<T>> use)
    {
        string folder = Directory.CreateTempSubdirectory("tomada-").FullName;
        try
        {
            await using GatewayWorld world = await GatewayWorld.StartAsync(tls: Make(folder));
            Uri address = world.AddressOf(GatewayWorld.Charger);
            using TcpClient tcp = new();
            await tcp.ConnectAsync(
                address.Host, address.Port, TestContext.Current.CancellationToken);
            return await use(world, tcp);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static TlsFiles Make(string folder)
    {
        using ECDsa key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        CertificateRequest request = new("CN=gateway", key, HashAlgorithmName.SHA256);
        SubjectAlternativeNameBuilder names = new();
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        using X509Certificate2 certificate = request.CreateSelfSigned(
            DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        TlsFiles files =
            new(Path.Combine(folder, "certificate.pem"), Path.Combine(folder, "key.pem"));
        File.WriteAllText(files.Certificate, certificate.ExportCertificatePem());
        File.WriteAllText(files.Key, key.ExportPkcs8PrivateKeyPem());
        return files;
    }
}
