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
    public const int SegmentsMax = 20_000;

    /// <summary>
    /// Bytes of changes in one generation, or the size of its full copy if that is larger. The
    /// node then starts the next generation.
    /// </summary>
    public const long ChangeBytesMax = 256L << 20;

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

    /// <summary>
    /// How long the node writes to one generation, and how long it keeps one from an earlier
    /// start. Erased data leaves the shipped files within twice this time.
    /// </summary>
    public static readonly TimeSpan GenerationAge = TimeSpan.FromHours(24);
}
