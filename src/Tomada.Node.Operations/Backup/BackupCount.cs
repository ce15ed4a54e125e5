using System.Globalization;
using System.Text;
using Tomada.Common;

namespace Tomada.Node.Backup;

/// <summary>
/// The number of backups in the current branch of a <see cref="DataHistory"/>. Without a change
/// log, each backup counts as a change. A disk that is rolled back to before a backup then no
/// longer contains it. The number has its own file, because a backup never writes to node.db.
/// </summary>
internal static class BackupCount
{
    public const string FileName = "backup-count";

    /// <summary>An unreadable file counts as none, so those backups look newer and are kept.
    /// </summary>
    public static long Read(string directory, string branch)
    {
        string path = Path.Combine(directory, FileName);
        try
        {
            return File.Exists(path)
                && File.ReadAllText(path).Split(' ') is [var counted, var number]
                && counted == branch
                && long.TryParse(number, NumberStyles.None, null, out long count)
                    ? count
                    : 0;
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            return 0;
        }
    }

    /// <summary>Counts one more backup.</summary>
    public static void Raise(string directory, string branch) => AtomicFile.Replace(
        Path.Combine(directory, FileName),
        Encoding.ASCII.GetBytes(
            FormattableString.Invariant($"{branch} {Read(directory, branch) + 1}")));
}
