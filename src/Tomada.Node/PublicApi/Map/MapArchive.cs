using System.Buffers.Binary;
using Tomada.Api.Public;
using Tomada.Node.PublicApi.Stations;

namespace Tomada.Node.PublicApi.Map;

/// <summary>Reads the header of a PMTiles file, version 3. Browsers read the rest.</summary>
internal static class MapArchive
{
    private const int HeaderBytes = 127;
    private const int InternalCompressionAt = 97;
    private const int TileCompressionAt = 98;
    private const int TileTypeAt = 99;
    private const int ZoomMaxAt = 101;
    private const int SouthWestAt = 102;
    private const int NorthEastAt = 110;
    private const byte VectorTiles = 1;
    private const byte Gzip = 2;

    /// <summary>Returns the file's extent, or null with the reason why it is unusable.</summary>
    public static MapArchiveAnswer? Read(string path, out string? why)
    {
        byte[] header = new byte[HeaderBytes];
        try
        {
            using FileStream file = File.OpenRead(path);
            file.ReadExactly(header);
        }
        catch (Exception failed)
            when (failed is IOException or UnauthorizedAccessException or ArgumentException)
        {
            why = $"it cannot be read ({failed.Message.TrimEnd('.')})";
            return null;
        }

        why = WhyNot(header);
        return why is not null ? null : new MapArchiveAnswer(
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

    /// <summary>The header stores the longitude first, in units of 1e-7 degrees.</summary>
    private static CoordinatesAnswer Corner(ReadOnlySpan<byte> bytes) => StationAnswers.Coordinates(
        BinaryPrimitives.ReadInt32LittleEndian(bytes[sizeof(int)..]) / 10,
        BinaryPrimitives.ReadInt32LittleEndian(bytes) / 10);
}
