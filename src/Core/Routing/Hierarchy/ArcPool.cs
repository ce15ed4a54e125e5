using System.Numerics;

namespace Tomada.Routing;

/// <summary>
/// The changing arcs of each node while a hierarchy is built. They share a few large arrays,
/// because millions of small ones would double the memory and keep the garbage collector busy.
/// </summary>
internal sealed class ArcPool(int nodes)
{
    private const int RoomMin = 2;

    private readonly int _chunkArcs = Math.Clamp(nodes, 64, 1 << 20);
    private readonly Block[] _blocks = new Block[nodes];
    private readonly List<UpArc[]> _chunks = [[]];
    private readonly Stack<Block>[] _free =
        [.. Enumerable.Range(0, 32).Select(_ => new Stack<Block>())];

    private int _used;

    public Span<UpArc> this[int node]
    {
        get
        {
            ref Block block = ref _blocks[node];
            return _chunks[block.Chunk].AsSpan(block.Start, block.Count);
        }
    }

    /// <summary>Adds an arc at both its ends, in each direction in which it is the best.</summary>
    public void Connect(int from, UpArc arc)
    {
        Offer(from, arc);
        Offer(arc.To, new UpArc(from, arc.TimeMs, arc.Via, UpArc.Opposite(arc.Directions)));
    }

    /// <summary>Removes the arcs to another node from one node's list.</summary>
    public void Remove(int node, int other)
    {
        Span<UpArc> arcs = this[node];
        for (int i = arcs.Length - 1; i >= 0; i--)
        {
            if (arcs[i].To == other)
            {
                arcs[i] = arcs[--_blocks[node].Count];
            }
        }
    }

    public FlatLists<UpArc> Flatten()
    {
        int[] starts = new int[_blocks.Length + 1];
        UpArc[] all = new UpArc[_blocks.Sum(block => block.Count)];
        for (int node = 0; node < _blocks.Length; node++)
        {
            this[node].CopyTo(all.AsSpan(starts[node]));
            starts[node + 1] = starts[node] + _blocks[node].Count;
        }

        return new(starts, all);
    }

    private void Offer(int node, UpArc arc)
    {
        Span<UpArc> arcs = this[node];
        int directions = arc.Directions;
        for (int i = arcs.Length - 1; i >= 0; i--)
        {
            UpArc known = arcs[i];
            if (known.To != arc.To)
            {
                continue;
            }

            if (known.TimeMs == arc.TimeMs && known.Via == arc.Via)
            {
                // Both directions of one road become one arc.
                directions |= known.Directions;
                arcs[i] = arcs[--_blocks[node].Count];
            }
            else if (known.TimeMs <= arc.TimeMs)
            {
                directions &= ~known.Directions;
            }
            else
            {
                known = known with { Bits = known.Bits & ~arc.Directions };
                arcs[i] = known.Directions != 0 ? known : arcs[--_blocks[node].Count];
            }
        }

        if (directions != 0)
        {
            Append(node, new UpArc(arc.To, arc.TimeMs, arc.Via, directions));
        }
    }

    private void Append(int node, UpArc arc)
    {
        ref Block block = ref _blocks[node];
        if (block.Count == block.Room)
        {
            Block larger = Allocate(Math.Max(RoomMin, 2 * block.Room));
            this[node].CopyTo(_chunks[larger.Chunk].AsSpan(larger.Start));
            if (block.Room > 0)
            {
                _free[BitOperations.Log2((uint)block.Room)].Push(block);
            }

            block = larger with { Count = block.Count };
        }

        _chunks[block.Chunk][block.Start + block.Count++] = arc;
    }

    private Block Allocate(int room)
    {
        if (_free[BitOperations.Log2((uint)room)].TryPop(out Block freed))
        {
            return freed;
        }

        if (_used + room > _chunks[^1].Length)
        {
            _chunks.Add(new UpArc[Math.Max(room, _chunkArcs)]);
            _used = 0;
        }

        _used += room;
        return new Block(_chunks.Count - 1, _used - room, 0, room);
    }

    private record struct Block(int Chunk, int Start, int Count, int Room);
}
