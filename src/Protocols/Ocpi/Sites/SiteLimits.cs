namespace Tomada.Node.Ocpi.Sites;

/// <summary>Limits for the locations, tariffs and statuses of your own CPO backend.</summary>
public static class SiteLimits
{
    /// <summary>EVSEs of one location. A location with more gets status 2001.</summary>
    public const int EvsesPerLocationMax = 1_000;

    /// <summary>The JSON of one location or tariff. A larger one gets status 2001.</summary>
    public const int ObjectBytesMax = 1024 * 1024;

    /// <summary>
    /// Locations, tariffs and EVSEs of all backends together, including removed ones. A further
    /// one gets status 2001.
    /// </summary>
    public const int ObjectsMax = 400_000;

    /// <summary>Tariffs that one connector names. More get status 2001.</summary>
    public const int TariffsPerConnectorMax = 64;

    /// <summary>Capabilities of one EVSE. More get status 2001.</summary>
    public const int CapabilitiesMax = 64;

    /// <summary>Pulled objects that are stored together. Pushes are stored in between.</summary>
    public const int StoredTogetherMax = 50;

    /// <summary>
    /// Unknown locations that the node requests at once after a PATCH. The next pull gets the rest.
    /// </summary>
    public const int FetchesMax = 8;

    /// <summary>
    /// Transactions that wait for a block, so that the company's other transactions still fit.
    /// </summary>
    public const int InFlightMax = 400;

    /// <summary>Complete pulls that must lack an EVSE or tariff before it is withdrawn.</summary>
    public const int MissedPullsMax = 2;

    /// <summary>The share of vanished EVSEs above which staff must confirm, in percent.</summary>
    public const int VanishedPercentMax = 10;

    /// <summary>How long an offer is valid, in ledger time. It is renewed halfway.</summary>
    public static readonly TimeSpan OfferLife = TimeSpan.FromDays(28);

    /// <summary>How often each location is compared with the ledger without a change.</summary>
    public static readonly TimeSpan CompareEvery = TimeSpan.FromHours(1);

    /// <summary>How often the node checks for faults and tariffs that have become due.</summary>
    public static readonly TimeSpan Tick = TimeSpan.FromSeconds(1);

    /// <summary>
    /// A <c>last_updated</c> further in the future than this does not block later updates.
    /// </summary>
    public static readonly TimeSpan ClockSkewMax = TimeSpan.FromMinutes(1);
}
