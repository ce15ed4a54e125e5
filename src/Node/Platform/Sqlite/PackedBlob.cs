using System.IO.Compression;

namespace Tomada.Node.Sqlite;

/// <summary>
/// Compresses a stored record without loss. Records of earlier releases are not compressed, so a
/// first byte that starts neither JSON nor CBOR marks those that are.
/// </summary>
internal static class PackedBlob
{
    private const byte Marker = 0xFF;
    private const int Quality = 4;
    private const int QuickQuality = 1;
    private const int WindowBits = 16;

    /// <param name="record">The encoded record.</param>
    /// <param name="isFinal">False if it is soon replaced, so that speed matters most.</param>
    public static byte[] Pack(byte[] record, bool isFinal = true)
    {
        int quality = isFinal ? Quality : QuickQuality;
        byte[] packed = new byte[1 + BrotliEncoder.GetMaxCompressedLength(record.Length)];
        packed[0] = Marker;
        return BrotliEncoder.TryCompress(record, packed.AsSpan(1), out int n, quality, WindowBits)
            ? packed[..(1 + n)]
            : record;
    }

    public static byte[] Unpack(byte[] stored)
    {
        if (stored is not [Marker, ..])
        {
            return stored;
        }

        using BrotliStream packed =
            new(new MemoryStream(stored, 1, stored.Length - 1), CompressionMode.Decompress);
        using MemoryStream record = new();
        packed.CopyTo(record);
        return record.ToArray();
    }
}
