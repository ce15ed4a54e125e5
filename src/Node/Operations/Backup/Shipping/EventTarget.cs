using System.Globalization;
using System.Security.Cryptography;

namespace Tomada.Node.Backup.Shipping;

/// <summary>
/// The directory that receives shipped events. Each generation is a folder with numbered segments
/// and a head, which names the newest segment. A <see cref="GenerationWriter"/> writes them.
/// </summary>
internal sealed class EventTarget(string directory, EventKey key)
{
    public const string HeadName = "head";
    public const string SupersededName = "superseded";

    private const string Prefix = "events-";

    /// <summary>The folders of this node's generations. Other nodes may share the directory.
    /// </summary>
    public string[] Generations => Directory.GetDirectories(directory, $"{Prefix}{key.Id}-*");

    /// <summary>Whether the directory has the generations of any node.</summary>
    public bool HasAny => Directory.EnumerateDirectories(directory, Prefix + "*").Any();

    public static bool IsGeneration(string folder) =>
        Path.GetFileName(folder).StartsWith(Prefix, StringComparison.Ordinal)
        && File.Exists(Path.Combine(folder, SegmentName(0)));

    public static string SegmentName(long number) =>
        number.ToString("D8", CultureInfo.InvariantCulture) + ".events";

    /// <summary>Checks that the directory exists. It is never created, because a missing one
    /// usually means that its disk is not mounted.</summary>
    public void Require()
    {
        if (!Directory.Exists(directory))
        {
            throw new IOException("The directory does not exist. Mount or create it.");
        }
    }

    public string NewName(DateTimeOffset now) => string.Create(
        CultureInfo.InvariantCulture,
        $"{Prefix}{key.Id}-{now.UtcDateTime:yyyyMMdd'T'HHmmss'Z'}-"
        + $"{RandomNumberGenerator.GetHexString(6, lowercase: true)}");

    /// <summary>
    /// Deletes old generations, but never one that may have changes that the current one lacks.
    /// One from an earlier start stays for a while, because its files can be newer.
    /// </summary>
    /// <param name="current">The generation that is being written.</param>
    /// <param name="history">The history that it has reached.</param>
    /// <param name="replaced">Earlier generations of this process.</param>
    /// <param name="now">The wall time.</param>
    /// <returns>The folders that stay because of such changes.</returns>
    public List<string> DeleteOld(
        string current, DataHistory history, IReadOnlySet<string> replaced, DateTimeOffset now)
    {
        List<string> diverged = [];
        IEnumerable<(string Folder, DateTime WrittenAt)> others = Generations
            .Where(each => Path.GetFileName(each) != current)
            .Select(each => (each, Supersede(each, now)));
        int kept = 0;
        foreach ((string folder, DateTime at) in others.OrderByDescending(each => each.WrittenAt))
        {
            if (IsGeneration(folder) && !ShippedGeneration.Inspect(folder, key).IsPartOf(history))
            {
                diverged.Add(folder);
            }
            else if (replaced.Contains(Path.GetFileName(folder))
                || now.UtcDateTime - at > ShippingLimits.GenerationAge
                || (IsGeneration(folder) && ++kept > ShippingLimits.GenerationsMax))
            {
                Directory.Delete(folder, recursive: true);
            }
        }

        return diverged;
    }

    /// <summary>Returns when a generation was last written. The first call counts as a write, so
    /// that the time of an outage does not count toward its age.</summary>
    private static DateTime Supersede(string folder, DateTimeOffset now)
    {
        string mark = Path.Combine(folder, SupersededName);
        if (File.Exists(mark))
        {
            return Directory.GetLastWriteTimeUtc(folder);
        }

        File.WriteAllBytes(mark, []);
        return now.UtcDateTime;
    }
}
