using System.Collections.Concurrent;

namespace Tomada.Node.Storage.History;

/// <summary>
/// Which marks occur in the rows of <see cref="EntryMarks"/> that were read: a few dozen for a
/// thousand entries. Who looks for a rare kind passes the rows without it by, instead of reading
/// and checking two megabytes for a page.
/// </summary>
/// <param name="bytesMax">Of all rows; when full the memory starts again from empty.</param>
internal sealed class MarksOfRows(long bytesMax = HistoryLimits.MarksKeptBytesMax)
{
    /// <summary>What a row takes beside its marks.</summary>
    private const int RowBytes = 80;

    private readonly ConcurrentDictionary<long, ushort[]> _rows = [];
    private long _bytes;

    /// <summary>Each mark of a row once; null when the row is not known.</summary>
    public ushort[]? Of(long row) => _rows.GetValueOrDefault(row);

    /// <summary>Remembers a row whose every entry has its mark: it never changes.</summary>
    /// <returns>Each of its marks once.</returns>
    public ushort[] Add(long row, ReadOnlySpan<ushort> marks)
    {
        Span<ulong> seen = stackalloc ulong[(ushort.MaxValue + 1) / 64];
        List<ushort> distinct = [];
        foreach (ushort mark in marks)
        {
            if ((seen[mark / 64] & (1UL << mark)) == 0)
            {
                seen[mark / 64] |= 1UL << mark;
                distinct.Add(mark);
            }
        }

        int bytes = RowBytes + (distinct.Count * sizeof(ushort));
        if (Interlocked.Add(ref _bytes, bytes) > bytesMax)
        {
            _rows.Clear();
            Volatile.Write(ref _bytes, bytes);
        }

        return _rows[row] = [.. distinct];
    }
}
