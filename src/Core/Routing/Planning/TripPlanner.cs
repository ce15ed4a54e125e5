using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using Tomada.Primitives;

namespace Tomada.Routing;

/// <summary>
/// Plans journeys over a road network and its charging sites. It advises: what it answers binds
/// nobody until the ledger has decided a trip. Several callers can plan at once if the
/// <see cref="LegCache"/> has a lock.
/// </summary>
public sealed class TripPlanner
{
    private readonly RoadGraph _roads;
    private readonly PlacedSite[] _sites;
    private readonly LegCache _legs;

    /// <summary>Makes a planner without locations. <see cref="With"/> adds them.</summary>
    public TripPlanner(LegCache legs)
        : this(legs, [])
    {
    }

    private TripPlanner(LegCache legs, PlacedSite[] sites) =>
        (_roads, _sites, _legs) = (legs.Roads, sites, legs);

    /// <summary>Makes a planner; refuses sites that do not stand on the road network.</summary>
    /// <param name="roads">The road network.</param>
    /// <param name="sites">Up to <see cref="RoutingLimits.SitesMax"/>; each EVSE once.</param>
    /// <param name="planner">The planner, when the answer is true.</param>
    /// <param name="why">Otherwise the site and what is wrong with it.</param>
    public static bool TryCreate(
        RoadGraph roads,
        ImmutableArray<ChargingSite> sites,
        [NotNullWhen(true)] out TripPlanner? planner,
        [NotNullWhen(false)] out string? why) =>
        TryCreate(new LegCache(roads), sites, out planner, out why);

    /// <summary>The same with drives that planners before it have found.</summary>
    public static bool TryCreate(
        LegCache legs,
        ImmutableArray<ChargingSite> sites,
        [NotNullWhen(true)] out TripPlanner? planner,
        [NotNullWhen(false)] out string? why)
    {
        planner = null;
        if (sites.Length > RoutingLimits.SitesMax)
        {
            why = $"{sites.Length} locations; the limit is {RoutingLimits.SitesMax}";
            return false;
        }

        PlacedSite?[] placed = [.. sites.Select(site => PlacedSite.Of(legs.Roads, site))];
        if (sites.ElementAtOrDefault(Array.IndexOf(placed, null)) is { } lost)
        {
            why = $"location {lost.Id} is at '{lost.Place}', which is not on the road map";
            return false;
        }

        why = CheckEvses(sites);
        planner = why is null ? new TripPlanner(legs, placed!) : null;
        return planner is not null;
    }

    /// <summary>
    /// Returns a planner in which some locations are added, replaced or, if null, removed. Those of
    /// this planner must be in the order of their IDs, and stay so.
    /// </summary>
    public TripPlanner With(SortedDictionary<LocationId, ChargingSite?> changes)
    {
        List<PlacedSite> sites = new(_sites.Length + changes.Count);
        int next = 0;
        foreach ((LocationId id, ChargingSite? site) in changes)
        {
            while (next < _sites.Length && _sites[next].Site.Id.CompareTo(id) < 0)
            {
                sites.Add(_sites[next++]);
            }

            next += next < _sites.Length && _sites[next].Site.Id == id ? 1 : 0;
            if (site is not null && PlacedSite.Of(_roads, site) is { } placed)
            {
                sites.Add(placed);
            }
        }

        return new TripPlanner(_legs, [.. sites, .. _sites.AsSpan(next)]);
    }

    /// <summary>Answers with up to five plans, best first, or says why there is none.</summary>
    /// <param name="query">The journey.</param>
    /// <param name="busy">The calendar of every EVSE.</param>
    /// <param name="price">The price of a stop.</param>
    public PlanResult Plan(TripQuery query, BusyWindows busy, PriceEstimate price) =>
        Plan(query, new PlannerView(busy, price));

    /// <summary>Answers with up to five plans, best first, or says why there is none.</summary>
    /// <param name="query">The journey.</param>
    /// <param name="view">Calendars, prices and statuses.</param>
    /// <param name="budget">The request's budget. Default: a whole one.</param>
    public PlanResult Plan(TripQuery query, PlannerView view, PlanBudget? budget = null)
    {
        if (QueryCheck.Refuse(query, _roads) is { } invalid)
        {
            return invalid;
        }

        query = CautiousPresets.AddTo(query, _roads);
        AccessWays ways = new(_roads, DrivingConditions.Of(query), query.SpeedMaxKmh);
        if (FindGap(ways, Spot.EndsOf(_roads, query)) is { } gap)
        {
            return gap;
        }

        return new PlanAttempts(ways, _sites, _legs, budget ?? new()).Run(query, view);
    }

    /// <summary>Checks the rest of a trip. Returns null, with the reason, if it cannot.</summary>
    public RestOfTrip? Check(RestQuery query, PlannerView view, out PlanResult.InvalidQuery? why)
    {
        why = QueryCheck.Refuse(query.Trip, _roads) is { } invalid
            ? invalid with { Field = "plan." + invalid.Field }
            : null;
        HashSet<EvseId> wanted =
            [.. query.Stops.SelectMany(stop => (EvseId[])[stop.Evse, stop.Instead ?? stop.Evse])];
        Dictionary<EvseId, PlacedSite> sites = _sites
            .SelectMany(at => at.Site.Evses, (at, evse) => (evse.Id, at))
            .Where(each => wanted.Contains(each.Id)).ToDictionary();
        foreach (EvseId evse in wanted)
        {
            why ??= !sites.ContainsKey(evse)
                ? new("stops", $"{evse} is not among the EVSEs that this node plans with")
                : null;
        }

        if (why is not null)
        {
            return null;
        }

        query = query with { Trip = CautiousPresets.AddTo(query.Trip, _roads) };
        AccessWays ways = new(_roads, DrivingConditions.Of(query.Trip), query.Trip.SpeedMaxKmh);

        // A stop must not move to another EVSE that cannot be reserved.
        view = view.WithUnreserved(evse => query.Trip.AllowUnreserved && wanted.Contains(evse));
        return new RestCheck(query, ways, view, sites).Run();
    }

    private PlanResult.NoRoad? FindGap(AccessWays ways, Spot[] ends)
    {
        foreach ((Spot from, Spot to) in ends.Zip(ends.Skip(1)))
        {
            if (ways.Direct(from, to) is null && !ways.Of(from, isBackward: false).Any(exit =>
                ways.Of(to, true).Any(entry => _roads.AreJoined(exit.Node, entry.Node))))
            {
                return new(_roads.Places.IdOf(from.Node), _roads.Places.IdOf(to.Node));
            }
        }

        return null;
    }

    /// <summary>Returns what is wrong with an EVSE, or null.</summary>
    private static string? CheckEvses(ImmutableArray<ChargingSite> sites)
    {
        HashSet<EvseId> known = [];
        foreach (ChargingSite site in sites)
        {
            foreach (PlannerEvse evse in site.Evses)
            {
                if (evse.Id.Company != site.Id.Company || !known.Add(evse.Id))
                {
                    return $"EVSE {evse.Id} at {site.Id} is a duplicate or another company's";
                }
            }
        }

        return null;
    }
}
