using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;

namespace Tomada.Routing;

/// <summary>
/// The road network in flat arrays, with one edge for each direction of a road. Its indexes come
/// from its file, or else are built when they are first needed. Thread-safe.
/// </summary>
public sealed class RoadGraph
{
    private readonly FlatLists<GeoPoint> _bends;
    private readonly Lazy<int[]> _component;
    private Lazy<BoxTree> _areas;
    private Lazy<RoadHierarchy> _hierarchy;

    private RoadGraph(
        PlaceList places, FlatLists<RoadEdge> edges, FlatLists<GeoPoint> bends,
        ImmutableArray<Town> towns)
    {
        (Places, Edges, _bends, Towns) = (places, edges, bends, towns);
        IsImported = places.IdOf(0).Value.StartsWith(PlaceList.OsmPrefix, StringComparison.Ordinal);
        _component = new(() => StrongComponents.Of(edges));
        _areas = new(() => BoxTree.Build(NodeCount, At, AreaOf));
        _hierarchy = new(() => HierarchyBuilder.Build(this, null));
        Atlas = new RoadAtlas(this);
    }

    /// <summary>All places, by the number of their node.</summary>
    public PlaceList Places { get; }

    /// <summary>The places where a journey may start, stop and end; the others are passed only.
    /// </summary>
    public IEnumerable<Place> StopPlaces =>
        Enumerable.Range(0, NodeCount).Where(IsStop).Select(node => Places[node]);

    /// <summary>How many edges there are: one for each direction of a road.</summary>
    public int EdgeCount => Edges.Items.Length;

    /// <summary>The named places of an imported map.</summary>
    public ImmutableArray<Town> Towns { get; }

    /// <summary>
    /// Whether the nodes are junctions, and the edges follow real roads. Otherwise the nodes are
    /// towns, and only the distances between them are known.
    /// </summary>
    public bool IsImported { get; }

    /// <summary>The lines and names for maps and searches. Plans do not use them.</summary>
    public RoadAtlas Atlas { get; private set; }

    internal int NodeCount => Places.Length;

    /// <summary>The edges that leave each node.</summary>
    internal FlatLists<RoadEdge> Edges { get; }

    /// <summary>Finds nodes by the area that they and their leaving edges cover.</summary>
    internal BoxTree Areas => _areas.Value;

    internal RoadHierarchy Hierarchy => _hierarchy.Value;

    /// <summary>Builds the graph; refuses data that does not fit together.</summary>
    /// <param name="places">1 to <see cref="RoutingLimits.PlacesMax"/>, each id once.</param>
    /// <param name="roads">Up to <see cref="RoutingLimits.RoadsMax"/>, between these
    /// places.</param>
    /// <param name="graph">The graph, when the answer is true.</param>
    /// <param name="why">Otherwise the item and what is wrong with it.</param>
    public static bool TryBuild(
        ImmutableArray<Place> places,
        ImmutableArray<Road> roads,
        [NotNullWhen(true)] out RoadGraph? graph,
        [NotNullWhen(false)] out string? why)
    {
        ImmutableArray<Place> sorted = places.Sort((left, right) => left.Id.CompareTo(right.Id));
        why = RoadGraphParts.WhyNot(sorted, roads);
        graph = why is null ? Of(RoadGraphParts.Of(sorted, roads)) : null;
        return graph is not null;
    }

    /// <summary>Builds the graph from its parts; refuses what does not fit together.</summary>
    /// <param name="parts">The nodes and the directions of roads.</param>
    /// <param name="graph">The graph, when the answer is true.</param>
    /// <param name="why">Otherwise the item and what is wrong with it.</param>
    public static bool TryBuild(
        RoadGraphParts parts,
        [NotNullWhen(true)] out RoadGraph? graph,
        [NotNullWhen(false)] out string? why)
    {
        why = RoadGraphParts.WhyNot(parts);
        graph = why is null ? Of(parts) : null;
        return graph is not null;
    }

    /// <summary>Builds the graph of a map's largest connected part.</summary>
    public static bool TryBuild(
        RoadArrays map,
        [NotNullWhen(true)] out RoadGraph? graph,
        [NotNullWhen(false)] out string? why)
    {
        (ReadOnlyMemory<Junction> junctions, FlatLists<RoadEdge> edges) = map.LargestPart();
        why = junctions.IsEmpty ? "the map has no roads for cars" : null;
        graph = junctions.IsEmpty
            ? null
            : new(PlaceList.Of(FlatTexts.Of(map.Names), junctions), edges, map.Bends, map.Towns);
        return graph is not null;
    }

