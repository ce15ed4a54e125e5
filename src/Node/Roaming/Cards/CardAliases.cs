using System.Buffers.Binary;
using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cards;

/// <summary>
/// Names a card differently for each CPO. An alias is one AES block that holds the card's number,
/// the CPO and the time at which the card was added. It needs no table and does not depend on the
/// card's ID. The time tells apart two cards that got one number before and after a restore.
/// </summary>
internal sealed class CardAliases : IDisposable
{
    public const int Size = 16;

    private readonly Lock _gate = new();
    private readonly Aes _aes = Aes.Create();

    public CardAliases(byte[] key) => _aes.Key = key;

    public static string ToText(byte[] alias) => Base64Url.EncodeToString(alias);

    public static byte[]? FromText(string text) =>
        Base64Url.IsValid(text, out int length) && length == Size
            ? Base64Url.DecodeFromChars(text)
            : null;

    public byte[] Create(CompanyId cpo, long number, long addedAt) =>
        Create(cpo, [(number, addedAt)])[0];

    public byte[][] Create(CompanyId cpo, IReadOnlyList<(long Number, long AddedAt)> cards)
    {
        long tag = TagOf(cpo);
        byte[] blocks = new byte[cards.Count * Size];
        for (int i = 0; i < cards.Count; i++)
        {
            Span<byte> block = blocks.AsSpan(i * Size);
            BinaryPrimitives.WriteInt64BigEndian(block, cards[i].Number);
            BinaryPrimitives.WriteInt64BigEndian(block[sizeof(long)..], cards[i].AddedAt ^ tag);
        }

        lock (_gate)
        {
            // Each block is a separate, unique message, so ECB reveals no pattern.
            return [.. _aes.EncryptEcb(blocks, PaddingMode.None).Chunk(Size)];
        }
    }

    /// <summary>Decrypts an alias. It is genuine only if a card has both values.</summary>
    public (long Number, long AddedAt) Open(CompanyId cpo, byte[] alias)
    {
        byte[] block;
        lock (_gate)
        {
            block = _aes.DecryptEcb(alias, PaddingMode.None);
        }

        return (
            BinaryPrimitives.ReadInt64BigEndian(block),
            BinaryPrimitives.ReadInt64BigEndian(block.AsSpan(sizeof(long))) ^ TagOf(cpo));
    }

    public void Dispose() => _aes.Dispose();

    private static long TagOf(CompanyId cpo) =>
        BinaryPrimitives.ReadInt64BigEndian(SHA256.HashData(Encoding.ASCII.GetBytes(cpo.Value)));
}
