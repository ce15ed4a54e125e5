using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Tomada.Common;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Common;

namespace Tomada.Node.Standby;

/// <summary>
/// The TLS key of the link between the two nodes. Both derive it from <c>keys/devices</c>, and each
/// accepts only a certificate with that same key.
/// </summary>
internal sealed class PairKey : IDisposable
{
    // One byte shorter than the order of P-256, so that every derived value is a valid key.
    private const int SecretBytes = 31;

    /// <exception cref="DataDirectoryException">The directory lacks the key.</exception>
    public PairKey(string dataDirectory)
    {
        string path = Path.Combine(dataDirectory, EventKey.FilePath);
        byte[] secret;
        try
        {
            secret = File.ReadAllBytes(path);
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw new DataDirectoryException(
                $"Cannot read {path}: {failure.Message} Run the command as the node's user. If the "
                + "file is missing, start the node once without 'standby' in tomada.json.");
        }

        byte[] derived = HKDF.DeriveKey(
            HashAlgorithmName.SHA256, secret, SecretBytes, [], [.. "tomada-standby/v1 tls"u8]);
        using ECDsa key = ECDsa.Create(
            new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = [0, .. derived] });
        Certificate = new CertificateRequest("CN=tomada-standby", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(1000));
    }

    public X509Certificate2 Certificate { get; }

    public bool IsOwn(X509Certificate? shown) => shown is not null
        && shown.GetPublicKey().AsSpan().SequenceEqual(Certificate.GetPublicKey());

    public void Dispose() => Certificate.Dispose();
}
