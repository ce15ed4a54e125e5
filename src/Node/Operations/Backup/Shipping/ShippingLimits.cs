namespace Tomada.Node.Backup.Shipping;

/// <summary>Limits of shipping local events to a second location.</summary>
public static class ShippingLimits
{
    /// <summary>
    /// Changes that each database remembers for shipping. If more happen before they are shipped,
    /// the node ships a full copy instead.
    /// </summary>
    public const int ChangesMax = 100_000;

    /// <summary>Files in one generation. The node then starts the next one.</summary>
    public const int SegmentsMax = 1_000_000;

    /// <summary>
    /// Bytes of changes in one generation, or the size of its full copy if that is larger. The
    /// node then starts the next generation.
    /// </summary>
    public const long ChangeBytesMax = 256L << 20;

    /// <summary>A smaller file of changes counts as this size, because each slows a restore.
    /// </summary>
    public const int SegmentBytesMin = 16 << 10;

    /// <summary>Segments between two lists of the shipped files. A start reads the later ones.
    /// </summary>
    public const int UnlistedSegmentsMax = 1_000;

    /// <summary>Segments that the check of a generation reads between two shipments.</summary>
    public const int CheckedSegmentsMax = 100;

    /// <summary>
    /// Folders of charging stations that are checked for changes each second, also for a standby.
    /// With more folders, a change that the operating system does not report is found later.
    /// </summary>
    public const int FolderChecksMax = 5_000;

    /// <summary>Folders that a search checks, however soon it follows the last one.</summary>
    public const int FolderChecksMin = 256;

    /// <summary>
    /// Folders of charging stations in which one shipment also finds files that were edited in
    /// place. The next shipment continues with the next folders.
    /// </summary>
    public const int SweptFoldersMax = 16;

    /// <summary>Generations from earlier starts of the node that are kept. Older ones are deleted.
    /// </summary>
    public const int GenerationsMax = 8;

    /// <summary>Bytes of a sole member's newest blocks that a full copy includes.</summary>
    public const long BlockBytesMax = 256L << 20;

    /// <summary>The size of one shipped file or value. A larger one stops shipping.</summary>
    public const int ValueBytesMax = 64 << 20;

    /// <summary>Free bytes that shipping leaves on the data disk. With less, it pauses.</summary>
    public const long FreeBytesMin = 128L << 20;

    /// <summary>
    /// How long a database remembers which rows have changed. A standby that is away for more than
    /// half of this time can need a full copy.
    /// </summary>
    public static readonly TimeSpan ChangeAge = TimeSpan.FromHours(24);

    /// <summary>How long an erasure waits until its deletions are shipped. A target or standby
    /// that is further behind gets a full copy.</summary>
    public static readonly TimeSpan ErasedKeysKept = TimeSpan.FromSeconds(3);

    /// <summary>The pause between two shipments.</summary>
    public static readonly TimeSpan Period = TimeSpan.FromSeconds(1);

    /// <summary>The pause after a failed shipment.</summary>
    public static readonly TimeSpan RetryPeriod = TimeSpan.FromSeconds(5);

    /// <summary>The pause after a shipment that ran for long before it failed.</summary>
    public static readonly TimeSpan RetryPeriodMax = TimeSpan.FromMinutes(1);

    /// <summary>The lag at which the node reports shipping-behind.</summary>
    public static readonly TimeSpan LagMax = TimeSpan.FromSeconds(10);

    /// <summary>How long a stopping node waits for its last shipment.</summary>
    public static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(5);

    /// <summary>How often the node reads its generation. It replaces a damaged one.</summary>
    public static readonly TimeSpan CheckPeriod = TimeSpan.FromHours(24);

    /// <summary>
    /// The time from a driver's erasure to the next generation, which also covers later erasures.
    /// </summary>
    public static readonly TimeSpan ErasureDelay = TimeSpan.FromHours(26);

    /// <summary>
    /// How long the node writes to one generation, so that expired records also leave the files.
    /// </summary>
    public static readonly TimeSpan GenerationAgeMax = TimeSpan.FromDays(30);

    /// <summary>How long the node keeps a generation that it could not continue.</summary>
    public static readonly TimeSpan GenerationAge = TimeSpan.FromHours(24);

    /// <summary>Time in which each folder is checked, although the operating system reports its
    /// changes.</summary>
    public static TimeSpan WatchedCheckPeriod { get; } = TimeSpan.FromMinutes(1);
}
