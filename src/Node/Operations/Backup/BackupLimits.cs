using Tomada.Common;

namespace Tomada.Node.Backup;

/// <summary>Limits of <c>tomada backup</c> and <c>tomada restore</c>.</summary>
public static class BackupLimits
{
    /// <summary>The most backups that --keep retains. A larger number is rejected.</summary>
    public const int KeepMax = 1_000;

    /// <summary>
    /// Starts of the node that the history of its local data remembers. A standby or backup from
    /// before them counts as having changes that the node lacks.
    /// </summary>
    public const int BranchesMax = 128;

    /// <summary>
    /// Backups that a data directory remembers as its own. It never replaces an earlier one.
    /// </summary>
    public const int MarksMax = 10_000;

    /// <summary>
    /// Free space that a backup leaves on each disk that it writes to. The backup fails rather than
    /// fill a disk that the node may need.
    /// </summary>
    public const long FreeBytesMin = 64L * 1_024 * 1_024;

    /// <summary>
    /// The size of a file in the data directory that Tomada did not write. A backup skips a larger
    /// one with a warning.
    /// </summary>
    public const long OtherFileBytesMax = 16L * 1_024 * 1_024;

    /// <summary>
    /// The size of <c>roads.graph</c>. A backup skips a larger one with a warning, because it can
    /// be imported again.
    /// </summary>
    public const long RoadsBytesMax = 512L * 1_024 * 1_024;

    /// <summary>The depth of folders in the data directory. Deeper ones are skipped with a
    /// warning.</summary>
    public const int FolderDepthMax = 12;

    /// <summary>
    /// Attempts to open all databases between two of the node's writes. After that, the backup
    /// fails.
    /// </summary>
    public const int SnapshotAttemptsMax = 10_000;

    /// <summary>Attempts to copy a folder while none of its files changes. The last copy is kept.
    /// </summary>
    public const int FolderAttemptsMax = 20;

    /// <summary>
    /// Bytes that a backup writes between two syncs, so that the node's own syncs never wait long.
    /// </summary>
    public const int SyncBytes = 8 * 1_024 * 1_024;

    /// <summary>
    /// The largest <c>node.db</c> that a backup always copies whole. Of a larger one, it leaves out
    /// the old blocks if another member keeps them.
    /// </summary>
    public const long WholeChainBytesMax = 1L << 30;

    /// <summary>
    /// How long a backup relies on a member that keeps all blocks but is no longer connected.
    /// </summary>
    public static readonly TimeSpan OtherCopyAgeMax = TimeSpan.FromHours(24);

    /// <summary>The size of a passphrase file. A larger one is rejected.</summary>
    public const int PassphraseBytesMax = 4_096;

    /// <summary>The size of a backup's manifest. A larger one is rejected.</summary>
    public const int ManifestBytesMax = 4_096;

    /// <summary>The scrypt work factor of a new backup, as a power of two. It needs 256 MiB of
    /// memory.</summary>
    public const int WorkFactor = 18;

    /// <summary>The highest scrypt work factor that is read. It needs 1 GiB of memory.</summary>
    public const int WorkFactorMax = 20;

    /// <summary>How many of its own backups a node keeps.</summary>
    public const int DailyKeep = 7;

    /// <summary>The longest time between two of a node's own backups.</summary>
    public static readonly TimeSpan DailyPeriod = TimeSpan.FromHours(24);

    /// <summary>The pauses after one of those backups has failed.</summary>
    public static readonly Backoff Retry = new(TimeSpan.FromSeconds(10), TimeSpan.FromHours(1));

    /// <summary>The default of <c>backup.maxAge</c>: one day, and two hours for delays.</summary>
    public static readonly TimeSpan UsualMaxAge = TimeSpan.FromHours(26);

    /// <summary>How often the node reads the time of the newest backup.</summary>
    public static readonly TimeSpan AgeCheckPeriod = TimeSpan.FromSeconds(2);
}
