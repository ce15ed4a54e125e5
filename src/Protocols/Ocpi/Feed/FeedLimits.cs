namespace Tomada.Node.Ocpi.Feed;

/// <summary>Limits of the locations and tariffs that the node sends to eMSP backends.</summary>
public static class FeedLimits
{
    /// <summary>
    /// Maximum size of a location's details, which are its OCPI fields that the ledger lacks. Above
    /// it, images and directions are dropped first, and then the details of the last EVSEs.
    /// </summary>
    public const int DetailBytesMax = 64 * 1024;

    /// <summary>
    /// Total size of the details that are stored for one other member. Its further locations are
    /// sent with default values.
    /// </summary>
    public const long MemberDetailBytesMax = 256L * 1024 * 1024;

    /// <summary>Items in one list of a location's details. Further ones are dropped.</summary>
    public const int DetailItemsMax = 200;

    /// <summary>Locations whose details one call between members returns.</summary>
    public const int DetailsPerCallMax = 200;

    /// <summary>Changes of statuses, and of details, that one call between members returns.
    /// </summary>
    public const int ChangesPerCallMax = 4_000;

    /// <summary>
    /// Calls for changes and details per second from one member. Further ones fail. The node
    /// itself calls a member at most half as often.
    /// </summary>
    public const int CallsPerSecondMax = 100;

    /// <summary>Locations, statuses or tariffs that are updated in one database write.</summary>
    public const int RowsPerWriteMax = 200;

    /// <summary>
    /// Changed statuses of one location that are sent as one PATCH each. With more, the whole
    /// location is sent with PUT.
    /// </summary>
    public const int PatchesMax = 4;

    /// <summary>Objects in one page of the public feed.</summary>
    public const int PublicPageSizeMax = 100;

    /// <summary>Size at which a page of locations ends early. Its link leads to the rest.</summary>
    public const int PageBytesMax = 8 * 1024 * 1024;

    /// <summary>How often a CPO's node checks its EVSEs while another node waits for changes.
    /// </summary>
    public static TimeSpan CheckInterval { get; } = TimeSpan.FromMilliseconds(250);

    /// <summary>
    /// How often it also checks for changes that come with time alone: a reservation's lead time,
    /// or the end of an offer.
    /// </summary>
    public static TimeSpan FullCheckInterval { get; } = TimeSpan.FromSeconds(2);

    /// <summary>How long a CPO's node waits for a change before it replies without one.</summary>
    public static TimeSpan WaitMax { get; } = TimeSpan.FromSeconds(10);

    /// <summary>Timeout for a call that fetches changes or details from a member.</summary>
    public static TimeSpan CallTimeout { get; } = TimeSpan.FromSeconds(20);

    /// <summary>Time before a member is called again after a failed call.</summary>
    public static TimeSpan RetryInterval { get; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// How long the feed waits for the members' statuses and details when it starts. A backend's
    /// request for a list waits twice as long for the feed.
    /// </summary>
    public static TimeSpan StartWaitMax { get; } = TimeSpan.FromSeconds(5);

    /// <summary>Time without a reply from a member after which its EVSEs are UNKNOWN.</summary>
    public static TimeSpan StatusValidity { get; } = TimeSpan.FromSeconds(90);

    /// <summary>How often EVSEs are deleted that have been REMOVED for long enough.</summary>
    public static TimeSpan PurgeInterval { get; } = TimeSpan.FromHours(1);

    /// <summary>How long a withdrawn EVSE stays in its location with the status REMOVED.</summary>
    public static TimeSpan RemovedRetention { get; } = TimeSpan.FromDays(90);
}
