using System.Text.Json;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Backup;

/// <summary>Records the newest backup in the data directory, and reports when it is old.</summary>
/// <param name="dataDirectory">The node's directory.</param>
/// <param name="maxAge">The age at which a backup is old.</param>
/// <param name="wall">The wall clock.</param>
internal sealed class LastBackup(string dataDirectory, TimeSpan maxAge, TimeProvider wall)
{
    public const string FileName = "last-backup.json";

    private volatile HealthFinding[] _findings = [];
    private volatile Func<TimeSpan>? _age;

    /// <summary>Whether the last check found a backup of any age.</summary>
    public bool Exists => _age is not null;

    /// <summary>The age of the backup that the last check found; null if it found none.</summary>
    public TimeSpan? Age => _age?.Invoke();

    /// <summary>Reads when the directory got its identity key.</summary>
    public DateTimeOffset CreatedAt =>
        File.GetLastWriteTimeUtc(Path.Combine(dataDirectory, "keys", "identity.seed"));

    /// <summary>The result of the last check. Reading it never touches the disk.</summary>
    public IEnumerable<HealthFinding> Findings => _findings;

    /// <summary>The file holds no secret, and the node must read it even if root wrote it.
    /// </summary>
    public static void Save(string dataDirectory, BackupManifest manifest) => AtomicFile.Replace(
        Path.Combine(dataDirectory, FileName),
        BackupManifest.Codec.EncodeJson(manifest),
        isPrivate: false);

    public void Check()
    {
        DateTimeOffset? last = ReadTime();
        _age = last is { } made ? () => wall.GetUtcNow() - made : null;
        string problem = last is { } time
            ? $"The newest backup is from {Display.Time(time)}, more than "
                + $"{BackupAge.Write(maxAge)} ago."
            : "This data directory has never been backed up.";
        _findings = wall.GetUtcNow() - (last ?? CreatedAt) > maxAge
            ? [new(HealthCodes.BackupOld, "", $"{problem} Run 'tomada backup', and schedule it.")]
            : [];
    }

    private DateTimeOffset? ReadTime()
    {
        try
        {
            byte[] json = File.ReadAllBytes(Path.Combine(dataDirectory, FileName));
            return SavedJson.TryRead(json, BackupManifest.Codec, out BackupManifest? last, out _)
                ? last.CreatedAt.ToDateTimeOffset()
                : null;
        }
        catch (Exception failure) when (Files.IsFailure(failure) || failure is JsonException)
        {
            return null;
        }
    }
}
