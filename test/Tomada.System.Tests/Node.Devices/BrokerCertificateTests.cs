using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Microsoft.Extensions.Time.Testing;
using Tomada.Node.Devices.Broker;

namespace Tomada.Node.Devices.Tests;

public class BrokerCertificateTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(BrokerWorld.OutsideName, true)]
    [InlineData("localhost", true)]
    [InlineData("127.0.0.1", true)]
    [InlineData("other.example.org", false)]
    public async Task A_device_finds_the_name_that_it_dialled(string name, bool isNamed)
    {
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        using X509Certificate2 authority = X509Certificate2.CreateFromPem(
            world.Registry.Authority.Pem);
        SslClientAuthenticationOptions options = new()
        {
            TargetHost = name,
            CertificateChainPolicy = new X509ChainPolicy
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                CustomTrustStore = { authority },
                RevocationMode = X509RevocationMode.NoCheck,
            },
        };
        Task<X509Certificate2> shaking = ShakeHandsAsync(world, options);
        if (isNamed)
        {
            (await shaking).Dispose();
        }
        else
        {
            await Assert.ThrowsAsync<AuthenticationException>(() => shaking);
        }
    }

    [Fact]
    public async Task A_certificate_near_its_end_is_renewed_and_devices_stay_connected()
    {
        FakeTimeProvider wall = new(TimeProvider.System.GetUtcNow());
        await using BrokerWorld world = await BrokerWorld.StartAsync(wall);
        SslClientAuthenticationOptions anyone = new()
        {
            RemoteCertificateValidationCallback = (_, shown, _, _) => shown is not null,
        };
        using TestClient car = await world.ConnectAsync(
            BrokerWorld.Car,
            change: each => each.WithEndPoint(world.Broker.TlsEndPoint!).WithTlsOptions(
                tls => tls.UseTls().WithCertificateValidationHandler(_ => true)));
        using X509Certificate2 first = await ShakeHandsAsync(world, anyone);
        wall.Advance(
            DeviceAuthority.DeviceValidity - DeviceAuthority.RenewedBefore - TimeSpan.FromHours(1));
        using X509Certificate2 still = await ShakeHandsAsync(world, anyone);
        Assert.Equal(first.SerialNumber, still.SerialNumber);

        wall.Advance(TimeSpan.FromHours(2));
        using X509Certificate2 second = await ShakeHandsAsync(world, anyone);
        Assert.True(second.NotAfter > first.NotAfter.AddDays(360));
        await car.PingAsync();
        Assert.False(car.Disconnected.IsCompleted);
    }

    [Fact]
    public void Who_listens_everywhere_is_named_with_every_address_that_is_not_for_one_wire()
    {
        IEnumerable<string> named = BrokerNames.Of(System.Net.IPAddress.Any, ["192.0.2.7"]);
        Assert.Contains("192.0.2.7", named);
        Assert.Contains("127.0.0.1", named);
        Assert.Contains(Environment.MachineName, named);
        Assert.DoesNotContain("0.0.0.0", named);
    }

    [Fact]
    public async Task The_certificate_of_a_Mosquitto_is_renewed_for_the_same_names()
    {
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        System.Net.IPEndPoint at = new(System.Net.IPAddress.Loopback, 1);
        string folder = MosquittoConf.Write(
            BrokerWorld.Company, world.Folder, new MosquittoListeners(at, at, at),
            [BrokerWorld.OutsideName], TimeProvider.System);
        FakeTimeProvider wall = new(TimeProvider.System.GetUtcNow());
        MosquittoFiles files = new(folder, world.Registry.Authority, wall);
        string path = Path.Combine(folder, "broker.pem");
        string first = await File.ReadAllTextAsync(path, Stop);
        files.RenewCertificate();
        Assert.Equal(first, await File.ReadAllTextAsync(path, Stop));

        wall.Advance(DeviceAuthority.DeviceValidity);
        files.RenewCertificate();
        using X509Certificate2 second = X509Certificate2.CreateFromPemFile(
            path, Path.Combine(folder, "broker.key"));
        Assert.True(second.NotAfter > wall.GetUtcNow().AddDays(360));
        Assert.True(second.MatchesHostname(BrokerWorld.OutsideName));
        Assert.True(second.MatchesHostname("127.0.0.1"));
    }

    private static async Task<X509Certificate2> ShakeHandsAsync(
        BrokerWorld world, SslClientAuthenticationOptions options)
    {
        using TcpClient socket = new();
        await socket.ConnectAsync(world.Broker.TlsEndPoint!, Stop);
        await using SslStream tls = new(socket.GetStream());
        await tls.AuthenticateAsClientAsync(options, Stop);
        return X509CertificateLoader.LoadCertificate(tls.RemoteCertificate!.GetRawCertData());
    }
}
