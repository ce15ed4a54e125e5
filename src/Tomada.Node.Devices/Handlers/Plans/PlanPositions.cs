using System.Collections.Immutable;
using System.Globalization;
using Tomada.DeviceApi;
using Tomada.Routing;

namespace Tomada.Node.Handlers.Plans;

/// <summary>Replaces the coordinates in one plan request with the nearest places.</summary>
internal sealed class PlanPositions(RoadSnap roads)
{
    private const NumberStyles Degrees =
        NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint;

    /// <summary>The coordinates that were replaced.</summary>
    public ImmutableArray<SnappedBody> Snapped { get; private set; } = [];

    /// <summary>The first field whose position has no place nearby, with its value.</summary>
    public (string Field, string Text)? OffMap { get; private set; }

    public PlanRequest Resolve(PlanRequest request) => request with
    {
        From = Resolve("from", null, request.From),
        Via = [.. (request.Via ?? []).Select(
            (via, index) => via with { Place = Resolve("via", index, via.Place) })],
        To = Resolve("to", null, request.To),
    };

    private static GeoPoint? Parse(string text) =>
        text.Split(',', StringSplitOptions.TrimEntries) is [var north, var east]
        && double.TryParse(north, Degrees, CultureInfo.InvariantCulture, out double latitude)
        && double.TryParse(east, Degrees, CultureInfo.InvariantCulture, out double longitude)
        && Math.Abs(latitude) <= 90 && Math.Abs(longitude) <= 180
            ? new GeoPoint((int)Math.Round(latitude * 1e6), (int)Math.Round(longitude * 1e6))
            : null;

    private string Resolve(string field, int? index, string text)
    {
        if (Parse(text) is not { } at)
        {
            return text;
        }

        if (roads.Nearest(at, TripPlanLimits.SiteDistanceMaxM) is not { } place)
        {
            OffMap ??= (field, text);
            return text;
        }

        Snapped = Snapped.Add(new SnappedBody(
            field, place.Id.Value, place.Name, (int)Math.Round(place.At.DistanceM(at)), index));
        return place.Id.Value;
    }
}
