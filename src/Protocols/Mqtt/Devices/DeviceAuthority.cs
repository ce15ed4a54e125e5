using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Node.Devices;

/// <summary>
/// The company's own certificate authority for its devices: ECDSA P-256. It signs the client
/// certificates of devices and the certificate that the broker shows them, and nothing else.
/// </summary>
public sealed class DeviceAuthority : IDisposable
{
    internal const string KeyPath = "keys/device-authority.pem";

    private const string ClientAuthentication = "1.3.6.1.5.5.7.3.2";
    private const string ServerAuthentication = "1.3.6.1.5.5.7.3.1";
    private const string P256 = "1.2.840.10045.3.1.7";
    private const int SerialSize = 16;

    private readonly X509Certificate2 _authority;

    private DeviceAuthority(X509Certificate2 authority) => _authority = authority;

    /// <summary>What devices trust, in PEM.</summary>
    public string Pem => _authority.ExportCertificatePem();

    /// <summary>How long a device's certificate is good; it enrols again before the end.</summary>
    public static TimeSpan DeviceValidity { get; } = TimeSpan.FromDays(397);

    /// <summary>How long before its end a broker's certificate is made anew.</summary>
    public static TimeSpan RenewedBefore { get; } = TimeSpan.FromDays(30);

    /// <summary>How long the authority itself is good.</summary>
    public static TimeSpan AuthorityValidity { get; } = TimeSpan.FromDays(3_650);

    /// <summary>
    /// How long before its making a certificate counts as good: clocks of devices are wrong.
    /// </summary>
    public static TimeSpan Backdated { get; } = TimeSpan.FromDays(1);

    /// <summary>Reads the authority of a data directory, made at the first time.</summary>
    public static DeviceAuthority LoadOrCreate(
        CompanyId company, string dataDirectory, TimeProvider wall)
    {
        string path = Path.Combine(dataDirectory, KeyPath);
        if (!File.Exists(path) || !IsValid(File.ReadAllText(path)))
        {
            PrivateFiles.CreateDirectory(Path.GetDirectoryName(path)!);
            using ECDsa key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
            CertificateRequest request = new(
                $"CN={company} devices", key, HashAlgorithmName.SHA256);
            request.CertificateExtensions.Add(
                new X509BasicConstraintsExtension(true, true, 0, true));
            request.CertificateExtensions.Add(
                new X509KeyUsageExtension(
                    X509KeyUsageFlags.KeyCertSign | X509KeyUsageFlags.CrlSign, true));
            using X509Certificate2 made = request.CreateSelfSigned(
                wall.GetUtcNow() - Backdated, wall.GetUtcNow() + AuthorityValidity);
            string pem = made.ExportCertificatePem() + "\n" + key.ExportPkcs8PrivateKeyPem();
            AtomicFile.Replace(path, System.Text.Encoding.ASCII.GetBytes(pem));
        }

        string text = File.ReadAllText(path);
        return new DeviceAuthority(X509Certificate2.CreateFromPem(text, text));
    }

    /// <summary>Returns whether a text holds a certificate and its private key.</summary>
    internal static bool IsValid(string pem)
    {
        try
        {
            X509Certificate2.CreateFromPem(pem, pem).Dispose();
            return true;
        }
        catch (Exception malformed) when (malformed is CryptographicException or ArgumentException)
        {
            return false;
        }
    }

