using Tomada.Primitives;

namespace Tomada.Node.Chain.Locations;

/// <summary>
/// An immutable quadtree of locations. Each node knows its total, so that a search can skip or
/// count a whole region without visiting its locations.
/// </summary>
internal sealed class LocationTree
{
    private const int LeafMax = 16;

    /// <summary>The node covers a square of 2^level millionths of a degree.</summary>
    private readonly int _level;
    private readonly IndexedLocation[] _locations;
    private readonly LocationTree[] _quarters;

    private LocationTree(int level, IndexedLocation[] locations, LocationTree[] quarters)
    {
        (_level, _locations, _quarters) = (level, locations, quarters);
        Total = LocationGroup.Sum(
            locations.Select(each => each.Group).Concat(quarters.Select(each => each.Total)));
    }

    /// <summary>A tree without locations. 2^29 is more than 360 degrees.</summary>
    public static LocationTree Empty { get; } = new(29, [], []);

    public LocationGroup Total { get; }

    /// <summary>Returns the changed tree, which shares all other nodes with this one.</summary>
    public LocationTree With(IndexedLocation[] removed, IndexedLocation[] added)
    {
        if (removed.Length + added.Length == 0)
        {
            return this;
        }

        if (_quarters.Length == 0 || Total.Count - removed.Length + added.Length <= LeafMax)
        {
            IndexedLocation[] all = [.. Within(GeoBox.World).Except(removed), .. added];
            LocationTree none = new(_level - 1, [], []);
            return all.Length <= LeafMax || _level == 0
                ? new(_level, all, [])
                : WithQuarters([none, none, none, none], [], all);
        }

        return WithQuarters(_quarters, removed, added);
    }

    public IEnumerable<IndexedLocation> Within(GeoBox box) =>
        Descend(box, _ => false).SelectMany(node => node._locations)
            .Where(each => box.Contains(each.Group.Extent));

    /// <summary>
    /// Returns groups that together have the locations in a rectangle. Each lies in one cell of the
    /// grid of that level.
    /// </summary>
    public IEnumerable<LocationGroup> Groups(GeoBox box, int level)
    {
        return Descend(box, IsWhole).SelectMany(node => IsWhole(node)
            ? [node.Total]
            : node._locations.Select(each => each.Group).Where(each => box.Contains(each.Extent)));

        bool IsWhole(LocationTree node) => node._level <= level && box.Contains(node.Total.Extent);
    }

    /// <summary>Yields the locations in a rectangle by distance, and then by id.</summary>
    public IEnumerable<IndexedLocation> Nearest(GeoBox box, Func<GeoBox, long> distanceTo)
    {
        // A node has no id, so it is opened before any location at the same distance is returned.
        PriorityQueue<object, (long, LocationId?)> queue = new([(this, (0, null))]);
        while (queue.TryDequeue(out object? next, out _))
        {
            if (next is not LocationTree node)
            {
                yield return (IndexedLocation)next;
                continue;
            }

            foreach (LocationTree each in node._quarters.Where(each => each.Overlaps(box)))
            {
                queue.Enqueue(each, (distanceTo(each.Total.Extent), null));
            }

            foreach (IndexedLocation each in node._locations
                .Where(each => box.Contains(each.Group.Extent)))
            {
                queue.Enqueue(each, (distanceTo(each.Group.Extent), each.Place.Location));
            }
        }
    }

    private bool Overlaps(GeoBox box) => Total.Count > 0 && box.Overlaps(Total.Extent);

    /// <summary>Yields the nodes in a rectangle that are leaves or need not be opened.</summary>
    private IEnumerable<LocationTree> Descend(GeoBox box, Func<LocationTree, bool> staysClosed)
    {
        Stack<LocationTree> open = new([this]);
        while (open.TryPop(out LocationTree? node))
        {
            if (!node.Overlaps(box))
            {
                continue;
            }

            if (node._quarters.Length == 0 || staysClosed(node))
            {
                yield return node;
                continue;
            }

            Array.ForEach(node._quarters, open.Push);
        }
    }

    private LocationTree WithQuarters(
        LocationTree[] quarters, IndexedLocation[] removed, IndexedLocation[] added)
    {
        return new(
            _level, [], [.. quarters.Select((each, i) => each.With(In(i, removed), In(i, added)))]);

        IndexedLocation[] In(int quarter, IndexedLocation[] all) => Array.FindAll(all, each =>
            each.Group.CellAt(_level - 1) is var (row, column)
            && ((row & 1) * 2) + (column & 1) == quarter);
    }
}
