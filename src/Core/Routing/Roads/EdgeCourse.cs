namespace Tomada.Routing;

/// <summary>Where a part of a route runs: on a stretch of an edge, or off the map.</summary>
/// <param name="From">The node that the edge leaves.</param>
/// <param name="Edge">The edge; negative for a straight line from start to end.</param>
/// <param name="FromM">Meters along the edge at which the stretch begins.</param>
/// <param name="UntilM">Meters at which it ends.</param>
/// <param name="Start">The first point of a straight line.</param>
/// <param name="End">Its last point.</param>
internal readonly record struct EdgeCourse(
    int From, int Edge, int FromM, int UntilM, GeoPoint Start = default, GeoPoint End = default)
{
    public static EdgeCourse Straight(GeoPoint start, GeoPoint end) => new(0, -1, 0, 0, start, end);

    public List<GeoPoint> PointsOn(RoadGraph roads)
    {
        if (Edge < 0)
        {
            return [Start, End];
        }

        List<GeoPoint> whole = [roads.At(From)];
        roads.AddCourse(whole, roads.Row(Edge));
        int lengthM = roads.LengthM(Edge);
        if (FromM == 0 && UntilM == lengthM)
        {
            return whole;
        }

        (int first, GeoPoint start) = Locate(whole, (double)FromM / lengthM);
        (int last, GeoPoint end) = Locate(whole, (double)UntilM / lengthM);
        return [start, .. whole[(first + 1)..(last + 1)], end];
    }

    /// <summary>Returns the point at a share of a line, and the index of the one before.</summary>
    private static (int Index, GeoPoint At) Locate(List<GeoPoint> line, double share)
    {
        double[] steps = [.. line.Zip(line.Skip(1), (one, next) => one.DistanceM(next))];
        (int index, double restM) = (0, share * steps.Sum());
        for (; index < steps.Length - 1 && restM > steps[index]; index++)
        {
            restM -= steps[index];
        }

        return (index, line[index].Toward(line[index + 1], restM / Math.Max(0.01, steps[index])));
    }
}
