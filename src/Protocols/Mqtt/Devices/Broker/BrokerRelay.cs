using System.IO.Pipelines;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;

namespace Tomada.Node.Devices.Broker;

/// <summary>
/// Passes the driver app's WebSocket to an external broker, byte for byte. The broker checks the
/// login and the topics, as it does for any device.
/// </summary>
internal sealed class BrokerRelay(DeviceListener broker, TimeProvider wall)
{
    public async Task RunAsync(ConnectionContext client)
    {
        client.Features.Get<ITransferFormatFeature>()?.ActiveFormat = TransferFormat.Binary;
        using CancellationTokenSource ended =
            CancellationTokenSource.CreateLinkedTokenSource(client.ConnectionClosed);
        using CancellationTokenSource late = new(BrokerLimits.CommunicationTimeout, wall);
        using TcpClient socket = new(broker.Address.AddressFamily) { NoDelay = true };
        try
        {
            // A client that sends nothing must not occupy one of the broker's connections.
            ReadResult first = await client.Transport.Input.ReadAsync(late.Token);
            client.Transport.Input.AdvanceTo(first.Buffer.Start);
            await socket.ConnectAsync(broker.Address, late.Token);
            await using Stream stream = await SecureAsync(socket.GetStream(), late.Token);
            Task[] copies =
            [
                client.Transport.Input.CopyToAsync(stream, ended.Token),
                stream.CopyToAsync(client.Transport.Output, ended.Token),
            ];
            await Task.WhenAny(copies);
            await ended.CancelAsync();
            await Task.WhenAll(copies).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        catch (Exception failed) when (failed
            is OperationCanceledException or SocketException or IOException
            or AuthenticationException or CryptographicException)
        {
            // The app connects again by itself.
            BrokerMetrics.Refused("relay");
        }
    }

    private async Task<Stream> SecureAsync(NetworkStream plain, CancellationToken stop)
    {
        if (broker.AuthorityFile is null)
        {
            return plain;
        }

        X509ChainPolicy trust = new()
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
        };
        trust.CustomTrustStore.ImportFromPemFile(broker.AuthorityFile);
        SslStream tls = new(plain);
        try
        {
            await tls.AuthenticateAsClientAsync(
                new() { TargetHost = $"{broker.Address.Address}", CertificateChainPolicy = trust },
                stop);
            return tls;
        }
        catch
        {
            await tls.DisposeAsync();
            throw;
        }
    }
}
