using System.Collections.Immutable;

namespace Tomada.Routing;

/// <summary>The sections that version 3 of the graph file adds: road shapes and towns.</summary>
internal static class RoadDrawingFile
{
    private const int PointBytes = 4 + 4;
    private const int ShapeBytesMin = 4 + 1 + 4 + (2 * PointBytes);
    private const int TownBytesMin = 2 + PointBytes + 4;

    public static RoadDrawing Read(ref RoadFileReader reader)
    {
        RoadShape[] shapes =
            new RoadShape[reader.Count("shapes", RoutingLimits.GraphEdgesMax, ShapeBytesMin)];
        for (int i = 0; i < shapes.Length && reader.Why is null; i++)
        {
            shapes[i] = ReadShape(ref reader);
            reader.Require(
                reader.Why is not null || i == 0 || shapes[i - 1].Key.CompareTo(shapes[i].Key) < 0,
                "shapes are out of order");
        }

        Town[] towns = new Town[reader.Count("towns", RoutingLimits.TownsMax, TownBytesMin)];
        for (int i = 0; i < towns.Length && reader.Why is null; i++)
        {
            towns[i] = new Town(
                reader.Text("town"), reader.Point(), reader.Int("population", 0, int.MaxValue));
        }

        RoadDrawing drawing = new([.. shapes], [.. towns]);
        reader.Require(!drawing.IsEmpty, "a graph without shapes and towns must have version 2");
        return drawing;
    }

    private static RoadShape ReadShape(ref RoadFileReader reader)
    {
        int lengthM = reader.Int("length of a shape", 1, RoutingLimits.RoadLengthMaxM);
        RoadKind kind = (RoadKind)reader.Byte();
        reader.Require(Enum.IsDefined(kind), "a shape has an unknown class");
        int count = reader.Count("points", int.MaxValue, PointBytes);
        reader.Require(count >= 2, "a shape has fewer than two points");
        ImmutableArray<GeoPoint>.Builder points = ImmutableArray.CreateBuilder<GeoPoint>(count);
        for (int i = 0; i < count; i++)
        {
            points.Add(reader.Point());
        }

        return new RoadShape(lengthM, kind, points.MoveToImmutable());
    }
}
