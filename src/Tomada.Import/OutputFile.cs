using Tomada.Common;

namespace Tomada.Import;

/// <summary>Writes the results of an import.</summary>
public static class OutputFile
{
    /// <summary>Replaces a file atomically, and creates its directory if needed.</summary>
    /// <exception cref="UserException">The write failed.</exception>
    public static void Write(string path, ReadOnlySpan<byte> content)
    {
        try
        {
            Directory.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(path))!);
            AtomicFile.Replace(path, content, isPrivate: false);
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
        {
            throw new UserException(
                ExitCodes.Disk,
                $"cannot write {path}: {failed.Message} Check the permissions and the free space.");
        }
    }
}
