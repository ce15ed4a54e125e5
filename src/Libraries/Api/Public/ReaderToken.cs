using System.Buffers.Binary;
using System.Buffers.Text;
using System.Text;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Api.Public;

/// <summary>
/// A bearer token that opens a restricted ledger. A member's identity key or an auditor's key
/// signs it, so every node and follower can check it with the ledger's state alone.
/// </summary>
/// <param name="Network">The only network in which the token is valid.</param>
/// <param name="Key">The key that signed it.</param>
/// <param name="Expires">The end of its validity, on the wall clock.</param>
public sealed record ReaderToken(Digest Network, PublicKey Key, Timestamp Expires)
{
    public const string Prefix = "tomada-reader-";

    private const string Tag = "tomada/v1/reader-token";
    private const int ContentSize = Digest.Size + PublicKey.Size + sizeof(long);
    private const int Size = ContentSize + Signing.SignatureSize;
    private const int FileBytesMax = 4_096;

    /// <summary>Returns the token as text, signed by <see cref="Key"/>.</summary>
    public string Sign(SignMessage sign)
    {
        byte[] content = [.. Network.ToArray(), .. Key.ToArray(), .. new byte[sizeof(long)]];
        BinaryPrimitives.WriteInt64BigEndian(content.AsSpan(^sizeof(long)), Expires.UnixMs);
        byte[] signed = [.. content, .. sign(Signing.Message(Tag, content))];
        return Prefix + Base64Url.EncodeToString(signed);
    }

    /// <summary>Reads a token. Returns null if it is malformed or its signature is wrong.</summary>
    public static ReaderToken? Verify(string text, VerifySignature verify)
    {
        if (Decode(text) is not { } bytes)
        {
            return null;
        }

        PublicKey key = new(bytes.AsSpan(Digest.Size, PublicKey.Size));
        long expires =
            BinaryPrimitives.ReadInt64BigEndian(bytes.AsSpan(ContentSize - sizeof(long)));
        return verify(key, Signing.Message(Tag, bytes[..ContentSize]), bytes.AsSpan(ContentSize))
            ? new(new Digest(bytes.AsSpan(0, Digest.Size)), key, new Timestamp(expires))
            : null;
    }

    /// <summary>Returns the token in a file, as the option --token-file names it.</summary>
    /// <exception cref="UserException">The file holds no token.</exception>
    public static string ReadFile(FileInfo file)
    {
        string text = Encoding.UTF8.GetString(Files.ReadAll(file, FileBytesMax)).Trim();
        return Decode(text) is not null ? text : throw UserException.Configuration(
            $"{file} does not contain a reader token. Create one with 'tomada audit token'.");
    }

    private static byte[]? Decode(string text) =>
        text.StartsWith(Prefix, StringComparison.Ordinal)
        && text.Length == Prefix.Length + Base64Url.GetEncodedLength(Size)
        && Base64Url.IsValid(text.AsSpan(Prefix.Length), out int size) && size == Size
            ? Base64Url.DecodeFromChars(text.AsSpan(Prefix.Length))
            : null;
}
