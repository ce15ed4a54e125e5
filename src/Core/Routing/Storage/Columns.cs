using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Tomada.Routing;

/// <summary>The bytes of a graph file, which can be larger than one array.</summary>
public interface IRoadBytes
{
    long Length { get; }

    /// <summary>Returns the items at a byte offset. The caller has checked the range.</summary>
    ReadOnlyMemory<T> Slice<T>(long offset, int count)
        where T : unmanaged;
}

/// <summary>Precedes each array of a graph file. Items must have no padding.</summary>
internal readonly record struct ColumnHeader(int Count, uint Checksum)
{
    public const int Alignment = 8;

    /// <summary>Items that are read as bytes at once. A span holds less than 2 GiB.</summary>
    public const int ChunkItems = 1 << 16;

    public static int PaddingAfter(long bytes) => (int)(-bytes & (Alignment - 1));

    /// <summary>Uses CRC-32C, which checks a country's file in about a second.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static ColumnHeader Of<T>(ReadOnlySpan<T> items)
        where T : unmanaged
    {
        uint checksum = BitOperations.Crc32C(uint.MaxValue, (uint)items.Length);
        for (int first = 0; first < items.Length; first += ChunkItems)
        {
            ReadOnlySpan<byte> bytes = Chunk(items, first);
            foreach (ulong word in MemoryMarshal.Cast<byte, ulong>(bytes))
            {
                checksum = BitOperations.Crc32C(checksum, word);
            }

            foreach (byte rest in bytes[^(bytes.Length % sizeof(ulong))..])
            {
                checksum = BitOperations.Crc32C(checksum, rest);
            }
        }

        return new ColumnHeader(items.Length, checksum);
    }

    public static ReadOnlySpan<byte> Chunk<T>(ReadOnlySpan<T> items, int first)
        where T : unmanaged =>
        MemoryMarshal.AsBytes(items.Slice(first, Math.Min(ChunkItems, items.Length - first)));
}

/// <summary>Writes arrays as they are laid out in memory.</summary>
internal sealed class ColumnWriter(Action<ReadOnlySpan<byte>> write)
{
    public void Write<T>(ReadOnlySpan<T> items)
        where T : unmanaged
    {
        write(ColumnHeader.Chunk([ColumnHeader.Of(items)], 0));
        for (int first = 0; first < items.Length; first += ColumnHeader.ChunkItems)
        {
            write(ColumnHeader.Chunk(items, first));
        }

        write(new byte[ColumnHeader.PaddingAfter((long)items.Length * Unsafe.SizeOf<T>())]);
    }
}

/// <summary>Checks and returns the arrays of a file, in the order of writing.</summary>
internal sealed class ColumnReader(IRoadBytes file, long offset)
{
    public bool IsAtEnd => offset == file.Length;

    /// <exception cref="FormatException">The condition is false.</exception>
    public static void Require(bool isSound)
    {
        if (!isSound)
        {
            throw new FormatException(RoadGraphFile.Damaged);
        }
    }

    /// <exception cref="FormatException">The file is truncated or damaged.</exception>
    public ReadOnlyMemory<T> Read<T>()
        where T : unmanaged
    {
        ColumnHeader header = Take<ColumnHeader>(1).Span[0];
        ReadOnlyMemory<T> items = Take<T>(header.Count);
        Require(ColumnHeader.Of(items.Span) == header);
        Require(!Take<byte>(ColumnHeader.PaddingAfter(offset)).Span.ContainsAnyExcept((byte)0));
        return items;
    }

    private ReadOnlyMemory<T> Take<T>(int count)
        where T : unmanaged
    {
        long start = offset;
        offset += (long)count * Unsafe.SizeOf<T>();
        Require(count >= 0 && offset <= file.Length);
        return file.Slice<T>(start, count);
    }
}
