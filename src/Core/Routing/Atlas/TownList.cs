using System.Text.Json;

namespace Tomada.Routing;

/// <summary>Collects towns from several sources, without duplicates.</summary>
public sealed class TownList
{
    /// <summary>Assumed for a town that only the road graph or an address names.</summary>
    public const int UnknownPopulation = 10_000;

    private readonly Dictionary<(string Words, (int, int) Cell), NamedPoint> _byName = [];
    private readonly List<NamedPoint> _all = [];

    /// <summary>Lists a graph's towns and those that ship with the program.</summary>
    public static Gazetteer Of(RoadGraph? roads)
    {
        (TownList bundled, TownList towns) = (ReadBundled(), new());

        // The nodes of an imported graph are junctions. Those of any other graph are towns.
        foreach (Place place in roads is { IsImported: false } ? roads.StopPlaces : [])
        {
            NamedPoint town = new(
                place.Name, place.State, place.At, UnknownPopulation, roads!.NodeOf(place.Id));
            towns.Add(town with { Population = (bundled.Find(town) ?? town).Population });
        }

        bundled._all.ForEach(towns.Add);
        TownGrid grid = new(bundled._all.Select(town => (town.At, town.Population)));
        foreach (Town town in roads?.Towns ?? [])
        {
            string region = bundled._all.ElementAtOrDefault(grid.Around(town.At))?.Detail ?? "";
            towns.Add(new NamedPoint(town.Name, region, town.At, town.Population));
        }

        return towns.ToGazetteer();
    }

    /// <summary>Adds a town, unless one of its name is already nearby.</summary>
    public void Add(NamedPoint town)
    {
        (int, int) cell = TownGrid.CellsAround(town.At).First();
        if (Find(town) is null && _byName.TryAdd((SearchNames.WordsOf(town.Name), cell), town))
        {
            _all.Add(town);
        }
    }

    public Gazetteer ToGazetteer() => Gazetteer.Of(
        [.. _all.OrderBy(town => SearchNames.WordsOf(town.Name), StringComparer.Ordinal)]);

    /// <summary>Reads the list from GeoNames that makeTowns.mjs writes.</summary>
    private static TownList ReadBundled()
    {
        using var file = typeof(TownList).Assembly.GetManifestResourceStream("towns.json");
        using JsonDocument json = JsonDocument.Parse(file!);
        TownList towns = new();
        foreach (JsonElement row in json.RootElement.EnumerateArray())
        {
            GeoPoint at = new(row[2].GetInt32() * 1000, row[3].GetInt32() * 1000);
            towns.Add(new(row[0].GetString()!, row[1].GetString()!, at, row[4].GetInt32() * 1000));
        }

        return towns;
    }

    private NamedPoint? Find(NamedPoint town)
    {
        string words = SearchNames.WordsOf(town.Name);
        return TownGrid.CellsAround(town.At)
            .Select(cell => _byName.GetValueOrDefault((words, cell)))
            .FirstOrDefault(known => known?.At.DistanceM(town.At) <= RoutingLimits.SameTownM);
    }
}
