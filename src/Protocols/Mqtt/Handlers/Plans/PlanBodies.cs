using System.Collections.Immutable;
using System.Text.Json;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Node.Handlers.Plans;

/// <summary>Plans as devices and programs read them.</summary>
public static class PlanBodies
{
    /// <summary>What a reply needs beside its plans, in bytes of its message.</summary>
    private const int EnvelopeBytes = 4_096;

    private const int EdgesShownMin = 10;

    private const string Unreserved = "NONE";

    /// <summary>
    /// Returns a reply that fits into one message. It merges road sections if there are too many,
    /// and then leaves out alternatives.
    /// </summary>
    /// <param name="plans">The best first.</param>
    /// <param name="plugOf">The number of a stop's plug, where that must be named; default: none
    /// must.</param>
    /// <param name="roads">The graph for the drives' paths. Default: the drives have none.</param>
    /// <param name="isLocked">Whether an EVSE locks itself for a reservation. Default: all do.
    /// </param>
    /// <param name="zoneOf">An EVSE's time zone. Default: the stops have none.</param>
    public static PlanReply Fit(
        ImmutableArray<TripPlan> plans, Func<PlanStop, int?>? plugOf = null,
        RoadGraph? roads = null, Func<EvseId, bool>? isLocked = null,
        Func<EvseId, string?>? zoneOf = null)
    {
        ImmutableArray<PlanBody> bodies =
            [.. plans.Select(plan => WithPaths(Of(plan, plugOf, isLocked, zoneOf), plan, roads))];
        ImmutableArray<PlanBody> whole = bodies;
        int[] counts = [int.MaxValue, TripPlanLimits.EdgesShownMax, 30, EdgesShownMin];
        foreach (int edges in counts.TakeWhile(_ => !Fits(bodies)))
        {
            bodies = [.. whole.Select(body => Shortened(body, edges))];
        }

        while (bodies.Length > 1 && !Fits(bodies))
        {
            bodies = bodies[..^1];
        }

        // The plan matters more than its picture.
        return new PlanReply(Fits(bodies)
            ? bodies
            : [Shortened(Of(plans[0], plugOf, isLocked, zoneOf), EdgesShownMin)]);
    }

    /// <summary>One plan with every edge of its roads.</summary>
    public static PlanBody Of(TripPlan plan, Func<EvseId, string?>? zoneOf = null) =>
        Of(plan, null, null, zoneOf);

    private static PlanBody Of(
        TripPlan plan, Func<PlanStop, int?>? plugOf, Func<EvseId, bool>? isLocked,
        Func<EvseId, string?>? zoneOf) => new(
        plan.Departure,
        plan.Arrival,
        plan.ArrivalSocPermille,
        plan.Price,
        [.. plan.Legs.Select(leg => new DriveBody(leg.From.Value, leg.To.Value,
            [.. leg.Edges.Select(Of)]))],
        [.. plan.Stops.Select(stop => Of(stop, isLocked) with
        {
            Connector = plugOf?.Invoke(stop),
            TimeZone = zoneOf?.Invoke(stop.Evse),
        })],
        plan.DrivenWh,
        plan.ConfidencePermille,
        plan.Vias.IsEmpty
            ? null
            : [.. plan.Vias.Select(via => new PassedBody(
                via.Place.Value, via.Arrival, via.Departure, via.SocPermille))],
        plan.Prices is { Length: > 1 } prices ? prices : null,
        plan.TemperatureC,
        plan.PayloadKg);

    private static PlanBody WithPaths(PlanBody body, TripPlan plan, RoadGraph? roads)
    {
        if (roads is null)
        {
            return body;
        }

        List<GeoPoint>[] paths = [.. plan.Legs.Select(leg => leg.PointsOn(roads))];
        for (double toleranceM = 2;
            paths.Sum(path => path.Count) > TripPlanLimits.PathPointsMax;
            toleranceM *= 1.5)
        {
            paths = [.. paths.Select(path => Polyline.Simplify(path, toleranceM))];
        }

        return body with
        {
            Drives = [.. body.Drives.Zip(
                paths, (drive, path) => drive with { Path = Polyline.Encode(path) })],
        };
    }

    private static EdgeBody Of(RouteEdge edge) => new(
        edge.To.Value,
        edge.Highway,
        edge.LengthM,
        edge.SpeedKmh,
        edge.Traits.HasFlag(RoadTraits.Toll) ? true : null,
        edge.Traits.HasFlag(RoadTraits.Ferry) ? true : null,
        AboveZero(edge.Slope.RiseM),
        AboveZero(edge.Slope.FallM),
        edge.Traits.HasFlag(RoadTraits.Estimated) ? true : null);

    private static int? AboveZero(int metres) => metres > 0 ? metres : null;

    private static StopBody Of(PlanStop stop, Func<EvseId, bool>? isLocked) => new(
        stop.Evse,
        stop.Location,
        stop.Place.Value,
        ConnectorStandards.OcpiName(stop.Connector.Standard),
        ConnectorStandards.OcpiName(stop.Connector.PowerType),
        stop.Connector.PowerMaxW,
        stop.Window,
        stop.Arrival,
        stop.ArrivalSocPermille,
        stop.ChargeUntil,
        stop.Departure,
        stop.DepartureSocPermille,
        stop.EnergyWh,
        stop.Price,
        stop.ChargeFrom,
        (long)stop.Waiting.TotalMilliseconds,
        stop.ConfidencePermille,
        [.. stop.Others.Select(other => new OtherStopBody(
            other.Evse,
            other.Location,
            other.Window,
            other.EnergyWh,
            other.Price,
            (long)other.Later.TotalMilliseconds,
            other.IsReservable ? KeepsOf(other.Evse, isLocked) : Unreserved))],
        Keeps: stop.IsReservable ? KeepsOf(stop.Evse, isLocked) : Unreserved);

    private static string? KeepsOf(EvseId evse, Func<EvseId, bool>? isLocked) =>
        isLocked?.Invoke(evse) == false ? "PROMISED" : null;

    private static bool Fits(ImmutableArray<PlanBody> bodies) =>
        JsonSerializer.SerializeToUtf8Bytes(new PlanReply(bodies), PlanReply.Json).Length
            <= DeviceLimits.PayloadBytesMax - EnvelopeBytes;

    private static PlanBody Shortened(PlanBody plan, int edges) => plan with
    {
        Drives = [.. plan.Drives.Select(
            drive => drive with { Edges = EdgeSummary.Of(drive.Edges, edges) })],
    };
}
