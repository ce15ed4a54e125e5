namespace Tomada.Routing;

/// <summary>
/// A position in meters from the earth's center. Its distances are straight chords, which need no
/// trigonometry and are never longer than the way on the surface.
/// </summary>
internal readonly record struct GlobePoint(double X, double Y, double Z)
{
    public static GlobePoint Of(GeoPoint at)
    {
        (double up, double radius) = double.SinCosPi(at.LatitudeMicrodegrees / 180e6);
        (double sin, double cos) = double.SinCosPi(at.LongitudeMicrodegrees / 180e6);
        radius *= GeoPoint.EarthRadiusM;
        return new GlobePoint(radius * cos, radius * sin, up * GeoPoint.EarthRadiusM);
    }

    public double DistanceM(GlobePoint other)
    {
        (double x, double y, double z) = (X - other.X, Y - other.Y, Z - other.Z);
        return Math.Sqrt((x * x) + (y * y) + (z * z));
    }

    public GlobePoint Toward(GlobePoint other, double share) => new(
        double.Lerp(X, other.X, share), double.Lerp(Y, other.Y, share),
        double.Lerp(Z, other.Z, share));
}
