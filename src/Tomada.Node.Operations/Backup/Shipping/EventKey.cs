using System.Security.Cryptography;
using NSec.Cryptography;

namespace Tomada.Node.Backup.Shipping;

/// <summary>
/// Encrypts and authenticates shipped files. It derives from <c>keys/devices</c>, which never
/// changes and is in every backup, so that any backup of a node opens all its events.
/// </summary>
internal sealed class EventKey(byte[] secret)
{
    public const string FilePath = "keys/devices";

    private const int SaltBytes = 16;
    private const int KeyBytes = 32;
    private const int IdBytes = 4;

    /// <summary>Tells the folders of this node from those of others. It is no secret.</summary>
    public string Id => Convert.ToHexStringLower(Derive([], "tomada-events/v1 id"u8, IdBytes));

    private static ReadOnlySpan<byte> Start => "tomada-events/v1\n"u8;

    public static EventKey Load(string dataDirectory) =>
        new(File.ReadAllBytes(Path.Combine(dataDirectory, FilePath)));

    /// <summary>Writes one encrypted file.</summary>
    /// <param name="file">Receives it.</param>
    /// <param name="header">Its place.</param>
    /// <param name="write">Writes its records.</param>
    /// <param name="onMebibyte">Called after about each MiB. It may throw.</param>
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
        Derive(salt, "tomada-events/v1 payload"u8, KeyBytes),
        KeyBlobFormat.RawSymmetricKey);

    private byte[] Derive(byte[] salt, ReadOnlySpan<byte> purpose, int bytes) =>
        HKDF.DeriveKey(HashAlgorithmName.SHA256, secret, bytes, salt, purpose.ToArray());
}
