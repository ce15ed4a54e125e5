using System.Runtime.InteropServices;

namespace Tomada.Routing;

/// <summary>One direction of a road section, in the 20 bytes that a graph file stores.</summary>
[StructLayout(LayoutKind.Sequential, Pack = 4)]
public readonly record struct RoadEdge
{
    /// <summary>The number of road names that an edge can refer to.</summary>
    public const int HighwayCount = 1 << 25;

    // From the lowest bit: length 21, speed 8, rise 17 and fall 17.
    private readonly long _drive;

    // From the lowest bit: name 25, traits 2, kind 3 and the ban on stopping.
    private readonly int _road;

    /// <param name="row">A row for which <see cref="RoadRow.WhyNot"/> returns null.</param>
    /// <param name="kind">Its class on the map.</param>
    /// <param name="shape">See <see cref="Shape"/>.</param>
    /// <param name="isThroughOnly">See <see cref="IsThroughOnly"/>.</param>
    public RoadEdge(in RoadRow row, RoadKind kind, int shape, bool isThroughOnly)
    {
        _drive = row.LengthM + ((long)row.SpeedKmh << 21) + ((long)row.Slope.RiseM << 29)
            + ((long)row.Slope.FallM << 46);
        _road = row.Highway | ((int)row.Traits << 25) | ((int)kind << 27)
            | (isThroughOnly ? 1 << 30 : 0);
        (To, Shape) = (row.To, shape);
    }

    public int To { get; init; }

    /// <summary>
    /// The number of its list of bends, from 1. It is negative if the edge runs against that list,
    /// and 0 if it is straight.
    /// </summary>
    public int Shape { get; }

    public int LengthM => (int)(_drive & 0x1F_FFFF);

    public int SpeedKmh => (int)((_drive >> 21) & 0xFF);

    public Slope Slope => new((int)((_drive >> 29) & 0x1_FFFF), (int)(_drive >> 46));

    public int Highway => _road & (HighwayCount - 1);

    public RoadTraits Traits => (RoadTraits)((_road >> 25) & 3);

    public RoadKind Kind => (RoadKind)((_road >> 27) & 7);

    /// <summary>Whether a car cannot leave it midway: a motorway, ramp, tunnel or ferry.</summary>
    public bool IsThroughOnly => _road >> 30 != 0;

    /// <summary>
    /// The speed limit, which graph files do not store. The import makes the typical speed a share
    /// of it by class, so this is the lowest multiple of 10 km/h that the class's share allows.
    /// </summary>
    public int LimitKmh
    {
        get
        {
            int typicalPercent = Kind switch
            {
                RoadKind.Highway => IsThroughOnly ? 95 : 90,
                RoadKind.Primary => 85,
                _ => 80,
            };

            // The typical speed may have been rounded up.
            int tens = (((SpeedKmh - 1) * 10) + typicalPercent - 1) / typicalPercent;
            return 10 * tens;
        }
    }

    internal long TimeMs(int speedMaxKmh) =>
        RouteEdge.DrivingMs(LengthM, Math.Min(SpeedKmh, speedMaxKmh));

    internal long MilliWh(VehicleModel car, int speedMaxKmh) => RouteEdge.DrivingMilliWh(
        car, LengthM, Math.Min(SpeedKmh, speedMaxKmh), Math.Min(LimitKmh, speedMaxKmh), Traits,
        Slope);
}
