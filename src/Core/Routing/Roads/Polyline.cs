using System.Text;

namespace Tomada.Routing;

/// <summary>Simplifies and encodes lines for maps.</summary>
public static class Polyline
{
    private const double MetersPerMicrodegree = 0.111_195;

    /// <summary>
    /// Keeps both ends, and enough points that the line moves by at most the tolerance (Douglas and
    /// Peucker, 1973).
    /// </summary>
    public static List<GeoPoint> Simplify(IReadOnlyList<GeoPoint> points, double toleranceM)
    {
        if (points.Count <= 2)
        {
            return [.. points];
        }

        List<GeoPoint> kept = [points[0]];
        Stack<(int First, int Last)> open = new([(0, points.Count - 1)]);
        while (open.TryPop(out (int First, int Last) part))
        {
            (int index, double distanceM) = Farthest(points, part.First, part.Last);
            if (distanceM <= toleranceM)
            {
                kept.Add(points[part.Last]);
                continue;
            }

            open.Push((index, part.Last));
            open.Push((part.First, index));
        }

        return kept;
    }

    /// <summary>Encodes a line in Google's polyline format, with five decimals.</summary>
    public static string Encode(IEnumerable<GeoPoint> points)
    {
        StringBuilder text = new();
        (int latitude, int longitude) = (0, 0);
        foreach (GeoPoint point in points)
        {
            Append(ref latitude, point.LatitudeMicrodegrees);
            Append(ref longitude, point.LongitudeMicrodegrees);
        }

        return text.ToString();

        void Append(ref int previous, int microdegrees)
        {
            int rounded = (int)Math.Round(microdegrees / 10.0);
            int step = rounded - previous;
            previous = rounded;
            int bits = step < 0 ? ~(step << 1) : step << 1;
            for (; bits >= 32; bits >>= 5)
            {
                text.Append((char)((32 | (bits & 31)) + 63));
            }

            text.Append((char)(bits + 63));
        }
    }

    /// <summary>Finds the point that is farthest from the segment between two others.</summary>
    private static (int Index, double DistanceM) Farthest(
        IReadOnlyList<GeoPoint> points, int first, int last)
    {
        GeoPoint origin = points[first];
        double shrink = Math.Cos(origin.LatitudeMicrodegrees * Math.PI / 180e6);
        (double endX, double endY) = Offset(points[last]);
        double lengthSquared = Math.Max(1, (endX * endX) + (endY * endY));
        (int index, double most) = (first, 0);
        for (int i = first + 1; i < last; i++)
        {
            (double x, double y) = Offset(points[i]);
            double along = Math.Clamp(((x * endX) + (y * endY)) / lengthSquared, 0, 1);
            (x, y) = (x - (along * endX), y - (along * endY));
            if ((x * x) + (y * y) > most)
            {
                (index, most) = (i, (x * x) + (y * y));
            }
        }

        return (index, Math.Sqrt(most) * MetersPerMicrodegree);

        (double X, double Y) Offset(GeoPoint point) => (
            (point.LongitudeMicrodegrees - origin.LongitudeMicrodegrees) * shrink,
            point.LatitudeMicrodegrees - origin.LatitudeMicrodegrees);
    }
}
