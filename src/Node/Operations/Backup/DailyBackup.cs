using System.Text;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Backup.Shipping;
using Tomada.Primitives;

namespace Tomada.Node.Backup;

/// <summary>Keeps a backup beside the shipped events, onto which they can be replayed.</summary>
/// <param name="dataDirectory">The node's directory.</param>
/// <param name="target">The directory of the events.</param>
/// <param name="passphraseFile">Holds the passphrase.</param>
/// <param name="wall">The wall clock.</param>
internal sealed class DailyBackup(
    string dataDirectory, string target, string passphraseFile, TimeProvider wall)
{
    /// <summary>Identifies the newest backup's keys and members, and has its time. No backup
    /// contains it, so a restored node backs up at once.</summary>
    public const string FileName = "daily-backup";

    internal int WorkFactor { get; init; } = BackupLimits.WorkFactor;

    /// <summary>Backs up after a day, or after a change of the keys or members.</summary>
    /// <returns>The warnings.</returns>
    public List<string> RunIfDue(
        Digest network, IEnumerable<MemberRecord> members, CompanyId self, CancellationToken stop)
    {
        byte[] passphrase = File.ReadAllBytes(passphraseFile).AsSpan().TrimEnd("\r\n"u8).ToArray();
        if (passphrase.Length is 0 or > BackupLimits.PassphraseBytesMax)
        {
            throw UserException.Configuration(
                $"{passphraseFile} must hold a passphrase of 1 to "
                + $"{BackupLimits.PassphraseBytesMax} bytes.");
        }

        // A company that is created again has another network, and so another file.
        string path = Path.Combine(target, $"{self}-{network.ToShortString()}.backup");
        string peers = string.Join(
            ' ', members.Select(each => each.Company == self ? $"{each}" : $"{each.Company}"));
        byte[] eventKey = EventKey.ReadSecrets(dataDirectory)[0];
        string contents =
            $"{Digest.Of([.. Encoding.UTF8.GetBytes(path + peers), .. eventKey, .. passphrase])}";
        FileInfo record = new(Path.Combine(dataDirectory, FileName));
        DateTime now = wall.GetUtcNow().UtcDateTime;
        bool isRecent =
            record.Exists && (now - record.LastWriteTimeUtc).Duration() < BackupLimits.DailyPeriod;
        if (isRecent && File.ReadAllText(record.FullName) == contents && File.Exists(path))
        {
            return [];
        }

        BackupMaker maker =
            new(dataDirectory, (_, _, _) => stop.ThrowIfCancellationRequested(), wall)
            {
                Keep = BackupLimits.DailyKeep,
                WorkFactor = WorkFactor,
            };
        maker.Run(path, passphrase);
        AtomicFile.Write(record.FullName, Encoding.ASCII.GetBytes(contents));
        File.SetLastWriteTimeUtc(record.FullName, now);
        return maker.Warnings;
    }
}
