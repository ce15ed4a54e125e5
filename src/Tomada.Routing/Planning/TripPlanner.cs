using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using Tomada.Primitives;

namespace Tomada.Routing;

/// <summary>
/// Plans journeys over a road network and its charging sites. It advises: what it answers binds
/// nobody until the ledger has decided a trip. Equal inputs give equal answers. One caller at a
/// time.
/// </summary>
public sealed class TripPlanner
{
    private static readonly PlanResult.InvalidQuery s_tooManyDrives = new(
        "sites",
        "this car can drive between more locations than this node can plan with; ask a "
            + "follower, or your own company over MQTT");

    private readonly RoadGraph _roads;
    private readonly ImmutableArray<(ChargingSite Site, int Node)> _sites;
    private readonly ImmutableArray<int> _nodes;
    private readonly LegCache _legs;

    private TripPlanner(LegCache legs, ImmutableArray<ChargingSite> sites)
    {
        _roads = legs.Roads;
        _sites = [.. sites.Select(site => (site, _roads.NodeOf(site.Place)))];
        _legs = legs;
        _nodes = [.. _sites.Select(each => each.Node).Distinct().Order()];
    }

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
        why = WhyNot(legs.Roads, sites);
        planner = why is null ? new TripPlanner(legs, sites) : null;
        return planner is not null;
    }

    /// <summary>Answers with up to five plans, best first, or says why there is none.</summary>
    /// <param name="query">The journey.</param>
    /// <param name="busy">The calendar of every EVSE.</param>
    /// <param name="price">The price of a stop.</param>
    public PlanResult Plan(TripQuery query, BusyWindows busy, PriceEstimate price) =>
        Plan(query, new PlannerView(busy, price));

    /// <summary>Answers with up to five plans, best first, or says why there is none.</summary>
    public PlanResult Plan(TripQuery query, PlannerView view)
    {
        if (QueryCheck.Refuse(query, _roads) is { } invalid)
        {
            return invalid;
        }

        PlaceId before = query.From;
        foreach (PlaceId place in query.Vias.Select(via => via.Place).Append(query.To))
        {
            if (!_roads.AreJoined(_roads.NodeOf(before), _roads.NodeOf(place)))
            {
                return new PlanResult.NoRoad(before, place);
            }

            before = place;
        }

        VehicleModel car = DrivingConditions.Of(query);
        if (_legs.Get(car, query.SpeedMaxKmh, _nodes) is not { } legs)
        {
            return s_tooManyDrives;
        }

        BestPlan found = Search(query);
        if (found.IsTooLarge)
        {
            return new PlanResult.SearchTooLarge(RoutingLimits.LabelsMax);
        }

        return found.End is null
            ? NoPlanAdvice.For(found.Journey, Search)
            : new PlanResult.Found(
                [.. found.Ranked().Select(end => OtherStops.AddTo(
                    found.Journey, end, PlanReader.Read(found.Journey, end)))]);

        // The searches for advice change neither the car nor its conditions.
        BestPlan Search(TripQuery asked) => new(new Journey(asked, car, legs, _sites, view));
    }

    /// <summary>Checks the rest of a trip. Returns null, with the reason, if it cannot.</summary>
    public RestOfTrip? Check(RestQuery query, PlannerView view, out PlanResult.InvalidQuery? why)
    {
        why = QueryCheck.Refuse(query.Trip, _roads) is { } invalid
            ? invalid with { Field = "plan." + invalid.Field }
            : null;
        Dictionary<EvseId, (ChargingSite Site, int Node)> sites = [];
        foreach (EvseId evse in query.Stops.SelectMany(
            stop => (EvseId[])[stop.Evse, stop.Instead ?? stop.Evse]).Distinct())
        {
            sites[evse] = _sites.FirstOrDefault(at => at.Site.Evses.Any(each => each.Id == evse));
            why ??= sites[evse].Site is null
                ? new("stops", $"{evse} is not among the EVSEs that this node plans with")
                : null;
        }

        if (why is not null)
        {
            return null;
        }

        VehicleModel car = DrivingConditions.Of(query.Trip);
        if (_legs.Get(car, query.Trip.SpeedMaxKmh, _nodes) is not { } legs)
        {
            why = s_tooManyDrives;
            return null;
        }

        return new RestCheck(query, car, legs, view, sites).Run();
    }

    /// <summary>
    /// Finds the drives between all sites for a car now, so that its first query need not.
    /// </summary>
    public void Prepare(VehicleModel car, int speedMaxKmh) => _legs.Get(car, speedMaxKmh, _nodes);

    private static string? WhyNot(RoadGraph roads, ImmutableArray<ChargingSite> sites)
    {
        if (sites.Length > RoutingLimits.SitesMax)
        {
            return $"{sites.Length} locations; the limit is {RoutingLimits.SitesMax}";
        }

        HashSet<EvseId> known = [];
        foreach (ChargingSite site in sites)
        {
            if (roads.Find(site.Place) is null)
            {
                return $"location {site.Id} is at '{site.Place}', which is not on the road map";
            }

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
