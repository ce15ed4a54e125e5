using System.Collections.Immutable;

namespace Tomada.Routing;

/// <summary>One road as it is driven: its direction and the planned average speed.</summary>
public sealed record RouteEdge(
    PlaceId From,
    PlaceId To,
    string Highway,
    int LengthM,
    int SpeedKmh,
    RoadTraits Traits = RoadTraits.None,
    Slope Slope = default)
{
    /// <summary>The road's limit, or the driver's top speed if that is lower.</summary>
    public int TopSpeedKmh { get; init; } = SpeedKmh;

    /// <summary>Where it runs on the map.</summary>
    internal EdgeCourse Course { get; init; }

    /// <summary>Time at the planned speed, in whole milliseconds rounded up.</summary>
    public TimeSpan Duration => TimeSpan.FromMilliseconds(DurationMs, 0);

    /// <summary>Metres over km/h times 3600 are milliseconds.</summary>
    internal long DurationMs => DrivingMs(LengthM, SpeedKmh);

    /// <summary>
    /// Battery energy in whole thousandths of a Wh, so that a sum does not depend on its order.
    /// It suffices at any speed from the average to the top. The top speed usually takes the most,
    /// but not in a slow street with the heating on.
    /// </summary>
    internal static long DrivingMilliWh(
        VehicleModel vehicle, int lengthM, int speedKmh, int topSpeedKmh, RoadTraits traits,
        Slope slope)
    {
        if (traits.HasFlag(RoadTraits.Ferry))
        {
            return 0;
        }

        double wh = Math.Max(
            vehicle.EnergyWh(lengthM, speedKmh, slope),
            vehicle.EnergyWh(lengthM, topSpeedKmh, slope));
        return (long)Math.Round(1_000 * wh);
    }

    internal long MilliWh(VehicleModel vehicle) =>
        DrivingMilliWh(vehicle, LengthM, SpeedKmh, TopSpeedKmh, Traits, Slope);

    internal static long DrivingMs(int lengthM, int speedKmh) =>
        ((lengthM * 3600L) + speedKmh - 1) / speedKmh;
}

/// <summary>
/// A way through the road graph, edge by edge in driving order. No edges: already there.
/// </summary>
public sealed record RoutePath(PlaceId From, PlaceId To, ImmutableArray<RouteEdge> Edges)
{
    /// <summary>The exact position at which it begins, if that is not its first place.</summary>
    internal GeoPoint? Start { get; init; }

    /// <summary>All places that are passed, both ends included.</summary>
    public ImmutableArray<PlaceId> Places => [From, .. Edges.Select(edge => edge.To)];

    /// <summary>Metres along the roads.</summary>
    public long LengthM => Edges.Sum(edge => (long)edge.LengthM);

    /// <summary>Driving time: the sum of the edges' times.</summary>
    public TimeSpan Duration => TimeSpan.FromMilliseconds(Edges.Sum(edge => edge.DurationMs), 0);

    /// <summary>Battery energy in Wh that the car takes for it, rounded up.</summary>
    public int EnergyWh(VehicleModel vehicle) => WholeWh(Edges.Sum(edge => edge.MilliWh(vehicle)));

    /// <summary>Returns the route's points, with the bends of its roads.</summary>
    public List<GeoPoint> PointsOn(RoadGraph roads)
    {
        List<GeoPoint> points = Edges.IsEmpty ? [Start ?? roads.Find(From)!.At] : [];
        foreach (RouteEdge edge in Edges)
        {
            points.AddRange(edge.Course.PointsOn(roads).Skip(Math.Min(1, points.Count)));
        }

        return points;
    }

    internal static int WholeWh(long milliWh) => (int)((milliWh + 999) / 1_000);
}
