using Tomada.Api.Public;
using Tomada.Node.Chain;
using Tomada.Node.Handlers.Plans;
using Tomada.Node.PublicApi.Http;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Node.PublicApi.Stations;

/// <summary>The places of the company's road map, for who plans a journey.</summary>
/// <param name="desk">The ledger.</param>
/// <param name="roads">The map; null: there are none.</param>
internal sealed class PlaceEndpoints(LedgerClient desk, CurrentRoads? roads)
{
    private static readonly string s_idsAllowed =
        $"1 to {PublicApiLimits.PlaceIdsMax} comma-separated ids";

    public Answer<PageAnswer<PlaceAnswer>> Find(HttpContext context)
    {
        ApiQuery query = new(context);
        string? ids = query.Text("id", PublicApiLimits.RequestLineBytesMax);
        string? name = query.Text("name", PublicApiLimits.PlaceNameMax);
        IEnumerable<Place> found = (ids, name) switch
        {
            ({ } some, null) => Known(some.Split(',')),
            (null, { } some) =>
                roads?.Graph.Atlas.Nodes.Find(some, PublicApiLimits.PlacesFoundMax) ?? [],
            _ => throw ApiQuery.Refuse("name", "either name or id", name),
        };
        return new PageAnswer<PlaceAnswer>(found.Select(Answer), null, desk.State.Size);
    }

    private IEnumerable<Place> Known(string[] ids) =>
        ids.Length <= PublicApiLimits.PlaceIdsMax && ids.All(IdRules.IsName)
            ? ids.Select(each => roads?.Graph.Find(PlaceId.Parse(each))).OfType<Place>()
            : throw ApiQuery.Refuse("id", s_idsAllowed, string.Join(',', ids));

    private static PlaceAnswer Answer(Place place) => new(
        place.Id.Value,
        place.Name,
        place.State.All(char.IsAsciiLetter) ? place.State : null,
        StationAnswers.Coordinates(place.At.LatitudeMicrodegrees, place.At.LongitudeMicrodegrees));
}
