using Tomada.Common;

namespace Tomada.Import;

/// <summary>Writes the results of an import.</summary>
public static class OutputFile
{
    /// <summary>Replaces a file atomically, and creates its directory if needed.</summary>
    /// <exception cref="UserException">The write failed.</exception>
    public static void Write(string path, ReadOnlySpan<byte> content)
    {
        byte[] bytes = content.ToArray();
        WriteLarge(path, 0, write => write(bytes));
    }

    /// <summary>The same for content that comes in pieces, and must not fill the disk.</summary>
    /// <exception cref="UserException">The write failed.</exception>
    public static void WriteLarge(
        string path, long freeBytesMin, Action<Action<ReadOnlySpan<byte>>> produce)
    {
        long synced = 0;
        try
        {
            Directory.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(path))!);
            AtomicFile.Replace(path, Fill, isPrivate: false, freeBytesMin);
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
        {
            throw new UserException(
                ExitCodes.Disk,
                $"cannot write {path}: {failed.Message} Check the permissions and the free space.");
        }

        void Fill(FileStream file) => produce(piece =>
        {
            file.Write(piece);
            if (file.Position - synced >= DiskSync.EveryBytes)
            {
                DiskSync.File(file);
                synced = file.Position;
            }
        });
    }
}
