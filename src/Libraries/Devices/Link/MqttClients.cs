using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using MQTTnet;
using MQTTnet.Exceptions;

namespace Tomada.Devices;

/// <summary>Rules that a device and a node share when they connect to a broker.</summary>
public static class MqttClients
{
    /// <summary>Returns whether an exception is a transient connection failure.</summary>
    public static bool IsTransport(Exception failed) => failed
        is MqttCommunicationException or MqttClientNotConnectedException
            or MqttProtocolViolationException
        or OperationCanceledException or TimeoutException or IOException
            or System.Net.Sockets.SocketException
        or System.Security.Authentication.AuthenticationException
        or InvalidOperationException or ObjectDisposedException;

    /// <summary>
    /// Returns whether an authority signed the certificate for this address, and it is valid now.
    /// Without an authority, the system's own checks decide.
    /// </summary>
    public static bool IsTrusted(
        MqttClientCertificateValidationEventArgs shown, string? authorityPem,
        TimeProvider? wall = null)
    {
        if (authorityPem is null
            || (shown.SslPolicyErrors & ~SslPolicyErrors.RemoteCertificateChainErrors) != 0)
        {
            return shown.SslPolicyErrors == SslPolicyErrors.None;
        }

        using X509Chain chain = new();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.ImportFromPem(authorityPem);
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.VerificationTime = (wall ?? TimeProvider.System).GetUtcNow().UtcDateTime;
        using X509Certificate2 certificate = new(shown.Certificate);
        return chain.Build(certificate);
    }
}
