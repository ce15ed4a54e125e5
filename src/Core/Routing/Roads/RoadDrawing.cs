using System.Collections.Immutable;

namespace Tomada.Routing;

/// <summary>The class of a road. Graph files store the numbers.</summary>
public enum RoadKind
{
    /// <summary>A motorway or trunk road.</summary>
    Highway = 1,

    /// <summary>A primary road.</summary>
    Primary = 2,

    /// <summary>A secondary or tertiary road.</summary>
    Secondary = 3,

    /// <summary>Any smaller road.</summary>
    Street = 4,

    /// <summary>A car ferry.</summary>
    Ferry = 5,
}

/// <summary>The course of a road section between two nodes of the graph.</summary>
/// <param name="LengthM">The length of its edges, which distinguishes parallel roads.</param>
/// <param name="Kind">Its class.</param>
/// <param name="Points">Both ends and the bends between them.</param>
public sealed record RoadShape(int LengthM, RoadKind Kind, ImmutableArray<GeoPoint> Points)
{
    private const int HighwayKmh = 75;
    private const int PrimaryKmh = 60;
    private const int SecondaryKmh = 45;

    /// <summary>Identifies and orders the section. Both directions have the same key.</summary>
    public (long, long, int) Key => KeyOf(Points[0], Points[^1], LengthM);

    /// <summary>Estimates the class of a section that has no stored shape.</summary>
    public static RoadKind KindOf(int speedKmh, RoadTraits traits) => speedKmh switch
    {
        _ when traits.HasFlag(RoadTraits.Ferry) => RoadKind.Ferry,
        >= HighwayKmh => RoadKind.Highway,
        >= PrimaryKmh => RoadKind.Primary,
        >= SecondaryKmh => RoadKind.Secondary,
        _ => RoadKind.Street,
    };

    internal static (long, long, int) KeyOf(GeoPoint one, GeoPoint other, int lengthM) =>
        (Math.Min(Number(one), Number(other)), Math.Max(Number(one), Number(other)), lengthM);

    private static long Number(GeoPoint at) =>
        ((long)at.LatitudeMicrodegrees << 32) + at.LongitudeMicrodegrees;
}

/// <summary>A city, town, village or district that a map names.</summary>
/// <param name="Name">1 to <see cref="RoutingLimits.TownNameBytesMax"/> bytes.</param>
/// <param name="At">Its center.</param>
/// <param name="Population">Decides which names a map shows first.</param>
public sealed record Town(string Name, GeoPoint At, int Population)
{
    internal static ImmutableArray<Town> Read(ColumnReader reader)
    {
        FlatTexts names = FlatTexts.Read(reader);
        return [.. reader.Read<GeoPoint>().ToArray().Zip(reader.Read<int>().ToArray())
            .Take(names.Count).Select((each, i) => new Town(names[i], each.First, each.Second))];
    }

    internal static void Write(ColumnWriter writer, ImmutableArray<Town> towns)
    {
        FlatTexts.Of(towns.Select(town => town.Name)).Write(writer);
        writer.Write([.. towns.Select(town => town.At)]);
        writer.Write([.. towns.Select(town => town.Population)]);
    }
}

/// <summary>The shapes and classes of roads, and the towns of a map.</summary>
/// <param name="Shapes">In ascending order of their keys. A section without one is straight.
/// </param>
/// <param name="Towns">The named places of the imported map.</param>
public sealed record RoadDrawing(ImmutableArray<RoadShape> Shapes, ImmutableArray<Town> Towns)
{
    public static RoadDrawing Empty { get; } = new([], []);

    public bool IsEmpty => Shapes.IsEmpty && Towns.IsEmpty;

    /// <summary>Returns the stored shape of a section in the given direction, or null.</summary>
    public RoadShape? Find(GeoPoint from, GeoPoint to, int lengthM)
    {
        (long, long, int) key = RoadShape.KeyOf(from, to, lengthM);
        (int low, int high) = (0, Shapes.Length - 1);
        while (low <= high)
        {
            int middle = (low + high) / 2;
            RoadShape shape = Shapes[middle];
            int order = shape.Key.CompareTo(key);
            if (order == 0)
            {
                return shape.Points[0] == from
                    ? shape
                    : shape with { Points = [.. shape.Points.Reverse()] };
            }

            (low, high) = order < 0 ? (middle + 1, high) : (low, middle - 1);
        }

        return null;
    }
}
