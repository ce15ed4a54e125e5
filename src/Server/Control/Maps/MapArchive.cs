using System.Buffers.Binary;
using Tomada.Routing;

namespace Tomada.Node.Control.Maps;

/// <summary>The header of a PMTiles file, version 3. Browsers read the rest.</summary>
internal sealed record MapArchive(int ZoomMax, GeoPoint SouthWest, GeoPoint NorthEast)
{
    private const int HeaderBytes = 127;
    private const int SectionsAt = 8;
    private const int SectionsEnd = 72;
    private const int InternalCompressionAt = 97;
    private const int TileCompressionAt = 98;
    private const int TileTypeAt = 99;
    private const int ZoomMaxAt = 101;
    private const int SouthWestAt = 102;
    private const int NorthEastAt = 110;
    private const byte VectorTiles = 1;
    private const byte Gzip = 2;

    /// <summary>Returns the file's extent, or null with the reason why it is unusable.</summary>
    public static MapArchive? Read(string path, out string? why, bool checksLength = false)
    {
        byte[] header = new byte[HeaderBytes];
        long length;
        try
        {
            using FileStream file = File.OpenRead(path);
            file.ReadExactly(header);
            length = file.Length;
        }
        catch (Exception failed)
            when (failed is IOException or UnauthorizedAccessException or ArgumentException)
        {
            why = $"it cannot be read ({failed.Message.TrimEnd('.')})";
            return null;
        }

        why = WhyNot(header)
            ?? (checksLength && IsTruncated(header, (ulong)length) ? "it is incomplete" : null);
        return why is not null ? null : new MapArchive(
            header[ZoomMaxAt],
            Corner(header.AsSpan(SouthWestAt)),
            Corner(header.AsSpan(NorthEastAt)));
    }

    private static string? WhyNot(ReadOnlySpan<byte> header)
    {
        if (!header.StartsWith("PMTiles\u0003"u8))
        {
            return "it is not a PMTiles file of version 3";
        }

        if (header[TileTypeAt] != VectorTiles)
        {
            return "it does not contain vector tiles";
        }

        return header[InternalCompressionAt] > Gzip || header[TileCompressionAt] > Gzip
            ? "it uses a compression other than gzip"
            : null;
    }

    /// <summary>The header has an offset and a length for each of four sections.</summary>
    private static bool IsTruncated(ReadOnlySpan<byte> header, ulong fileLength)
    {
        for (int at = SectionsAt; at < SectionsEnd; at += 2 * sizeof(ulong))
        {
            ulong offset = BinaryPrimitives.ReadUInt64LittleEndian(header[at..]);
            ulong length = BinaryPrimitives.ReadUInt64LittleEndian(header[(at + sizeof(ulong))..]);
            if (offset > fileLength || length > fileLength - offset)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>The header stores the longitude first, in units of 1e-7 degrees.</summary>
    private static GeoPoint Corner(ReadOnlySpan<byte> bytes) => new(
        BinaryPrimitives.ReadInt32LittleEndian(bytes[sizeof(int)..]) / 10,
        BinaryPrimitives.ReadInt32LittleEndian(bytes) / 10);
}
