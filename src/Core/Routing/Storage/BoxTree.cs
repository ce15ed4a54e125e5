namespace Tomada.Routing;

/// <summary>An area in millionths of a degree. It does not wrap around the date line.</summary>
public readonly record struct MapBox(int South, int West, int North, int East)
{
    public static MapBox Empty => new(int.MaxValue, int.MaxValue, int.MinValue, int.MinValue);

    public static MapBox Of(GeoPoint at) => new(
        at.LatitudeMicrodegrees, at.LongitudeMicrodegrees,
        at.LatitudeMicrodegrees, at.LongitudeMicrodegrees);

    public MapBox With(MapBox other) => new(
        Math.Min(South, other.South), Math.Min(West, other.West),
        Math.Max(North, other.North), Math.Max(East, other.East));

    public bool Touches(MapBox other) =>
        South <= other.North && other.South <= North && West <= other.East && other.West <= East;
}

/// <summary>
/// A packed Hilbert R-tree (Kamel and Faloutsos, 1993). Unlike a library's tree of objects, it can
/// be searched inside a mapped file.
/// </summary>
/// <param name="order">The items' numbers along the curve.</param>
/// <param name="levels">The boxes of each level, from the leaves to the root.</param>
internal sealed class BoxTree(ReadOnlyMemory<int> order, FlatLists<MapBox> levels)
{
    private const int Branches = 8;

    public static BoxTree Build(int count, Func<int, GeoPoint> at, Func<int, MapBox> boxOf)
    {
        int[] sorted = HilbertCurve.Order(count, at);
        List<MapBox[]> built = [Parents(count, i => boxOf(sorted[i]))];
        while (built[^1] is { Length: > 1 } below)
        {
            built.Add(Parents(below.Length, i => below[i]));
        }

        return new BoxTree(sorted, FlatLists<MapBox>.Of(built));
    }

    public static BoxTree Read(ColumnReader reader) =>
        new(reader.Read<int>(), FlatLists<MapBox>.Read(reader));

    public void Write(ColumnWriter writer)
    {
        writer.Write(order.Span);
        levels.Write(writer);
    }

    /// <summary>
    /// Visits the items of the leaves, nearest leaf first, until the next leaf is too far away.
    /// </summary>
    /// <param name="distanceOf">The least distance of anything in a box.</param>
    /// <param name="within">The greatest distance of interest.</param>
    /// <param name="visit">Takes an item, and returns the greatest distance from then on.</param>
    public void Search(Func<MapBox, double> distanceOf, double within, Func<int, double> visit)
    {
        PriorityQueue<(int Level, int Box), double> open = new(64);
        open.Enqueue((levels.Count, 0), 0);
        while (open.TryDequeue(out (int Level, int Box) next, out double least) && least <= within)
        {
            int first = next.Box * Branches;
            if (next.Level == 0)
            {
                foreach (int item in order.Span[first..Math.Min(first + Branches, order.Length)])
                {
                    within = visit(item);
                }

                continue;
            }

            ReadOnlySpan<MapBox> boxes = levels[next.Level - 1];
            for (int box = first; box < Math.Min(first + Branches, boxes.Length); box++)
            {
                if (distanceOf(boxes[box]) is var distance && distance <= within)
                {
                    open.Enqueue((next.Level - 1, box), distance);
                }
            }
        }
    }

    private static MapBox[] Parents(int count, Func<int, MapBox> boxOf)
    {
        MapBox[] parents = new MapBox[(count + Branches - 1) / Branches];
        Array.Fill(parents, MapBox.Empty);
        for (int i = 0; i < count; i++)
        {
            parents[i / Branches] = parents[i / Branches].With(boxOf(i));
        }

        return parents;
    }
}
