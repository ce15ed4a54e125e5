using System.Globalization;
using Tomada.Common;
using Tomada.Node.Handlers.Plans;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Demo.Cars;

/// <summary>Finds a place by its id, its name, the name of a town, or LAT,LON.</summary>
public sealed class PlanPlaces(RoadGraph roads)
{
    /// <summary>A town with this many times the people of its namesakes is the one meant.</summary>
    private const int DominantFactor = 10;

    private const int NamesakesMax = 100;
    private const int SuggestionsMax = 5;

    /// <summary>Returns what a plan request takes: a place's ID, or coordinates.</summary>
    /// <exception cref="UserException">There is none.</exception>
    public string Find(string option, string text)
    {
        if (IdRules.IsName(text) && roads.Find(PlaceId.Parse(text)) is { } known)
        {
            return known.Id.Value;
        }

        if (PlanPositions.Parse(text) is { } point)
        {
            return IsNearRoads(point)
                ? text
                : throw Usage(option, text, "is more than 60 km from the road map");
        }

        if (roads.IsImported && FindTown(option, text) is { } town)
        {
            return Coordinates(town.At);
        }

        // Accents count only where they tell two places apart.
        Place[] similar = [.. roads.Atlas.Nodes.Named(text).Take(NamesakesMax)];
        Place[] exact = [.. similar.Where(
            each => string.Equals(each.Name, text, StringComparison.OrdinalIgnoreCase))];
        return (exact.Length > 0 ? exact : similar) switch
        {
            [var one] => one.Id.Value,
            [] => throw Usage(option, text, "is not a place on the road map"),
            _ => throw Usage(option, text, "is the name of several places"),
        };
    }

    /// <summary>Accepts "Palmas" and "Palmas, PR".</summary>
    private NamedPoint? FindTown(string option, string text)
    {
        string[] parts = text.Split(',', 2, StringSplitOptions.TrimEntries);
        NamedPoint[] towns = [.. roads.Atlas.Towns.TownsNamed(parts[0])
            .Where(town => parts.Length == 1
                || town.Detail.Equals(parts[1], StringComparison.OrdinalIgnoreCase))
            .OrderByDescending(town => town.Population)
            .Where(town => IsNearRoads(town.At))
            .Take(SuggestionsMax)];
        if (towns.Length > 1 && towns[0].Population / DominantFactor <= towns[1].Population)
        {
            IEnumerable<string> choices = towns.Select(town =>
                $"{town.Name}, {town.Detail}".TrimEnd(' ', ',') + $" at {Coordinates(town.At)}");
            throw Usage(
                option, text, $"is the name of several towns: {string.Join("; ", choices)}");
        }

        return towns.FirstOrDefault();
    }

    private bool IsNearRoads(GeoPoint at) =>
        RoadSnap.Attach(roads, at, PositionRole.Destination) is not null;

    private static string Coordinates(GeoPoint at) => string.Create(
        CultureInfo.InvariantCulture,
        $"{at.LatitudeMicrodegrees / 1e6m},{at.LongitudeMicrodegrees / 1e6m}");

    private static UserException Usage(string option, string text, string why) => new(
        ExitCodes.Usage,
        $"{option}: '{text}' {why}. Use the id or name of a place, or LAT,LON such as "
        + "-12.97,-38.50.");
}
