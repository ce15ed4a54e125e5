using Tomada.Primitives.Encoding;

namespace Tomada.Node.Configuration;

/// <summary>The settings for backups.</summary>
/// <param name="MaxAge">The age of the newest backup at which the node reports backup-old, such as
/// 90m, 26h or 8d. Use "off" if another tool makes the backups. Default: 26h.</param>
public sealed record BackupConfig(TimeSpan? MaxAge = null)
{
    public static Codec<BackupConfig> Codec { get; } = RecordCodec<BackupConfig>.Part()
        .OptionalValue(1, "maxAge", x => x.MaxAge, BackupAge.Codec);
}