    /// <summary>
    /// Signs a device's request; its subject is what the device is, not what it says.
    /// </summary>
    /// <param name="device">For whom.</param>
    /// <param name="csr">PKCS #10 in PEM, signed with the device's key.</param>
    /// <param name="wall">The wall clock.</param>
    /// <param name="why">When null: what is wrong with the request.</param>
    public X509Certificate2? Certify(
        DeviceAddress device, string csr, TimeProvider wall, out string? why)
    {
        try
        {
            CertificateRequest asked = CertificateRequest.LoadSigningRequestPem(
                csr, HashAlgorithmName.SHA256);
            using ECDsa? key = asked.PublicKey.GetECDsaPublicKey();
            if (key is null || key.ExportParameters(false).Curve.Oid.Value != P256)
            {
                why = "csr: expected an ECDSA P-256 key";
                return null;
            }

            why = null;
            CertificateRequest request = new(
                $"CN={device.User}", key, HashAlgorithmName.SHA256);
            return Sign(request, ClientAuthentication, wall);
        }
        catch (Exception malformed) when (malformed is CryptographicException or ArgumentException)
        {
            why = "csr: expected one PKCS #10 request in PEM with a valid signature";
            return null;
        }
    }

    /// <summary>A certificate for a broker, with a key of its own.</summary>
    /// <param name="found">The DNS names and addresses by which devices find it.</param>
    /// <param name="wall">The wall clock.</param>
    public X509Certificate2 ForBroker(IEnumerable<string> found, TimeProvider wall)
    {
        using ECDsa key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        CertificateRequest request = new("CN=broker", key, HashAlgorithmName.SHA256);
        SubjectAlternativeNameBuilder names = new();
        foreach (string each in found)
        {
            if (IPAddress.TryParse(each, out IPAddress? address))
            {
                names.AddIpAddress(address);
            }
            else
            {
                names.AddDnsName(each);
            }
        }

        request.CertificateExtensions.Add(names.Build());
        using X509Certificate2 signed = Sign(request, ServerAuthentication, wall);
        return signed.CopyWithPrivateKey(key);
    }

    /// <summary>
    /// When to make another one; never when that would not last longer, or when somebody else
    /// signed it.
    /// </summary>
    public DateTimeOffset RenewalOf(X509Certificate2 broker) =>
        broker.Issuer == _authority.Subject && broker.NotAfter < _authority.NotAfter
            ? broker.NotAfter - RenewedBefore
            : DateTimeOffset.MaxValue;

    /// <summary>The list of revoked certificates (RFC 5280), for a broker that checks.</summary>
    /// <param name="serials">Their serial numbers in hexadecimal.</param>
    /// <param name="wall">The wall clock.</param>
    public string RevokedPem(IEnumerable<string> serials, TimeProvider wall)
    {
        DateTimeOffset now = wall.GetUtcNow();
        CertificateRevocationListBuilder list = new();
        foreach (string serial in serials)
        {
            list.AddEntry(Convert.FromHexString(serial), now);
        }

        // A list that has run out would lock every device out.
        byte[] made = list.Build(
            _authority, now.ToUnixTimeMilliseconds(), now + AuthorityValidity,
            HashAlgorithmName.SHA256, thisUpdate: now - Backdated);
        return PemEncoding.WriteString("X509 CRL", made) + "\n";
    }

    /// <summary>Whether this authority signed it and it is good now.</summary>
    public bool IsOwn(X509Certificate2 certificate, TimeProvider wall)
    {
        using X509Chain chain = new();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.Add(_authority);
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.VerificationTime = wall.GetUtcNow().UtcDateTime;
        chain.ChainPolicy.ApplicationPolicy.Add(new Oid(ClientAuthentication));
        return chain.Build(certificate);
    }

    public void Dispose() => _authority.Dispose();

    private X509Certificate2 Sign(CertificateRequest request, string usage, TimeProvider wall)
    {
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(false, false, 0, true));
        request.CertificateExtensions.Add(
            new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature, true));
        request.CertificateExtensions.Add(
            new X509EnhancedKeyUsageExtension([new Oid(usage)], false));
        DateTimeOffset from = wall.GetUtcNow() - Backdated;
        DateTimeOffset until = wall.GetUtcNow() + DeviceValidity;
        return request.Create(
            _authority,
            from > _authority.NotBefore ? from : _authority.NotBefore,
            until < _authority.NotAfter ? until : _authority.NotAfter,
            RandomNumberGenerator.GetBytes(SerialSize));
    }
}
