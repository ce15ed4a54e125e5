namespace Tomada.Routing;

/// <summary>Orders positions so that those near each other mostly stay together.</summary>
public static class HilbertCurve
{
    /// <summary>Returns the numbers below <paramref name="count"/> along the curve.</summary>
    public static int[] Order(int count, Func<int, GeoPoint> at)
    {
        int[] order = [.. Enumerable.Range(0, count)];
        Array.Sort(Array.ConvertAll(order, item => DistanceOf(at(item))), order);
        return order;
    }

    private static long DistanceOf(GeoPoint at)
    {
        (int x, int y) =
            (at.LongitudeMicrodegrees + 180_000_000, at.LatitudeMicrodegrees + 90_000_000);
        long distance = 0;

        // The last cells are about 28 m wide.
        for (int bit = 28; bit >= 8; bit--)
        {
            (int east, int north) = ((x >> bit) & 1, (y >> bit) & 1);
            distance = (distance << 2) + ((3 * east) ^ north);
            if (north == 0)
            {
                (x, y) = (y ^ -east, x ^ -east);
            }
        }

        return distance;
    }
}
