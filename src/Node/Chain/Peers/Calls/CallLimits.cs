namespace Tomada.Node.Peers.Calls;

/// <summary>Limits of the calls between members, such as card lists and authorizations.</summary>
public static class CallLimits
{
    /// <summary>Maximum size of a request or a reply. A larger one fails the call.</summary>
    public const int CallBytesMax = 1024 * 1024;

    /// <summary>
    /// Maximum size of a request or reply that is sent ahead of larger ones, so that an
    /// authorization does not wait for a card list.
    /// </summary>
    public const int UrgentBytesMax = 8 * 1024;

    /// <summary>
    /// Requests and replies queued for one peer, counted separately for small and large ones. A
    /// further call fails at once.
    /// </summary>
    public const int QueuedMax = 4_096;

    /// <summary>
    /// Total size of the requests and replies queued for one peer, counted separately for small and
    /// large ones. A further call fails at once.
    /// </summary>
    public const int QueuedBytesMax = 8 * CallBytesMax;

    /// <summary>Calls to one peer that wait for a reply. A further call fails at once.</summary>
    public const int AwaitedMax = 8_192;

    /// <summary>
    /// Calls of one kind per second from one peer, as average and as burst. Further ones fail.
    /// </summary>
    public const int CallsPerSecondMax = 2_000;

    /// <summary>
    /// Calls of one kind from one peer that are handled at the same time. Further ones fail.
    /// </summary>
    public const int RunningMax = 1_024;

    /// <summary>
    /// Total size of the calls of one kind from one peer that are handled at the same time. Further
    /// ones fail.
    /// </summary>
    public const int RunningBytesMax = 4 * CallBytesMax;

    /// <summary>Time after which the handler of a call is canceled.</summary>
    public static readonly TimeSpan HandlerTimeout = TimeSpan.FromSeconds(60);

    /// <summary>Failed calls that are logged per minute. Further ones are not logged.</summary>
    public const int FailureLogsMax = 10;
}