    /// <summary>Finds the main routes now, which takes minutes for a country.</summary>
    /// <param name="progress">Often receives the percentage done. It can throw to cancel.</param>
    public void Prepare(Action<int> progress) =>
        _hierarchy = new(HierarchyBuilder.Build(this, progress));

    /// <summary>The place with this id, or null.</summary>
    public Place? Find(PlaceId id) => NodeOf(id) is >= 0 and int node ? Places[node] : null;

    internal static RoadGraph Read(ColumnReader reader)
    {
        PlaceList places = PlaceList.Read(reader);
        FlatLists<RoadEdge> edges = FlatLists<RoadEdge>.Read(reader);
        ColumnReader.Require(places.Length > 0 && edges.Count == places.Length);
        RoadGraph graph = new(places, edges, FlatLists<GeoPoint>.Read(reader), Town.Read(reader))
        {
            _areas = new(BoxTree.Read(reader)),
        };
        graph._hierarchy = new(new RoadHierarchy(graph, FlatLists<UpArc>.Read(reader)));
        graph.Atlas = RoadAtlas.Read(graph, reader);
        return graph;
    }

    internal void Write(ColumnWriter writer)
    {
        Places.Write(writer);
        Edges.Write(writer);
        _bends.Write(writer);
        Town.Write(writer, Towns);
        Areas.Write(writer);
        Hierarchy.Arcs.Write(writer);
        Atlas.Write(writer);
    }

    /// <summary>The node of a place; negative when it is not in the graph.</summary>
    internal int NodeOf(PlaceId id) => Places.NodeOf(id);

    internal GeoPoint At(int node) => Places.Junctions[node].At;

    internal bool IsStop(int node) => Places.Junctions[node].Copy == 0;

    /// <summary>Whether roads lead from one node to the other.</summary>
    internal bool AreJoined(int one, int other)
    {
        // An import keeps only one connected part.
        if (!Places.HasOwnIds || _component.Value[one] == _component.Value[other])
        {
            return true;
        }

        bool[] seen = new bool[NodeCount];
        Stack<int> open = new([one]);
        while (open.TryPop(out int node) && node != other)
        {
            (int first, int end) = EdgesOf(node);
            for (int edge = first; edge < end; edge++)
            {
                int target = Target(edge);
                if (!seen[target])
                {
                    seen[target] = true;
                    open.Push(target);
                }
            }
        }

        return seen[other];
    }

    /// <summary>
    /// The edges that leave a node: from the first up to, not including, the second.
    /// </summary>
    internal (int First, int End) EdgesOf(int node) => Edges.RangeOf(node);

    internal ref readonly RoadEdge Row(int edge) => ref Edges.Items.Span[edge];

    internal int Target(int edge) => Row(edge).To;

    internal int LengthM(int edge) => Row(edge).LengthM;

    internal RoadTraits Traits(int edge) => Row(edge).Traits;

    internal RouteEdge Drive(int from, int edge, int speedMaxKmh)
    {
        RoadEdge row = Row(edge);
        return new RouteEdge(
            Places.IdOf(from),
            Places.IdOf(row.To),
            Places.Names[row.Highway],
            row.LengthM,
            Math.Min(row.SpeedKmh, speedMaxKmh),
            row.Traits,
            row.Slope)
        {
            TopSpeedKmh = Math.Min(row.LimitKmh, speedMaxKmh),
            Course = new EdgeCourse(from, edge, 0, row.LengthM),
        };
    }

    /// <summary>Adds an edge's bends and its end, in driving order.</summary>
    internal void AddCourse(List<GeoPoint> points, in RoadEdge edge)
    {
        ReadOnlySpan<GeoPoint> bends = BendsOf(edge);
        points.AddRange(bends);
        if (edge.Shape < 0)
        {
            points.Reverse(points.Count - bends.Length, bends.Length);
        }

        points.Add(At(edge.To));
    }

    private static RoadGraph Of(RoadGraphParts parts)
    {
        (FlatLists<RoadEdge> edges, FlatLists<GeoPoint> bends) = parts.Flatten();
        return new RoadGraph(PlaceList.Of(parts), edges, bends, parts.Drawing.Towns);
    }

    private ReadOnlySpan<GeoPoint> BendsOf(in RoadEdge edge) =>
        edge.Shape == 0 ? [] : _bends[Math.Abs(edge.Shape) - 1];

    private MapBox AreaOf(int node)
    {
        MapBox area = MapBox.Of(At(node));
        foreach (ref readonly RoadEdge edge in IsImported ? Edges[node] : [])
        {
            area = area.With(MapBox.Of(At(edge.To)));
            foreach (GeoPoint bend in BendsOf(edge))
            {
                area = area.With(MapBox.Of(bend));
            }
        }

        return area;
    }
}
