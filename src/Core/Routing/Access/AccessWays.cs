namespace Tomada.Routing;

/// <summary>The way between a spot and a node, seen from the spot.</summary>
/// <param name="Arc">The node, and what the way takes.</param>
/// <param name="Edges">Its parts in driving order.</param>
internal readonly record struct Gate(Arc Arc, RouteEdge[] Edges)
{
    public int Node => Arc.Node;

    /// <summary>The gate of a spot that is a node itself.</summary>
    public static Gate At(int node) => new(new Arc(node, 0, 0), []);

    public Gate Renumber(int node) => this with { Arc = Arc with { Node = node } };
}

/// <summary>Works out the first and last meters of one car's drives.</summary>
internal sealed record AccessWays(RoadGraph Roads, VehicleModel Car, int SpeedMaxKmh)
{
    private const string OffMapName = "access";

    /// <summary>Positions this close together are in the same parking lot.</summary>
    private const int SameLotM = 50;

    /// <summary>Estimates the length of a way that the map lacks.</summary>
    public static int EstimatedM(double straightM) =>
        (int)Math.Ceiling(straightM * RoutingLimits.EstimatedWayPermille / 1000);

    /// <summary>Returns the ways from a spot to the graph's nodes, or from those to it.</summary>
    public Gate[] Of(Spot spot, bool isBackward)
    {
        if (spot.Access is not { } access)
        {
            return [Gate.At(spot.Node)];
        }

        RouteEdge[] offRoad = OffRoad(access, isBackward);
        return access.Lanes.IsEmpty
            ? [GateOf(spot.Node, offRoad)]
            : [.. access.Lanes.Select(lane => isBackward ? Into(lane) : OutOf(lane))
                .DistinctBy(gate => gate.Node)];

        Gate Into(Lane lane) => GateOf(
            lane.From, [Part(lane, 0, lane.AlongM) with { To = access.Place }, .. offRoad]);

        Gate OutOf(Lane lane) => GateOf(
            Roads.Target(lane.Edge),
            [
                .. offRoad,
                Part(lane, lane.AlongM, Roads.LengthM(lane.Edge)) with { From = access.Place },
            ]);
    }

    /// <summary>Returns the way between two spots that passes no node, if there is one.</summary>
    public Gate? Direct(Spot origin, Spot target)
    {
        if (origin.Access is not { } from || target.Access is not { } to)
        {
            return null;
        }

        if (from.Stretch != to.Stretch)
        {
            return null;
        }

        if (from.Lanes.IsEmpty || from.At.DistanceM(to.At) <= SameLotM)
        {
            return GateOf(-1, [Estimate(from.Place, from.At, to.At) with { To = to.Place }]);
        }

        foreach ((Lane start, Lane end) in from.Lanes.Zip(to.Lanes))
        {
            if (start.Edge == end.Edge && start.AlongM <= end.AlongM)
            {
                RouteEdge part =
                    Part(start, start.AlongM, end.AlongM) with { From = from.Place, To = to.Place };
                return GateOf(-1, [.. OffRoad(from, false), part, .. OffRoad(to, true)]);
            }
        }

        return null;
    }

    private RouteEdge[] OffRoad(RoadAccess access, bool isInto)
    {
        (GeoPoint from, GeoPoint to) =
            isInto ? (access.OnRoad, access.At) : (access.At, access.OnRoad);
        return access.OffRoadM <= RoadAccess.RoadsideM ? [] : [Estimate(access.Place, from, to)];
    }

    // Each way gets one more meter, so that the road itself is shorter than its parts.
    private RouteEdge Estimate(PlaceId place, GeoPoint from, GeoPoint to) => new(
        place, place, OffMapName, EstimatedM(from.DistanceM(to)) + 1,
        Math.Min(RoutingLimits.EstimatedWayKmh, SpeedMaxKmh), RoadTraits.Estimated)
    {
        Course = EdgeCourse.Straight(from, to),
    };

    private RouteEdge Part(Lane lane, int fromM, int untilM)
    {
        RouteEdge whole = Roads.Drive(lane.From, lane.Edge, SpeedMaxKmh);
        double share = (double)(untilM - fromM) / whole.LengthM;
        return whole with
        {
            LengthM = untilM - fromM + 1,
            Slope = new Slope(
                (int)Math.Ceiling(whole.Slope.RiseM * share), (int)(whole.Slope.FallM * share)),
            Course = new EdgeCourse(lane.From, lane.Edge, fromM, untilM),
        };
    }

    private Gate GateOf(int node, RouteEdge[] edges) => new(
        new Arc(node, edges.Sum(edge => edge.DurationMs), edges.Sum(edge => edge.MilliWh(Car))),
        edges);
}
