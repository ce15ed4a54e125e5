using System.Globalization;
using Tomada.Routing;

namespace Tomada.Import.Zones;

/// <summary>Searches the table of time zone borders, which README.md describes.</summary>
internal static class ZoneBorders
{
    private const int Columns = 48;
    private const int Rows = 24;
    private const double GridDegrees = 7.5;
    private const double MetersPerDegree = 111_195;

    private static readonly (string[] Zones, int[] Squares) s_table = Read();

    public static IReadOnlyList<string> Zones => s_table.Zones;

    /// <summary>Lists the zones within a distance, the nearest first. Those at sea start with
    /// "Etc/".</summary>
    public static string[] Near(GeoPoint at, double meters)
    {
        double latitude = at.LatitudeMicrodegrees / 1e6;
        double longitude = at.LongitudeMicrodegrees / 1e6;
        double narrowing = Math.Cos(double.DegreesToRadians(latitude));
        Dictionary<string, double> found = [];
        for (int i = 0; i < Columns * Rows; i++)
        {
            (int row, int column) = Math.DivRem(i, Columns);
            Visit(i, 90 - (row * GridDegrees), (column * GridDegrees) - 180, GridDegrees / 2);
        }

        return [.. found.OrderBy(each => each.Value).Select(each => each.Key)];

        // A flat map is exact enough, because the borders are coarse.
        void Visit(int square, double north, double west, double half)
        {
            double down = Math.Max(0, Math.Abs(north - half - latitude) - half);
            double turn = Math.Abs(west + half - longitude);
            double across = Math.Max(0, Math.Min(turn, 360 - turn) - half) * narrowing;
            double distance = MetersPerDegree * Math.Sqrt((down * down) + (across * across));
            if (distance > meters)
            {
                return;
            }

            int value = s_table.Squares[square];
            if (value < 0)
            {
                string zone = s_table.Zones[~value];
                found[zone] = Math.Min(distance, found.GetValueOrDefault(zone, distance));
                return;
            }

            for (int i = 0; i < 4; i++)
            {
                Visit(value + i, north - (i / 2 * half), west + (i % 2 * half), half / 2);
            }
        }
    }

    private static (string[], int[]) Read()
    {
        using StreamReader file =
            new(typeof(ZoneBorders).Assembly.GetManifestResourceStream("borders.txt")!);
        string[] parts = file.ReadToEnd().TrimEnd().Split("\n\n");
        return (
            parts[1].Split('\n'),
            Array.ConvertAll(
                parts[2].Split(' ', '\n'), each => int.Parse(each, CultureInfo.InvariantCulture)));
    }
}
