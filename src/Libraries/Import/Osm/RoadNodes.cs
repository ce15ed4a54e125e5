using Tomada.Routing;

namespace Tomada.Import.Osm;

/// <summary>The facts about a node of a road.</summary>
[Flags]
internal enum NodeMarks : byte
{
    None = 0,

    /// <summary>The file has its position.</summary>
    Found = 1,

    /// <summary>Road sections end at it.</summary>
    Junction = 2,

    /// <summary>A bollard or a closed gate.</summary>
    Closed = 4,
    TollBooth = 8,

    /// <summary>One road ends at it, and no other uses it.</summary>
    DeadEnd = 16,
}

/// <summary>The nodes that roads use, numbered in the order of their IDs.</summary>
internal sealed class RoadNodes
{
    private readonly long[] _ids;
    private readonly NodeMarks[] _marks;
    private GeoPoint[]? _positions;

    /// <summary>The first node whose ID is not below the last one that was looked up.</summary>
    private int _cursor;

    /// <param name="ids">The nodes of all roads, one road after another. It is overwritten.</param>
    public RoadNodes(long[] ids)
    {
        int[] points = [.. Enumerable.Range(0, ids.Length)];
        Array.Sort(ids, points);
        (Points, _marks) = (new int[ids.Length], new NodeMarks[ids.Length]);
        int count = 0;
        for (int i = 0; i < ids.Length; i++)
        {
            if (count > 0 && ids[i] == ids[count - 1])
            {
                Mark(count - 1, NodeMarks.Junction);
            }
            else
            {
                ids[count++] = ids[i];
            }

            Points[points[i]] = count - 1;
        }

        (_ids, Count) = (ids, count);
    }

    public int Count { get; }

    public int JunctionCount =>
        Enumerable.Range(0, Count).Count(node => Is(node, NodeMarks.Junction));

    /// <summary>The numbers of the nodes of all roads, one road after another.</summary>
    public int[] Points { get; }

    /// <summary>Returns -1 if no road uses the node. Ascending IDs need no search.</summary>
    public int IndexOf(long id)
    {
        if (_cursor < Count && _ids[_cursor] < id)
        {
            _cursor++;
        }

        if ((_cursor < Count && _ids[_cursor] < id) || (_cursor > 0 && _ids[_cursor - 1] >= id))
        {
            int found = Array.BinarySearch(_ids, 0, Count, id);
            _cursor = found < 0 ? ~found : found;
        }

        return _cursor < Count && _ids[_cursor] == id ? _cursor : -1;
    }

    public long IdOf(int node) => _ids[node];

    public GeoPoint At(int node) => _positions![node];

    public bool Is(int node, NodeMarks mark) => (_marks[node] & mark) != 0;

    public void Mark(int node, NodeMarks mark) => _marks[node] |= mark;

    /// <summary>Marks the first or last node of a road.</summary>
    public void MarkEnd(int node)
    {
        if (!Is(node, NodeMarks.Junction))
        {
            Mark(node, NodeMarks.Junction | NodeMarks.DeadEnd);
        }
    }

    public void Place(int node, GeoPoint at)
    {
        (_positions ??= new GeoPoint[Count])[node] = at;
        Mark(node, NodeMarks.Found);
    }
}
