using System.Security.Cryptography;
using System.Text;
using Tomada.Common;

namespace Tomada.Node.Backup;

/// <summary>
/// The random IDs of a data directory's backups. Without a change log, a <see cref="DataHistory"/>
/// counts a whole run as one change, so only these show that a disk was rolled back within a run.
/// </summary>
internal static class BackupMarks
{
    public const string FileName = "backup-marks";

    private const int Digits = 16;

    /// <summary>Returns the marks, the oldest first.</summary>
    public static string[] Read(string directory)
    {
        string path = Path.Combine(directory, FileName);
        return File.Exists(path) ? File.ReadAllLines(path) : [];
    }

    /// <summary>Stores a new mark, and returns it.</summary>
    public static string Add(string directory)
    {
        string mark = RandomNumberGenerator.GetHexString(Digits, lowercase: true);
        IEnumerable<string> kept = Read(directory).Append(mark).TakeLast(BackupLimits.MarksMax);
        AtomicFile.Replace(
            Path.Combine(directory, FileName), Encoding.ASCII.GetBytes(string.Join('\n', kept)));
        return mark;
    }
}
