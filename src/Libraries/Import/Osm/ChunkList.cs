namespace Tomada.Import.Osm;

/// <summary>
/// A list that grows in chunks. A <see cref="List{T}"/> takes three times its size while it grows.
/// </summary>
internal sealed class ChunkList<T>
    where T : unmanaged
{
    private const int Shift = 18;
    private const int ChunkItems = 1 << Shift;

    // Only the first chunk doubles, so that a small map stays small.
    private T[][] _chunks = [new T[16]];

    public int Count { get; private set; }

    public ref T this[int index] => ref _chunks[index >> Shift][index & (ChunkItems - 1)];

    public void Add(in T item)
    {
        if (Count >> Shift == _chunks.Length)
        {
            _chunks = [.. _chunks, new T[ChunkItems]];
        }
        else if (Count == _chunks[0].Length)
        {
            Array.Resize(ref _chunks[0], 2 * Count);
        }

        this[Count++] = item;
    }

    /// <summary>Returns the items, and leaves the list empty.</summary>
    public T[] MoveToArray()
    {
        T[] all = new T[Count];
        for (int first = 0; first < Count; first += ChunkItems)
        {
            Array.Copy(_chunks[first >> Shift], 0, all, first, Math.Min(ChunkItems, Count - first));
        }

        (_chunks, Count) = ([new T[16]], 0);
        return all;
    }
}
