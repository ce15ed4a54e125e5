using System.Buffers.Text;
using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Text;
using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.SignedValues;

/// <summary>The public ECDSA key of a meter, on one of the seven curves of OCMF.</summary>
public sealed class MeterKey
{
    /// <summary>The accepted forms, for error messages.</summary>
    public const string Allowed =
        "an ECDSA public key on an OCMF curve, as PEM, hexadecimal or Base64";

    // OCPP wraps a key in Base64, which can hold hexadecimal text.
    private const int WrappingsMax = 3;

    private static readonly (string Name, string Oid, int Bytes)[] s_curves =
    [
        ("secp256r1", "1.2.840.10045.3.1.7", 32),
        ("secp256k1", "1.3.132.0.10", 32),
        ("brainpool256r1", "1.3.36.3.3.2.8.1.1.7", 32),
        ("secp192r1", "1.2.840.10045.3.1.1", 24),
        ("secp192k1", "1.3.132.0.31", 24),
        ("secp384r1", "1.3.132.0.34", 48),
        ("brainpool384r1", "1.3.36.3.3.2.8.1.1.11", 48),
    ];

    private readonly byte[] _der;

    private MeterKey(byte[] der, string curve) => (_der, Curve) = (der, curve);

    /// <summary>The curve's name in OCMF.</summary>
    public string Curve { get; }

    /// <summary>The hash that an EVSE publishes: SHA-256 of the DER SubjectPublicKeyInfo.</summary>
    public Digest Hash => Digest.Of(_der);

    /// <summary>
    /// Reads a SubjectPublicKeyInfo or an uncompressed point, as PEM, hexadecimal or Base64.
    /// </summary>
    public static bool TryParse(string? text, [NotNullWhen(true)] out MeterKey? key)
    {
        key = null;
        for (int i = 0; i < WrappingsMax && key is null; i++)
        {
            if (text is not { Length: <= DeviceLimits.MeterKeyMax }
                || Decode(text) is not { } bytes)
            {
                return false;
            }

            key = FromDer(bytes) ?? FromPoint(bytes);
            text = Encoding.Latin1.GetString(bytes);
        }

        return key is not null;
    }

    /// <summary>Reads a key from the command line, where it may also be a file's name.</summary>
    /// <exception cref="FormatException">It is neither a key nor a file that has one.</exception>
    public static MeterKey Load(string keyOrFile)
    {
        if (TryParse(keyOrFile, out MeterKey? key))
        {
            return key;
        }

        if (!File.Exists(keyOrFile))
        {
            throw new FormatException($"The meter key is not a file, and is not {Allowed}.");
        }

        byte[] bytes = new FileInfo(keyOrFile).Length <= DeviceLimits.MeterKeyMax
            ? File.ReadAllBytes(keyOrFile)
            : [];
        return TryParse(Encoding.UTF8.GetString(bytes), out key)
            ? key
            : FromDer(bytes) ?? throw new FormatException($"{keyOrFile} does not have {Allowed}.");
    }

    /// <summary>Returns the key in hexadecimal DER, as transparency software expects it.</summary>
    public override string ToString() => Convert.ToHexString(_der);

    /// <summary>Returns whether OCMF defines a signature algorithm. Some meters use the name that
    /// RFC 5639 gives to a Brainpool curve.</summary>
    internal static bool IsAlgorithm(string name) => s_curves.Any(curve =>
        name.Replace("brainpoolP", "brainpool", StringComparison.Ordinal)
            == $"ECDSA-{curve.Name}-SHA256");

    internal bool Verifies(
        byte[] data, byte[] signature,
        DSASignatureFormat format = DSASignatureFormat.Rfc3279DerSequence)
    {
        using ECDsa ecdsa = ECDsa.Create();
        ecdsa.ImportSubjectPublicKeyInfo(_der, out _);
        return ecdsa.VerifyData(data, signature, HashAlgorithmName.SHA256, format);
    }

    /// <summary>Decodes hexadecimal or Base64 text. Returns null for anything else.</summary>
    internal static byte[]? Decode(string text)
    {
        if (PemEncoding.TryFind(text, out PemFields pem))
        {
            return Convert.FromBase64String(text[pem.Base64Data]);
        }

        // The Open Charge Alliance prefixes a key with oca:ENCODING:TYPE:.
        string bare =
            text.StartsWith("oca:", StringComparison.Ordinal) ? text.Split(':')[^1] : text;
        bare = string.Concat(bare.Where(each => each != ':' && !char.IsWhiteSpace(each)));
        if (bare.Length % 2 == 0 && bare.All(char.IsAsciiHexDigit))
        {
            return Convert.FromHexString(bare);
        }

        return Base64.IsValid(bare) ? Convert.FromBase64String(bare) : null;
    }

    private static MeterKey? FromDer(byte[] der) =>
        Import(ecdsa => ecdsa.ImportSubjectPublicKeyInfo(der, out _));

    /// <summary>A bare point does not name its curve, but it lies on only one of them.</summary>
    private static MeterKey? FromPoint(byte[] bytes)
    {
        byte[] point = bytes is [4, ..] && bytes.Length % 2 == 1 ? bytes[1..] : bytes;
        return s_curves
            .Where(curve => curve.Bytes * 2 == point.Length)
            .Select(curve => Import(ecdsa => ecdsa.ImportParameters(new ECParameters
            {
                Curve = ECCurve.CreateFromValue(curve.Oid),
                Q = new ECPoint { X = point[..curve.Bytes], Y = point[curve.Bytes..] },
            })))
            .FirstOrDefault(key => key is not null);
    }

    private static MeterKey? Import(Action<ECDsa> import)
    {
        try
        {
            using ECDsa ecdsa = ECDsa.Create();
            import(ecdsa);
            string? oid = ecdsa.ExportParameters(includePrivateParameters: false).Curve.Oid?.Value;
            return s_curves.FirstOrDefault(curve => curve.Oid == oid).Name is { } name
                ? new MeterKey(ecdsa.ExportSubjectPublicKeyInfo(), name)
                : null;
        }
        catch (Exception error) when (
            error is CryptographicException or PlatformNotSupportedException)
        {
            return null;
        }
    }
}
