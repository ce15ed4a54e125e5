namespace Tomada.Node.Standby;

/// <summary>Limits of a standby and of handovers.</summary>
public static class StandbyLimits
{
    /// <summary>Open connections to standby.listen. Further ones are closed.</summary>
    public const int ConnectionsMax = 64;

    /// <summary>Blocks that a standby may lack when a planned handover starts.</summary>
    public const int BlocksBehindMax = 200;

    /// <summary>
    /// The list of files that a standby sends after a restart. With a larger one, it receives all
    /// files again.
    /// </summary>
    public const int FileListBytesMax = 32 << 20;

    /// <summary>The pause between two requests of a standby for local events.</summary>
    public static readonly TimeSpan Period = TimeSpan.FromMilliseconds(250);

    /// <summary>How often the active node checks the other machine.</summary>
    public static readonly TimeSpan WatchPeriod = TimeSpan.FromSeconds(1);

    /// <summary>How often a standby checks its databases. It copies a damaged one again.</summary>
    public static readonly TimeSpan CheckPeriod = TimeSpan.FromDays(1);

    /// <summary>The time from a standby's start to the first of those checks.</summary>
    public static readonly TimeSpan FirstCheckDelay = TimeSpan.FromMinutes(10);

    /// <summary>How long the other machine may be silent before a request to it fails.</summary>
    public static readonly TimeSpan SilenceMax = TimeSpan.FromSeconds(5);

    /// <summary>
    /// How long a command waits for its own node. On a busy machine, its start alone takes seconds.
    /// </summary>
    public static readonly TimeSpan CommandWaitMax = TimeSpan.FromSeconds(30);

    /// <summary>How long one transfer of local events may take, including a full copy.</summary>
    public static readonly TimeSpan TransferMax = TimeSpan.FromMinutes(10);

    /// <summary>How long a standby may be unready before standby-not-ready is reported.</summary>
    public static readonly TimeSpan LagMax = TimeSpan.FromSeconds(10);

    /// <summary>
    /// The longest time between a standby's last copy and its first failed request. After a longer
    /// gap, a forced takeover suspends all credentials.
    /// </summary>
    public static readonly TimeSpan CopyGapMax = TimeSpan.FromSeconds(12);

    /// <summary>
    /// How long after its last copy a standby can take over by force without suspending all
    /// credentials. A silent node may have kept running behind a broken link.
    /// </summary>
    public static readonly TimeSpan DataAgeMax = TimeSpan.FromMinutes(15);

    /// <summary>How long tomada promote waits for a standby that is still catching up.</summary>
    public static readonly TimeSpan ReadyWaitMax = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How long the active node works on accepted requests before it hands over. Its successor
    /// continues the transactions that are still pending.
    /// </summary>
    public static readonly TimeSpan DrainMax = TimeSpan.FromSeconds(1);
}
