using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.InteropServices;

namespace Tomada.Routing;

/// <summary>
/// Writes a road graph and its indexes as flat arrays, which a node uses where they lie. It also
/// reads the portable versions. docs/reference/import-files.md describes both.
/// </summary>
public static class RoadGraphFile
{
    /// <summary>The file's name in a data directory.</summary>
    public const string Name = "roads.graph";

    internal const string Damaged = "its checksum does not match, so it is truncated or damaged";

    private static ReadOnlySpan<byte> Header => "tmdroads\u0004\0\0\0\0\0\0\0"u8;

    /// <summary>Passes the file to <paramref name="write"/> in pieces.</summary>
    public static void Write(RoadGraph graph, Action<ReadOnlySpan<byte>> write)
    {
        write(Header);
        graph.Write(new ColumnWriter(write));
    }

    /// <summary>Returns the whole file of a small graph.</summary>
    public static ReadOnlyMemory<byte> Write(RoadGraph graph)
    {
        ArrayBufferWriter<byte> file = new();
        Write(graph, bytes => file.Write(bytes));
        return file.WrittenMemory;
    }

    /// <summary>Reads a small file into memory.</summary>
    public static bool TryRead(
        ReadOnlySpan<byte> file,
        [NotNullWhen(true)] out RoadGraph? graph,
        [NotNullWhen(false)] out string? why) =>
        TryRead(new CopiedBytes(file.ToArray()), out graph, out why);

    /// <summary>Checks a file. The graph keeps using its bytes, so they must not change.</summary>
    public static bool TryRead(
        IRoadBytes file,
        [NotNullWhen(true)] out RoadGraph? graph,
        [NotNullWhen(false)] out string? why)
    {
        if (!Start(Header.Length).SequenceEqual(Header))
        {
            return PortableGraphFile.TryRead(Start(int.MaxValue), out graph, out why);
        }

        try
        {
            ColumnReader reader = new(file, Header.Length);
            (graph, why) = (RoadGraph.Read(reader), null);
            ColumnReader.Require(reader.IsAtEnd);
            return true;
        }
        catch (FormatException damaged)
        {
            (graph, why) = (null, damaged.Message);
            return false;
        }

        ReadOnlySpan<byte> Start(int bytesMax) =>
            file.Slice<byte>(0, (int)Math.Min(bytesMax, file.Length)).Span;
    }

    private sealed class CopiedBytes(byte[] bytes) : IRoadBytes
    {
        public long Length => bytes.Length;

        public ReadOnlyMemory<T> Slice<T>(long offset, int count)
            where T : unmanaged =>
            MemoryMarshal.Cast<byte, T>(bytes.AsSpan((int)offset))[..count].ToArray();
    }
}
