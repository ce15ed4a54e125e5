using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.PublicApi.Stations;
using Tomada.Routing;

namespace Tomada.Node.PublicApi.Map;

/// <summary>
/// The towns, streets and charging locations that the map names and finds. One caller at a time.
/// </summary>
internal sealed class MapPlaces(RoadGraph? roads)
{
    private static readonly Gazetteer s_none = Gazetteer.Of([]);

    private readonly Gazetteer _towns = roads?.Atlas.Towns ?? TownList.Of(null);
    private Gazetteer _cities = s_none;
    private Lazy<Gazetteer> _locations = new(s_none);
    private object? _followed;

    /// <summary>Takes up the ledger's locations, if they have changed.</summary>
    public void Follow(LedgerState state)
    {
        if (ReferenceEquals(_followed, state.Locations))
        {
            return;
        }

        _followed = state.Locations;
        PutLocation[] published = [.. state.Locations.Values];
        _cities = UnknownCities(published);
        _locations = new(() => Gazetteer.Of(Array.ConvertAll(published, each => new NamedPoint(
            each.Name, $"{each.Address.Trim()}, {each.City.Trim()}", PositionOf(each), 0))));
    }

    /// <summary>Returns the largest towns in an area.</summary>
    public IEnumerable<MapTownAnswer> TownsIn(MapBox area) =>
        _towns.LargestIn(area, MapLimits.TownsPerTileMax)
            .Concat(_cities.LargestIn(area, MapLimits.TownsPerTileMax))
            .Take(MapLimits.TownsPerTileMax)
            .Select(town => new MapTownAnswer(town.Name, town.Population, CoordinatesOf(town)));

    /// <summary>Finds a name or an address, with the best match first.</summary>
    public IEnumerable<MapPlaceAnswer> Find(string text)
    {
        AddressQuery query = new(text);
        (string Kind, int Order, Gazetteer Points)[] sources =
        [
            ("town", 0, _towns),
            ("town", 0, _cities),
            ("location", 1, _locations.Value),
            ("street", 2, roads is { IsImported: true } ? roads.Atlas.Streets : s_none),
        ];
        IEnumerable<MapPlaceAnswer> found =
            from source in sources
            from match in source.Points.Find(query, MapLimits.ResultsMax)
            orderby match.Mismatch, source.Order, match.Point.Node < 0, -match.Point.Population
            select ToAnswer(source.Kind, match.Point);
        return found.Take(MapLimits.ResultsMax);
    }

    private static GeoPoint PositionOf(PutLocation location) =>
        new(location.LatitudeE6, location.LongitudeE6);

    private static CoordinatesAnswer CoordinatesOf(NamedPoint point) =>
        StationAnswers.Coordinates(point.At.LatitudeMicrodegrees, point.At.LongitudeMicrodegrees);

    private MapPlaceAnswer ToAnswer(string kind, NamedPoint point)
    {
        CoordinatesAnswer at = CoordinatesOf(point);
        string id =
            point.Node < 0 ? $"{at.Latitude},{at.Longitude}" : roads!.Places[point.Node].Id.Value;
        return new MapPlaceAnswer(id, kind, point.Name, point.Detail, at);
    }

    /// <summary>Returns the cities of locations that no other source has.</summary>
    private Gazetteer UnknownCities(PutLocation[] published)
    {
        TownList cities = new();

        // An import fills a missing city with punctuation.
        foreach (IGrouping<string, GeoPoint> city in published
            .GroupBy(each => each.City.Trim(), PositionOf)
            .Where(each => each.Key.Any(char.IsLetter)))
        {
            NamedPoint[] known = [.. _towns.TownsNamed(city.Key)];
            foreach (GeoPoint at in city.Where(
                each => known.All(town => town.At.DistanceM(each) > MapLimits.CityM)))
            {
                cities.Add(new NamedPoint(city.Key, "", at, TownList.UnknownPopulation));
            }
        }

        return cities.ToGazetteer();
    }
}
