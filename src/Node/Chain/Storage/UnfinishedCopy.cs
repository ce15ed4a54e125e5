using System.Buffers.Binary;
using Tomada.Node.Common;

namespace Tomada.Node.Storage;

/// <summary>
/// Detects a partly copied database by the page count in SQLite's header
/// (sqlite.org/fileformat.html). The file is left unchanged, because the original still exists.
/// </summary>
internal static class UnfinishedCopy
{
    private const int HeaderBytes = 100;
    private const int PageSizeAt = 16;
    private const int ChangesAt = 24;
    private const int PagesAt = 28;
    private const int ChangesOfPagesAt = 92;

    // 65,536 does not fit into its two bytes.
    private const int LargestPage = 1;

    /// <exception cref="DataDirectoryException">The file ends before its last page.</exception>
    public static void Refuse(string path)
    {
        // The missing pages may be in the write-ahead log, as after a crash.
        FileInfo file = new(path);
        if (!file.Exists || file.Length < HeaderBytes
            || new FileInfo(path + "-wal") is { Exists: true, Length: > 0 })
        {
            return;
        }

        Span<byte> header = stackalloc byte[HeaderBytes];
        using (FileStream opened = File.Open(
            path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite))
        {
            opened.ReadExactly(header);
        }

        int pageSize = BinaryPrimitives.ReadUInt16BigEndian(header[PageSizeAt..]);
        long whole = BinaryPrimitives.ReadUInt32BigEndian(header[PagesAt..])
            * (pageSize == LargestPage ? 65_536L : pageSize);
        if (header.StartsWith("SQLite format 3\0"u8)
            && header.Slice(ChangesAt, sizeof(int))
                .SequenceEqual(header.Slice(ChangesOfPagesAt, sizeof(int)))
            && file.Length < whole)
        {
            throw new DataDirectoryException(
                $"{path} has only {file.Length} of its {whole} bytes, probably because a copy was "
                + "interrupted. Nothing was changed. Copy the directory again from a stopped node. "
                + "If no complete copy exists, move node.db away and start the node. It then "
                + "fetches the chain from its peers and replaces its voting key, but you must "
                + "enroll every device again.");
        }
    }
}
