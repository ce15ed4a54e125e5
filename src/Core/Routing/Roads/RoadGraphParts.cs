using System.Collections.Immutable;

namespace Tomada.Routing;

/// <summary>What a road graph is made of, with nodes by their numbers.</summary>
/// <param name="Places">The nodes, in the ascending order of their ids: 1 to
/// <see cref="RoutingLimits.GraphNodesMax"/>.</param>
/// <param name="Highways">The signs and names of roads: each 1 to
/// <see cref="RoutingLimits.HighwayBytesMax"/> bytes.</param>
/// <param name="Rows">Up to <see cref="RoutingLimits.GraphEdgesMax"/> directions of roads, in any
/// order.</param>
/// <param name="PassedOnly">Nodes that a way passes and where no journey starts, stops or ends:
/// such a node is a junction as one road reaches it whose turns are restricted.</param>
public sealed record RoadGraphParts(
    ImmutableArray<Place> Places,
    ImmutableArray<string> Highways,
    IReadOnlyCollection<RoadRow> Rows,
    IReadOnlyCollection<int> PassedOnly)
{
    /// <summary>Road shapes and towns for the map. Default: none.</summary>
    public RoadDrawing Drawing { get; init; } = RoadDrawing.Empty;

    /// <summary>Converts the rows and their shapes to the graph's arrays.</summary>
    internal (FlatLists<RoadEdge> Edges, FlatLists<GeoPoint> Bends) Flatten()
    {
        List<IEnumerable<GeoPoint>> bends = [];
        HashSet<(GeoPoint, GeoPoint)> fast =
            [.. Rows.Where(row => KindOf(row) == RoadKind.Highway).Select(EndsOf)];
        FlatLists<RoadEdge> edges = FlatLists<RoadEdge>.Group(
            Places.Length, [.. Rows.Order().Select(row => (row.From, EdgeOf(row)))]);
        return (edges, FlatLists<GeoPoint>.Of(bends));

        (GeoPoint From, GeoPoint To) EndsOf(RoadRow row) =>
            (Places[row.From].At, Places[row.To].At);

        RoadShape? ShapeOf(RoadRow row) =>
            Drawing.Find(Places[row.From].At, Places[row.To].At, row.LengthM);

        RoadKind KindOf(RoadRow row) =>
            ShapeOf(row)?.Kind ?? RoadShape.KindOf(row.SpeedKmh, row.Traits);

        RoadEdge EdgeOf(RoadRow row)
        {
            int shape = 0;
            if (ShapeOf(row) is { Points.Length: > 2 } bent)
            {
                bends.Add(bent.Points[1..^1]);
                shape = bends.Count;
            }

            // Rows do not mark motorways, so a highway without a way back counts as one.
            (GeoPoint from, GeoPoint to) = EndsOf(row);
            bool isMotorway = fast.Contains((from, to)) && !fast.Contains((to, from));
            return new RoadEdge(
                row, KindOf(row), shape, isMotorway || row.Traits.HasFlag(RoadTraits.Ferry));
        }
    }

    internal static RoadGraphParts Of(ImmutableArray<Place> sorted, ImmutableArray<Road> roads)
    {
        ImmutableArray<string> highways =
            [.. roads.Select(road => road.Highway).Distinct().Order(StringComparer.Ordinal)];
        PlaceId[] ids = [.. sorted.Select(place => place.Id)];
        List<RoadRow> rows = new(2 * roads.Length);
        foreach (Road road in roads)
        {
            RoadRow row = new(
                Array.BinarySearch(ids, road.From),
                Array.BinarySearch(ids, road.To),
                road.LengthM,
                road.SpeedKmh,
                highways.BinarySearch(road.Highway, StringComparer.Ordinal),
                RoadTraits.None,
                road.Slope ?? default);
            rows.Add(row);
            if (road.OneWay != true)
            {
                rows.Add(row with { From = row.To, To = row.From, Slope = row.Slope.Back() });
            }
        }

        return new RoadGraphParts(sorted, highways, rows, []);
    }

    internal static string? WhyNot(RoadGraphParts parts)
    {
        if (parts.Places.Length is 0 or > RoutingLimits.GraphNodesMax
            || parts.Rows.Count > RoutingLimits.GraphEdgesMax)
        {
            return $"{parts.Places.Length} nodes and {parts.Rows.Count} edges; expected 1 to "
                + $"{RoutingLimits.GraphNodesMax} nodes and up to "
                + $"{RoutingLimits.GraphEdgesMax} edges";
        }

        for (int i = 1; i < parts.Places.Length; i++)
        {
            if (parts.Places[i].Id <= parts.Places[i - 1].Id)
            {
                return $"place '{parts.Places[i].Id}' is out of order";
            }
        }

        foreach (RoadRow row in parts.Rows)
        {
            if (row.WhyNot(parts.Places.Length, parts.Highways.Length) is { } why)
            {
                return $"the edge from node {row.From} to node {row.To} {why}";
            }
        }

        int stray = parts.PassedOnly.FirstOrDefault(node =>
            (uint)node >= (uint)parts.Places.Length, -1);
        return stray != -1
            ? $"node {stray} is marked as passed but does not exist"
            : parts.PassedOnly.Count >= parts.Places.Length
                ? "there is no node to stop at"
                : null;
    }

    internal static string? WhyNot(ImmutableArray<Place> sorted, ImmutableArray<Road> roads)
    {
        if (sorted.Length is 0 or > RoutingLimits.PlacesMax
            || roads.Length > RoutingLimits.RoadsMax)
        {
            return $"{sorted.Length} places and {roads.Length} roads; expected 1 to "
                + $"{RoutingLimits.PlacesMax} places and up to {RoutingLimits.RoadsMax} roads";
        }

        for (int i = 1; i < sorted.Length; i++)
        {
            if (sorted[i].Id == sorted[i - 1].Id)
            {
                return $"place '{sorted[i].Id}' appears twice";
            }
        }

        SortedSet<PlaceId> known = [.. sorted.Select(place => place.Id)];
        foreach (Road road in roads)
        {
            if (!known.Contains(road.From) || !known.Contains(road.To) || road.From == road.To)
            {
                return $"road {road.Highway} from '{road.From}' to '{road.To}' "
                    + "does not join two known places";
            }
        }

        return null;
    }
}
