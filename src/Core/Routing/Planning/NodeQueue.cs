namespace Tomada.Routing;

/// <summary>
/// Nodes that wait for their turn, each once, the one with the least key first. A heap with four
/// branches at each fork: it is flat, and one look reads all four (Johnson, "Priority queues with
/// update and finding minimum spanning trees", 1975).
/// </summary>
/// <param name="nodes">Nodes are numbered below this.</param>
internal sealed class NodeQueue(int nodes)
{
    private const int Branches = 4;

    private readonly (ulong Key, int Node)[] _heap = new (ulong, int)[nodes];
    private readonly int[] _placeOf = new int[nodes];
    private int _count;

    public bool IsEmpty => _count == 0;

    public void Clear() => _count = 0;

    /// <summary>Adds a node, or lowers the key of one that waits.</summary>
    /// <param name="node">The node.</param>
    /// <param name="key">Its key.</param>
    /// <param name="isWaiting">Whether it waits already, with a higher key.</param>
    public void Put(int node, ulong key, bool isWaiting)
    {
        (ulong Key, int Node)[] heap = _heap;
        int place = isWaiting ? _placeOf[node] : _count++;
        while (place > 0)
        {
            int above = (place - 1) / Branches;
            if (heap[above].Key <= key)
            {
                break;
            }

            heap[place] = heap[above];
            _placeOf[heap[place].Node] = place;
            place = above;
        }

        heap[place] = (key, node);
        _placeOf[node] = place;
    }

    /// <summary>Takes the node with the least key; among equals no order is promised.</summary>
    public bool TryTake(out int node)
    {
        if (_count == 0)
        {
            node = -1;
            return false;
        }

        (ulong Key, int Node)[] heap = _heap;
        node = heap[0].Node;
        int count = --_count;
        (ulong Key, int Node) last = heap[count];
        int place = 0;
        for (int first = 1; first < count; first = (place * Branches) + 1)
        {
            int least = first;
            int end = Math.Min(first + Branches, count);
            for (int below = first + 1; below < end; below++)
            {
                least = heap[below].Key < heap[least].Key ? below : least;
            }

            if (heap[least].Key >= last.Key)
            {
                break;
            }

            heap[place] = heap[least];
            _placeOf[heap[place].Node] = place;
            place = least;
        }

        heap[place] = last;
        _placeOf[last.Node] = place;
        return true;
    }
}
