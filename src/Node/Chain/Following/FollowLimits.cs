namespace Tomada.Node.Following;

/// <summary>Limits of a follower, and of the routes that serve it.</summary>
public static class FollowLimits
{
    /// <summary>Sources of one follower. The command rejects more.</summary>
    public const int SourcesMax = 16;

    /// <summary>Size of a source's response. A larger one counts as a failure.</summary>
    public const int ResponseBytesMax = 8 * 1024 * 1024;

    /// <summary>How long a source holds a request while it has no new block.</summary>
    public static readonly TimeSpan PollWait = TimeSpan.FromSeconds(1);

    /// <summary>
    /// The least time between two requests for blocks. Blocks that are decided in between share
    /// one response and one disk write.
    /// </summary>
    public static readonly TimeSpan PollPeriod = TimeSpan.FromMilliseconds(50);

    /// <summary>How long a source may send nothing before the follower leaves it.</summary>
    public static readonly TimeSpan SilenceMax = TimeSpan.FromSeconds(4);

    /// <summary>How long one response may take in all before the follower leaves the source.
    /// </summary>
    public static readonly TimeSpan TransferMax = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How often a follower asks its other sources for their height. It switches to one whose
    /// certified blocks the current source has not delivered by the next check.
    /// </summary>
    public static readonly TimeSpan ComparePeriod = TimeSpan.FromSeconds(2);

    /// <summary>The pause after a source's first failure. It doubles with each further one.
    /// </summary>
    public static readonly TimeSpan RetryMin = TimeSpan.FromMilliseconds(100);

    /// <summary>The longest pause before a failed source is tried again.</summary>
    public static readonly TimeSpan RetryMax = TimeSpan.FromSeconds(3);

    /// <summary>How long a source that sent invalid data is not compared with the current one.
    /// </summary>
    public static readonly TimeSpan DistrustFor = TimeSpan.FromMinutes(1);

    /// <summary>The lag above which a follower's <c>/readyz</c> returns 503.</summary>
    public static readonly TimeSpan ReadyLagMax = TimeSpan.FromSeconds(10);

    /// <summary>How often a follower logs its progress while it catches up.</summary>
    public static readonly TimeSpan ProgressPeriod = TimeSpan.FromSeconds(5);

    /// <summary>How often a follower fetches new availability forecasts.</summary>
    public static readonly TimeSpan ForecastPeriod = TimeSpan.FromSeconds(1);

    /// <summary>Forecast messages in one response. The follower asks again for the rest.</summary>
    public const int ForecastsPerResponseMax = 64;

    /// <summary>Responses with blocks that a source prepares or sends at once. Further ones get
    /// 503. Forecasts have the same limit.</summary>
    public const int ResponsesMax = 128;

    /// <summary>The share of those responses for one client address.</summary>
    public const int ResponsesPerAddressMax = 32;

    /// <summary>Responses of snapshot downloads that a source prepares or sends at once. Further
    /// ones get 503.</summary>
    public const int SnapshotResponsesMax = 16;

    /// <summary>The share of those responses for one client address.</summary>
    public const int SnapshotResponsesPerAddressMax = 4;
}
