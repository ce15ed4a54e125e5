using System.Globalization;
using Tomada.Routing;

namespace Tomada.Node.PublicApi.Map;

/// <summary>Towns from several sources, without duplicates, by name and by position.</summary>
internal sealed class TownList
{
    /// <summary>The side of a cell of the position index, in millionths of a degree.</summary>
    private const double Cell = 250_000;

    private readonly Dictionary<(string Name, int Row, int Column), MapPlace> _byName = [];
    private readonly Dictionary<(int Row, int Column), List<MapPlace>> _byCell = [];

    public List<MapPlace> All { get; } = [];

    /// <summary>Reads the towns that ship with the program (GeoNames; see makeTowns.mjs).</summary>
    public static TownList ReadBundled()
    {
        using StreamReader file = new(
            typeof(TownList).Assembly.GetManifestResourceStream("Tomada.Node.towns.tsv")!);
        TownList towns = new();
        while (file.ReadLine()?.Split('\t') is [var name, var region, var y, var x, var size])
        {
            GeoPoint at = new(Number(y) * 1000, Number(x) * 1000);
            towns.Add(new MapPlace(MapPlaceKind.Town, name, region, at, Number(size) * 1000));
        }

        return towns;

        static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);
    }

    /// <summary>Adds a town, unless one of its name is already nearby.</summary>
    public void Add(MapPlace town)
    {
        (int row, int column) = CellOf(town.At);
        if (Find(town) is not null || !_byName.TryAdd((town.NameWords, row, column), town))
        {
            return;
        }

        _byCell.TryAdd((row, column), []);
        _byCell[(row, column)].Add(town);
        All.Add(town);
    }

    /// <summary>Returns the nearby town of the same name, or null.</summary>
    public MapPlace? Find(MapPlace town) => CellsAround(town.At)
        .Select(cell => _byName.GetValueOrDefault((town.NameWords, cell.Row, cell.Column)))
        .FirstOrDefault(known => known?.At.DistanceM(town.At) <= MapLimits.SameTownM);

    /// <summary>Estimates which town a position belongs to. A larger one reaches farther.</summary>
    public MapPlace? Around(GeoPoint at) => CellsAround(at)
        .SelectMany(cell => _byCell.GetValueOrDefault(cell) ?? [])
        .MinBy(town => (town.At.DistanceM(at) + 1000) / Math.Sqrt(town.Population + 1.0));

    private static (int Row, int Column) CellOf(GeoPoint at) => (
        (int)Math.Floor(at.LatitudeMicrodegrees / Cell),
        (int)Math.Floor(at.LongitudeMicrodegrees / Cell));

    private static IEnumerable<(int Row, int Column)> CellsAround(GeoPoint at)
    {
        (int row, int column) = CellOf(at);
        return Enumerable.Range(0, 9).Select(i => (row - 1 + (i / 3), column - 1 + (i % 3)));
    }
}
