using System.Globalization;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using NSec.Cryptography;
using Tomada.Common;

namespace Tomada.Node.Backup;

/// <summary>
/// The header of an age file (c2sp.org/age) that is encrypted with a passphrase. It holds the file
/// key, from which the key of the payload derives.
/// </summary>
internal static partial class AgeHeader
{
    private const int KeyBytes = 32;
    private const int FileKeyBytes = 16;
    private const int SaltBytes = 16;
    private const int NonceBytes = 16;

    // With a work factor of two digits, the text has a fixed size.
    private const int TextBytes = 150;

    /// <summary>The first bytes of every age file.</summary>
    public static ReadOnlySpan<byte> Start => "age-encryption.org/"u8;

    private static AeadAlgorithm Cipher => AeadAlgorithm.ChaCha20Poly1305;

    /// <summary>Writes a header and the payload's nonce. Returns the payload's key.</summary>
    public static Key Write(Stream output, byte[] passphrase, int workFactor)
    {
        byte[] fileKey = RandomNumberGenerator.GetBytes(FileKeyBytes);
        byte[] salt = RandomNumberGenerator.GetBytes(SaltBytes);
        byte[] nonce = RandomNumberGenerator.GetBytes(NonceBytes);
        using Key wrapKey = WrapKey(passphrase, salt, workFactor);
        byte[] wrapped = Cipher.Encrypt(wrapKey, new byte[Cipher.NonceSize], [], fileKey);
        output.Write(TextOf(salt, workFactor, wrapped, fileKey));
        output.Write(nonce);
        return PayloadKey(fileKey, nonce);
    }

    /// <summary>Reads a header and the payload's nonce. Returns the payload's key.</summary>
    /// <exception cref="InvalidDataException">The message completes "The file …".</exception>
    public static Key Read(Stream input, byte[] passphrase)
    {
        byte[] header = new byte[TextBytes + NonceBytes];
        if (input.ReadAtLeast(header, header.Length, throwOnEndOfStream: false) < header.Length)
        {
            throw new InvalidDataException(BackupFaults.Truncated);
        }

        Match text = Text().Match(Encoding.ASCII.GetString(header, 0, TextBytes));
        int workFactor = text.Success
            ? int.Parse(text.Groups["factor"].Value, CultureInfo.InvariantCulture)
            : 0;
        if (workFactor is 0 or > BackupLimits.WorkFactorMax)
        {
            throw new InvalidDataException(BackupFaults.Foreign);
        }

        byte[] salt = Decode(text.Groups["salt"].Value + "==");
        byte[] wrapped = Decode(text.Groups["key"].Value + "=");
        using Key wrapKey = WrapKey(passphrase, salt, workFactor);
        byte[] fileKey = new byte[FileKeyBytes];
        if (!Cipher.Decrypt(wrapKey, new byte[Cipher.NonceSize], [], wrapped, fileKey))
        {
            throw new InvalidDataException(BackupFaults.WrongPassphrase);
        }

        // This checks the MAC, and that the Base64 text is canonical.
        return CryptographicOperations.FixedTimeEquals(
            TextOf(salt, workFactor, wrapped, fileKey), header.AsSpan(0, TextBytes))
            ? PayloadKey(fileKey, header[TextBytes..])
            : throw new InvalidDataException(BackupFaults.Modified);
    }

    private static byte[] Decode(string text) => System.Buffers.Text.Base64.IsValid(text)
        ? Convert.FromBase64String(text)
        : throw new InvalidDataException(BackupFaults.Modified);

    private static byte[] TextOf(byte[] salt, int workFactor, byte[] wrapped, byte[] fileKey)
    {
        string signed = string.Create(
            CultureInfo.InvariantCulture,
            $"age-encryption.org/v1\n-> scrypt {Base64(salt)} {workFactor}\n"
            + $"{Base64(wrapped)}\n---");
        byte[] mac = HMACSHA256.HashData(
            Derive(fileKey, [], "header"u8), Encoding.ASCII.GetBytes(signed));
        return Encoding.ASCII.GetBytes($"{signed} {Base64(mac)}\n");
    }

    private static Key WrapKey(byte[] passphrase, byte[] salt, int workFactor)
    {
        // NSec starts libsodium here. Its own scrypt accepts only salts of 32 bytes.
        byte[] key = new byte[Cipher.KeySize];
        byte[] labeled = [.. "age-encryption.org/v1/scrypt"u8, .. salt];
        return Scrypt(
            passphrase, (nuint)passphrase.Length, labeled, (nuint)labeled.Length,
            cost: 1UL << workFactor, blockSize: 8, lanes: 1, key, (nuint)key.Length) == 0
            ? Key.Import(Cipher, key, KeyBlobFormat.RawSymmetricKey)
            : throw UserException.Failed(
                $"The passphrase needs {1 << (workFactor - 10)} MiB of memory to become a key. "
                + "Allow the command more memory.");
    }

    private static Key PayloadKey(byte[] fileKey, byte[] nonce) =>
        Key.Import(Cipher, Derive(fileKey, nonce, "payload"u8), KeyBlobFormat.RawSymmetricKey);

    private static byte[] Derive(byte[] fileKey, byte[] salt, ReadOnlySpan<byte> info) =>
        HKDF.DeriveKey(HashAlgorithmName.SHA256, fileKey, KeyBytes, salt, info.ToArray());

    private static string Base64(byte[] bytes) => Convert.ToBase64String(bytes).TrimEnd('=');

    [DllImport("libsodium", EntryPoint = "crypto_pwhash_scryptsalsa208sha256_ll")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Scrypt(
        byte[] password, nuint passwordBytes, byte[] salt, nuint saltBytes, ulong cost,
        uint blockSize, uint lanes, [Out] byte[] key, nuint keyBytes);

    [GeneratedRegex(
        @"^age-encryption\.org/v1\n-> scrypt (?<salt>[A-Za-z0-9+/]{22}) (?<factor>[1-9][0-9])\n"
        + @"(?<key>[A-Za-z0-9+/]{43})\n--- ")]
    private static partial Regex Text();
}
