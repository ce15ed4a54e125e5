using System.Text;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Configuration;

/// <summary>The file that marks a follower's data directory. It holds the network ID.</summary>
public static class FollowerMark
{
    /// <summary>The file's name in the data directory.</summary>
    public const string FileName = "follower";

    /// <summary>Returns why a company cannot use a directory; null if it is no follower's.
    /// </summary>
    public static string? WhyNotForCompany(string directory) =>
        File.Exists(Path.Combine(directory, FileName))
            ? $"{directory} belongs to a follower, which has no company and does not vote. Start "
                + "it with 'tomada node --follow URL', or choose another directory with --data."
            : null;

    /// <summary>Returns the network that a directory follows; null if it has no mark.</summary>
    internal static Digest? Read(string directory)
    {
        string path = Path.Combine(directory, FileName);
        try
        {
            return File.Exists(path) ? Digest.Parse(File.ReadAllText(path).Trim()) : null;
        }
        catch (Exception unreadable) when (unreadable
            is FormatException or IOException or UnauthorizedAccessException)
        {
            throw new DataDirectoryException(
                $"{path} must hold the network ID: {unreadable.Message} Correct the file, or start "
                + "the follower with a new data directory.", unreadable);
        }
    }

    internal static void Write(string directory, Digest network) => AtomicFile.Replace(
        Path.Combine(directory, FileName), Encoding.ASCII.GetBytes($"{network}\n"));
}
