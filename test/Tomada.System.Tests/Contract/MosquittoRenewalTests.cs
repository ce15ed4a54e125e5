using System.Net.Security;
using System.Net.Sockets;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Broker;

namespace Tomada.Contract.Tests;

public class MosquittoRenewalTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_Mosquitto_that_runs_shows_the_certificate_that_the_node_made_anew()
    {
        await using Company company = await Company.StartAsync(Company.External);
        string first = await ShownAsync(company);
        new MosquittoFiles(
            company.FileOf(MosquittoFiles.FolderName), company.Handlers.Registry.Authority,
            new NextYear()).RenewCertificate();
        await company.HeardAsync();

        // It says that it reads its files before it has.
        await Eventually.UntilAsync(() => ShownAsync(company), serial => serial != first);
    }

    private static async Task<string> ShownAsync(Company company)
    {
        using TcpClient socket = new();
        await socket.ConnectAsync(company.Tls, Stop);
        await using SslStream tls = new(socket.GetStream());
        await tls.AuthenticateAsClientAsync(
            new SslClientAuthenticationOptions
            {
                RemoteCertificateValidationCallback = (_, shown, _, _) => shown is not null,
            },
            Stop);
        return tls.RemoteCertificate!.GetSerialNumberString();
    }

    private sealed class NextYear : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() =>
            System.GetUtcNow() + DeviceAuthority.DeviceValidity;
    }
}
