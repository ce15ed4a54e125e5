namespace Tomada.Routing;

/// <summary>Estimates which town a position belongs to. A larger one reaches farther.</summary>
internal sealed class TownGrid(IEnumerable<(GeoPoint At, int Population)> towns)
{
    private const int CellMicrodegrees = 250_000;

    /// <summary>Positions in a block of this size share one result.</summary>
    private const int BlockMicrodegrees = 4_000;

    /// <summary>About 1 km, added so that a city's streets do not go to its districts.</summary>
    private const int CenterMicrodegrees = 9_000;

    private readonly Dictionary<(int, int), Pull[]> _cells = towns
        .Select((town, index) => new Pull(index, town.At, 1 / Math.Sqrt(town.Population + 1.0)))
        .GroupBy(town => CellOf(town.At, CellMicrodegrees))
        .ToDictionary(cell => cell.Key, cell => cell.ToArray());

    private readonly Dictionary<(int, int), int> _blocks = [];

    /// <summary>Returns the town's index, or -1 if none is near.</summary>
    public int Around(GeoPoint at)
    {
        (int, int) block = CellOf(at, BlockMicrodegrees);
        return _blocks.TryGetValue(block, out int town) ? town : _blocks[block] = Search(at);
    }

    /// <summary>Returns the nine cells around a position. Its own is the first.</summary>
    public static IEnumerable<(int Row, int Column)> CellsAround(GeoPoint at)
    {
        (int row, int column) = CellOf(at, CellMicrodegrees);
        return Enumerable.Range(4, 9).Select(i => (row - 1 + (i / 3 % 3), column - 1 + (i % 3)));
    }

    private static (int Row, int Column) CellOf(GeoPoint at, double size) => (
        (int)Math.Floor(at.LatitudeMicrodegrees / size),
        (int)Math.Floor(at.LongitudeMicrodegrees / size));

    private int Search(GeoPoint at)
    {
        double shrink = Math.Cos(at.LatitudeMicrodegrees * Math.PI / 180e6);
        (int best, double least) = (-1, double.MaxValue);
        foreach ((int, int) cell in CellsAround(at))
        {
            foreach (Pull town in _cells.GetValueOrDefault(cell) ?? [])
            {
                double y = town.At.LatitudeMicrodegrees - at.LatitudeMicrodegrees;
                double x = (town.At.LongitudeMicrodegrees - at.LongitudeMicrodegrees) * shrink;
                double cost = (Math.Sqrt((x * x) + (y * y)) + CenterMicrodegrees) * town.Weight;
                (best, least) = cost < least ? (town.Index, cost) : (best, least);
            }
        }

        return best;
    }

    private readonly record struct Pull(int Index, GeoPoint At, double Weight);
}
