using System.Globalization;
using Tomada.Common;
using Tomada.Node.Handlers.Plans;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Demo.Cars;

/// <summary>Finds a place by its id, its name, or LAT,LON near it.</summary>
public sealed class PlanPlaces(RoadGraph roads)
{
    private readonly RoadSnap _snap = new(roads);

    /// <exception cref="UserException">There is none.</exception>
    public PlaceId Find(string option, string text)
    {
        if (IdRules.IsName(text) && roads.Find(PlaceId.Parse(text)) is { } known)
        {
            return known.Id;
        }

        string[] parts = text.Split(',');
        if (parts.Length == 2 && TryReadPoint(parts[0], parts[1], out GeoPoint point))
        {
            return _snap.Nearest(point, TripPlanLimits.SiteDistanceMaxM)?.Id
                ?? throw Usage(option, text, "is more than 60 km from the road map");
        }

        // Accents count only where they tell two places apart.
        string folded = SearchText.Fold(text);
        Place[] similar = [.. roads.StopPlaces.Where(each => SearchText.Fold(each.Name) == folded)];
        Place[] exact = [.. similar.Where(
            each => string.Equals(each.Name, text, StringComparison.OrdinalIgnoreCase))];
        return (exact.Length > 0 ? exact : similar) switch
        {
            [var one] => one.Id,
            [] => throw Usage(option, text, "is not a place on the road map"),
            _ => throw Usage(option, text, "is the name of several places"),
        };
    }

    /// <summary>Reads degrees with up to six decimals that count.</summary>
    public static bool TryReadPoint(string? latitude, string? longitude, out GeoPoint point)
    {
        bool isRead = Degrees(latitude, 90, out int north) & Degrees(longitude, 180, out int east);
        point = isRead ? new GeoPoint(north, east) : default;
        return isRead;
    }

    private static bool Degrees(string? text, int most, out int microdegrees)
    {
        bool isRead = decimal.TryParse(
            text,
            NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint,
            CultureInfo.InvariantCulture,
            out decimal degrees) && Math.Abs(degrees) <= most;
        microdegrees = isRead ? (int)decimal.Round(degrees * 1_000_000) : 0;
        return isRead;
    }

    private static UserException Usage(string option, string text, string why) => new(
        ExitCodes.Usage,
        $"{option}: '{text}' {why}. Use the id or name of a place, or LAT,LON such as "
        + "-12.97,-38.50.");
}
