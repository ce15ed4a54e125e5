using System.Collections.Concurrent;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Node.Handlers.Plans;

/// <summary>Attaches each of the ledger's locations to one road graph once. Thread-safe.</summary>
public sealed class LocationRoads(RoadGraph graph)
{
    private readonly ConcurrentDictionary<LocationId, (GeoPoint At, RoadAccess? Way)> _known = [];

    public RoadGraph Graph => graph;

    /// <summary>Returns the way to a location, or null if no road reaches it.</summary>
    public RoadAccess? WayTo(PutLocation location)
    {
        GeoPoint at = new(location.LatitudeE6, location.LongitudeE6);
        if (!_known.TryGetValue(location.Location, out var known) || known.At != at)
        {
            known = (at, RoadSnap.Attach(graph, at, PositionRole.Charger));
            _known[location.Location] = known;
        }

        return known.Way;
    }

    /// <summary>Reports a CPO's locations that plans leave out for lack of a road.</summary>
    internal IEnumerable<HealthFinding> CheckHealth(LedgerState state, CompanyId cpo)
    {
        LocationId[] lost = [.. state.Locations.Values
            .Where(each => each.Location.Company == cpo && WayTo(each) is null)
            .Select(each => each.Location)];
        if (lost.Length == 0)
        {
            yield break;
        }

        string named = string.Join(", ", lost.Take(TripPlanLimits.UnreachableNamedMax));
        string more = lost.Length > TripPlanLimits.UnreachableNamedMax ? " and others" : "";
        yield return new HealthFinding(
            HealthCodes.PlannerLimit, "",
            $"No road of this node's map reaches {lost.Length} of your locations, so trip plans "
            + $"do not stop there: {named}{more}. Correct the coordinates, or import a map that "
            + "has the roads.");
    }
}
