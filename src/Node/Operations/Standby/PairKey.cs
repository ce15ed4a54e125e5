using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Tomada.Common;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Common;

namespace Tomada.Node.Standby;

/// <summary>
/// The TLS key of the link between the two nodes. Both derive it from the secret of
/// <see cref="EventKey"/>, and each accepts only a certificate with that same key. Thread-safe.
/// </summary>
internal sealed class PairKey : IDisposable
{
    public const string MismatchText =
        "The two machines have different keys, as after a key replacement. Back up the active "
        + "node, and run 'tomada standby create' on the standby with --replace.";

    // One byte shorter than the order of P-256, so that every derived value is a valid key.
    private const int SecretBytes = 31;

    private readonly Lock _gate = new();
    private readonly string _directory;

    // Open connections may still use a replaced certificate.
    private readonly List<X509Certificate2> _certificates = [];
    private byte[] _secret = [];

    /// <exception cref="DataDirectoryException">The directory lacks the key.</exception>
    public PairKey(string dataDirectory)
    {
        _directory = dataDirectory;
        try
        {
            Reload();
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw new DataDirectoryException(
                $"Cannot read the key of the standby link: {failure.Message} Run the command as "
                + $"the node's user. If {EventKey.FilePath} is missing, start the node once "
                + "without 'standby' in tomada.json.");
        }
    }

    /// <summary>The certificate of the current key, which a running node can replace.</summary>
    public X509Certificate2 Certificate
    {
        get
        {
            lock (_gate)
            {
                try
                {
                    Reload();
                }
                catch (Exception failure) when (Files.IsFailure(failure))
                {
                    // No segment can be written or applied either, and that is reported.
                }

                return _certificates[^1];
            }
        }
    }

    public bool IsOwn(X509Certificate? shown) => shown is not null
        && shown.GetPublicKey().AsSpan().SequenceEqual(Certificate.GetPublicKey());

    public void Dispose() => _certificates.ForEach(each => each.Dispose());

    private void Reload()
    {
        byte[] secret = EventKey.ReadSecrets(_directory)[0];
        if (_certificates.Count > 0 && secret.AsSpan().SequenceEqual(_secret))
        {
            return;
        }

        byte[] derived = HKDF.DeriveKey(
            HashAlgorithmName.SHA256, secret, SecretBytes, [], [.. "tomada-standby/v1 tls"u8]);
        using ECDsa key = ECDsa.Create(
            new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = [0, .. derived] });
        _certificates.Add(new CertificateRequest("CN=tomada-standby", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(1000)));
        _secret = secret;
    }
}
