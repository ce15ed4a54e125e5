using System.Buffers.Binary;
using System.Globalization;
using Tomada.Routing;

namespace Tomada.Import.Osm;

/// <summary>
/// Heights of one degree by one degree, as SRTM's .hgt files have them: rows from north to south,
/// each height a big-endian number of 16 bits in metres.
/// </summary>
internal sealed class ElevationTile
{
    // Below the lowest road and above the highest; -32,768 stands for no height.
    private const int LowestM = -500;
    private const int HighestM = 7_000;

    private readonly byte[] _heights;
    private readonly int _steps;
    private readonly int _north;
    private readonly int _west;

    private ElevationTile(byte[] heights, int steps, int south, int west)
    {
        _heights = heights;
        _steps = steps;
        _north = (south + 1) * 1_000_000;
        _west = west * 1_000_000;
    }

    /// <summary>What the file of a tile is called, by its south-west corner in degrees.</summary>
    public static string NameOf(int south, int west)
    {
        char northOrSouth = south < 0 ? 'S' : 'N';
        char eastOrWest = west < 0 ? 'W' : 'E';
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{northOrSouth}{Math.Abs(south):00}{eastOrWest}{Math.Abs(west):000}.hgt");
    }

    /// <exception cref="OsmUnreadableException">It has not the size of a tile.</exception>
    public static ElevationTile Read(string path, int south, int west)
    {
        byte[] heights = File.ReadAllBytes(path);
        int side = (int)Math.Sqrt(heights.Length / sizeof(short));
        return side is 1_201 or 3_601 && heights.Length == side * side * sizeof(short)
            ? new ElevationTile(heights, side - 1, south, west)
            : throw new OsmUnreadableException(
                $"{path} has {heights.Length} bytes, which is not the size of an SRTM tile");
    }

    /// <summary>
    /// The height of a place on the tile in metres, between the four around it; NaN where one of
    /// them is not known.
    /// </summary>
    public float HeightM(GeoPoint at)
    {
        double row = (_north - at.LatitudeMicrodegrees) / 1e6 * _steps;
        double column = (at.LongitudeMicrodegrees - _west) / 1e6 * _steps;
        int top = Math.Min((int)row, _steps - 1);
        int left = Math.Min((int)column, _steps - 1);
        double north = Between(Height(top, left), Height(top, left + 1), column - left);
        double south = Between(Height(top + 1, left), Height(top + 1, left + 1), column - left);
        return (float)Between(north, south, row - top);
    }

    private double Height(int row, int column)
    {
        int heightM = BinaryPrimitives.ReadInt16BigEndian(
            _heights.AsSpan(((row * (_steps + 1)) + column) * sizeof(short)));
        return heightM is >= LowestM and <= HighestM ? heightM : double.NaN;
    }

    private static double Between(double one, double other, double share) =>
        one + ((other - one) * share);
}
