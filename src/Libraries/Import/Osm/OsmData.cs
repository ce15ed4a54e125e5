using Tomada.Routing;

namespace Tomada.Import.Osm;

/// <summary>How cars use a way.</summary>
/// <param name="ForwardKmh">Typical speed in the order of its nodes; 0: not driven so.</param>
/// <param name="BackwardKmh">The same against it.</param>
/// <param name="Highway">Its sign, else its name, else its class.</param>
/// <param name="Traits">Toll or ferry.</param>
/// <param name="FerryTime">How long a ferry takes, where stated; its speed follows.</param>
/// <param name="Incline">Metres up for each metre in the order of its nodes, where stated.</param>
/// <param name="IsOffGround">Whether it is a bridge or a tunnel.</param>
/// <param name="Kind">How a map draws it.</param>
/// <param name="IsThroughOnly">See <see cref="RoadEdge.IsThroughOnly"/>.</param>
public readonly record struct WayUse(
    int ForwardKmh,
    int BackwardKmh,
    string Highway,
    RoadTraits Traits,
    TimeSpan? FerryTime = null,
    double? Incline = null,
    bool IsOffGround = false,
    RoadKind Kind = RoadKind.Street,
    bool IsThroughOnly = false);

/// <summary>A way that cars use.</summary>
/// <param name="Id">Its ID in OpenStreetMap.</param>
/// <param name="First">Its first node's index in <see cref="RoadNodes.Points"/>.</param>
/// <param name="Count">The number of its nodes.</param>
/// <param name="Name">The index of its sign or name.</param>
/// <param name="Use">The index of its other properties, which many ways share.</param>
internal readonly record struct OsmRoad(long Id, int First, int Count, int Name, int Use);

/// <summary>A turn that is forbidden, or the only one that is allowed.</summary>
internal sealed record TurnRestriction(
    long Id, long[] From, long Via, long[] To, bool IsOnly);

/// <summary>The parts of a map that the graph is built from.</summary>
internal sealed class OsmData
{
    private readonly ChunkList<long> _points = new();
    private readonly OrderedDictionary<string, bool> _names = new(StringComparer.Ordinal);
    private readonly OrderedDictionary<WayUse, bool> _uses = [];

    public ChunkList<OsmRoad> Roads { get; } = new();

    public IReadOnlyCollection<string> Names => _names.Keys;

    public List<TurnRestriction> Restrictions { get; } = [];

    public List<Town> Towns { get; } = [];

    /// <summary>Empty until <see cref="NumberNodes"/>.</summary>
    public RoadNodes Nodes { get; private set; } = new([]);

    public MapSize Size { get; private set; }

    public void AddRoad(long id, ReadOnlySpan<long> nodes, in WayUse use)
    {
        _names.TryAdd(use.Highway, true, out int name);
        _uses.TryAdd(use with { Highway = "" }, true, out int shared);
        Roads.Add(new OsmRoad(id, _points.Count, nodes.Length, name, shared));
        foreach (long node in nodes)
        {
            _points.Add(node);
        }
    }

    /// <summary>Numbers the nodes of all roads, and marks those where sections end.</summary>
    public void NumberNodes()
    {
        Size = MapSize.Guess(Roads.Count, _points.Count);
        long[] ids = _points.MoveToArray();
        Size.Collect();
        Nodes = new RoadNodes(ids);
        for (int road = 0; road < Roads.Count; road++)
        {
            Nodes.MarkEnd(NodesOf(road)[0]);
            Nodes.MarkEnd(NodesOf(road)[^1]);
        }

        foreach (TurnRestriction each in Restrictions)
        {
            if (Nodes.IndexOf(each.Via) is >= 0 and int via)
            {
                Nodes.Mark(via, NodeMarks.Junction);
            }
        }

        Size = Size with { Nodes = Nodes.Count, Junctions = Nodes.JunctionCount };
        Size.Collect();
    }

    public void ReleaseNodes() => Nodes = new([]);

    public ArraySegment<int> NodesOf(int road) =>
        new(Nodes.Points, Roads[road].First, Roads[road].Count);

    /// <summary>Returns a road's properties, without its name.</summary>
    public WayUse UseOf(int road) => _uses.GetAt(Roads[road].Use).Key;
}
