using System.Collections.Immutable;
using System.Globalization;
using Tomada.DeviceApi;
using Tomada.Routing;

namespace Tomada.Node.Handlers.Plans;

/// <summary>Attaches the coordinates in one plan request to the roads.</summary>
public sealed class PlanPositions(RoadGraph roads)
{
    private const NumberStyles Degrees =
        NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint;

    private readonly Dictionary<(string Field, int? Index), RoadAccess> _ways = [];

    /// <summary>The coordinates that were replaced.</summary>
    public ImmutableArray<SnappedBody> Snapped { get; private set; } = [];

    /// <summary>The first field whose position has no place nearby, with its value.</summary>
    public (string Field, string Text)? OffMap { get; private set; }

    /// <summary>Replaces the coordinates with the places that name them.</summary>
    public PlanRequest Resolve(PlanRequest request) => request with
    {
        From = Resolve("from", null, request.From),
        Via = [.. (request.Via ?? []).Select(
            (via, index) => via with { Place = Resolve("via", index, via.Place) })],
        To = Resolve("to", null, request.To),
    };

    /// <summary>Adds the ways to the exact positions to the resolved request's query.</summary>
    public TripQuery AddWays(TripQuery query) => query with
    {
        FromAccess = _ways.GetValueOrDefault(("from", null)),
        Vias = [.. query.Vias.Select(
            (via, index) => via with { Access = _ways.GetValueOrDefault(("via", index)) })],
        ToAccess = _ways.GetValueOrDefault(("to", null)),
    };

    /// <summary>Reads "latitude,longitude". Returns null for any other text.</summary>
    public static GeoPoint? Parse(string text) =>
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

        PositionRole role = field == "from" ? PositionRole.Origin : PositionRole.Destination;
        if (RoadSnap.Attach(roads, at, role) is not { } way)
        {
            OffMap ??= (field, text);
            return text;
        }

        _ways[(field, index)] = way;
        Snapped = Snapped.Add(new SnappedBody(
            field, way.Place.Value, roads.Find(way.Place)!.Name, way.OffRoadM, index));
        return way.Place.Value;
    }
}
