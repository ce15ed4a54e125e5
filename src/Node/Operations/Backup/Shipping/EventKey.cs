using System.Security.Cryptography;
using NSec.Cryptography;
using Tomada.Node.Keys;

namespace Tomada.Node.Backup.Shipping;

/// <summary>
/// Encrypts and authenticates shipped files. It derives from <c>keys/devices</c> until a key
/// replacement writes <c>keys/copies</c>. Both are in every backup.
/// </summary>
/// <param name="dataDirectory">The directory that has the secrets.</param>
/// <param name="secrets">The secret in use, the retired ones, and <c>keys/devices</c> last.</param>
internal sealed class EventKey(string dataDirectory, byte[][] secrets)
{
    public const string FilePath = "keys/devices";

    private const int SaltBytes = 16;
    private const int KeyBytes = 32;
    private const int IdBytes = 4;

    /// <summary>Tells the folders of this node from those of others. It is no secret.</summary>
    public string Id =>
        Convert.ToHexStringLower(Derive(secrets[^1], [], "tomada-events/v1 id"u8, IdBytes));

    /// <summary>The key before the last replacement; null if there was none.</summary>
    public EventKey? Retired => secrets.Length > 1 ? new(dataDirectory, secrets[1..]) : null;

    /// <summary>Whether the directory still has this key.</summary>
    public bool IsCurrent => ReadSecrets(dataDirectory)[0].AsSpan().SequenceEqual(secrets[0]);

    private static ReadOnlySpan<byte> Start => "tomada-events/v1\n"u8;

    public static EventKey Load(string dataDirectory) =>
        new(dataDirectory, ReadSecrets(dataDirectory));

    /// <summary>Reads a directory's secrets. The first is the one in use.</summary>
    public static byte[][] ReadSecrets(string dataDirectory)
    {
        byte[] first = File.ReadAllBytes(Path.Combine(dataDirectory, FilePath));
        string path = Path.Combine(dataDirectory, ReplacementKeys.CopySecretsPath);
        if (!File.Exists(path))
        {
            return [first];
        }

        byte[] later = File.ReadAllBytes(path);
        return later.Length >= ReplacementKeys.CopySecretBytes
            ? [.. later.Chunk(ReplacementKeys.CopySecretBytes), first]
            : throw new IOException($"{path} is truncated. Take it from a backup.");
    }

    /// <summary>Writes one encrypted file.</summary>
    /// <param name="file">Receives it.</param>
    /// <param name="header">Its place.</param>
    /// <param name="write">Writes its records.</param>
    /// <param name="onMebibyte">Called after about each MiB. It may throw.</param>
    /// <exception cref="IOException">The keys were replaced meanwhile. Discard the file, because it
    /// may hold the new keys under the old one.</exception>
    public void Write(
        Stream file, SegmentHeader header, Action<SegmentWriter> write, Action? onMebibyte = null)
    {
        byte[] salt = RandomNumberGenerator.GetBytes(SaltBytes);
        file.Write(Start);
        file.Write(salt);
        using Key key = KeyOf(salt);
        AgePayload payload = new(file, key);
        using CallbackStream plain = new(write: payload.Write);
        using SegmentWriter segment = new(plain, onMebibyte);
        segment.Write(header);
        write(segment);
        segment.End();
        payload.Finish();
        if (!IsCurrent)
        {
            throw new IOException("The keys have just been replaced.");
        }
    }

    /// <summary>Reads one encrypted file.</summary>
    /// <exception cref="InvalidDataException">It is damaged or has another key.</exception>
    public T Read<T>(string path, Func<SegmentHeader, IEnumerable<ShippedEvent>, T> read)
    {
        using FileStream file = File.OpenRead(path);
        byte[] start = new byte[Start.Length + SaltBytes];
        file.ReadExactly(start);
        if (!start.AsSpan().StartsWith(Start))
        {
            throw new InvalidDataException("it is not a file of shipped events");
        }

        using Key key = KeyOf(start[Start.Length..]);
        using CallbackStream plain = new(read: new AgePayload(file, key).Read);
        using SegmentReader segment = new(plain);
        return read(segment.ReadHeader(), segment.ReadEvents());
    }

    private Key KeyOf(byte[] salt) => Key.Import(
        AeadAlgorithm.ChaCha20Poly1305,
        Derive(secrets[0], salt, "tomada-events/v1 payload"u8, KeyBytes),
        KeyBlobFormat.RawSymmetricKey);

    private static byte[] Derive(
        byte[] secret, byte[] salt, ReadOnlySpan<byte> purpose, int bytes) =>
        HKDF.DeriveKey(HashAlgorithmName.SHA256, secret, bytes, salt, purpose.ToArray());
}
