using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Tomada.Ocpp;

/// <summary>
/// The gateway's certificate chain and key. It takes up renewed files, and keeps the last usable
/// ones. One thread refreshes it, and any thread may read it.
/// </summary>
internal sealed class GatewayCertificate
{
    // OCPP requires the last two with an RSA certificate (A00.FR.318). They lack forward secrecy,
    // so .NET leaves them out, and only a station that offers no other suite gets them.
    private static readonly TlsCipherSuite[] s_rsaSuites =
    [
        TlsCipherSuite.TLS_AES_256_GCM_SHA384,
        TlsCipherSuite.TLS_AES_128_GCM_SHA256,
        TlsCipherSuite.TLS_CHACHA20_POLY1305_SHA256,
        TlsCipherSuite.TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384,
        TlsCipherSuite.TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,
        TlsCipherSuite.TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA384,
        TlsCipherSuite.TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256,
        TlsCipherSuite.TLS_RSA_WITH_AES_256_GCM_SHA384,
        TlsCipherSuite.TLS_RSA_WITH_AES_128_GCM_SHA256,
    ];

    private readonly string _chainFile;
    private readonly string _keyFile;
    private volatile Loaded _loaded;
    private volatile string? _failure;

    /// <exception cref="GatewayConfigException">The files cannot be used.</exception>
    public GatewayCertificate(string folder, TlsFiles files)
    {
        _chainFile = Path.Combine(folder, files.Certificate);
        _keyFile = Path.Combine(folder, files.Key);
        _loaded = Load(null);
    }

    /// <summary>Creates the options of one handshake.</summary>
    public SslServerAuthenticationOptions CreateOptions()
    {
        Loaded loaded = _loaded;
        return new()
        {
            ServerCertificateContext = loaded.Context,
            EnabledSslProtocols = SslProtocols.Tls12 | SslProtocols.Tls13,
            CipherSuitesPolicy = loaded.Suites,
        };
    }

    /// <summary>Reads the files again. Their times would not show a new target of a link.</summary>
    public void Refresh()
    {
        try
        {
            (_loaded, _failure) = (Load(_loaded), null);
        }
        catch (GatewayConfigException unusable)
        {
            _failure = $"{unusable.Message} The gateway keeps using the earlier certificate.";
        }
    }

    /// <summary>Returns what an operator must do about the certificate, or null.</summary>
    public string? FindProblem(DateTimeOffset now)
    {
        X509Certificate2 own = _loaded.Context.TargetCertificate;
        DateTimeOffset until = own.NotAfter.ToUniversalTime();

        // Short-lived certificates are renewed with a third of their time left.
        TimeSpan quarter = (own.NotAfter - own.NotBefore) / 4;
        bool isNear = until - now < quarter && until - now < OcppLimits.CertificateWarning;
        string state = until < now ? "expired" : "expires";
        return _failure ?? (isNear
            ? $"The certificate in {_chainFile} {state} at {until:u}. Replace it and its key."
            : null);
    }

    private Loaded Load(Loaded? known)
    {
        try
        {
            (string chain, string key) = (File.ReadAllText(_chainFile), File.ReadAllText(_keyFile));
            if ((chain, key) == (known?.Chain, known?.Key))
            {
                return known!;
            }

            X509Certificate2 own = X509Certificate2.CreateFromPem(chain, key);
            X509Certificate2Collection issuers = [];
            issuers.ImportFromPem(chain);
            issuers.RemoveAt(0);
            using RSA? rsa = own.GetRSAPublicKey();

            // With the system's roots, the chain would end before a cross-signed certificate.
            SslCertificateTrust trust = SslCertificateTrust.CreateForX509Collection(issuers);
            return new Loaded(
                chain, key, SslStreamCertificateContext.Create(own, issuers, offline: true, trust),
                rsa is not null && OperatingSystem.IsLinux() ? new(s_rsaSuites) : null);
        }
        catch (Exception wrong) when (wrong
            is IOException or UnauthorizedAccessException or CryptographicException
            or ArgumentException)
        {
            throw new GatewayConfigException(
                $"tls: cannot load the certificate: {wrong.Message} Check that {_keyFile} has the "
                + $"key of the first certificate in {_chainFile}.");
        }
    }

    private sealed record Loaded(
        string Chain, string Key, SslStreamCertificateContext Context, CipherSuitesPolicy? Suites);
}
