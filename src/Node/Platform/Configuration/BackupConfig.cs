using Tomada.Primitives.Encoding;

namespace Tomada.Node.Configuration;

/// <summary>The settings for backups.</summary>
/// <param name="MaxAge">The age of the newest backup at which the node reports backup-old, such as
/// 90m, 26h or 8d. Use "off" if another tool makes the backups. Default: 26h.</param>
/// <param name="ShipTo">An existing directory on another disk or machine, to which the node ships
/// its local events every second. Default: none.</param>
/// <param name="PassphraseFile">A file with the passphrase that encrypts every backup. With it, the
/// node also writes daily backups to shipTo. A relative path starts in the data directory. Default:
/// none.</param>
public sealed record BackupConfig(
    TimeSpan? MaxAge = null, string? ShipTo = null, string? PassphraseFile = null)
{
    internal const int PathMax = 1000;

    public static Codec<BackupConfig> Codec { get; } = RecordCodec<BackupConfig>.Part()
        .OptionalValue(1, "maxAge", x => x.MaxAge, BackupAge.Codec)
        .Optional(2, "shipTo", x => x.ShipTo, Codecs.Text(1, PathMax))
        .Optional(3, "passphraseFile", x => x.PassphraseFile, Codecs.Text(1, PathMax));
}
