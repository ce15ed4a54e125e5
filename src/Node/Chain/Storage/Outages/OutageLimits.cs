namespace Tomada.Node.Storage.Outages;

/// <summary>Limits of the outage log, from which uptime is computed.</summary>
public static class OutageLimits
{
    /// <summary>
    /// Interval between two checks of all EVSEs. A shorter outage may not be recorded.
    /// </summary>
    public static readonly TimeSpan CheckPeriod = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Time after the node's start before its first check, so that stations and peers can connect.
    /// </summary>
    public static readonly TimeSpan StartGrace = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Outages of one EVSE in the log, which covers a year. Beyond it, the two closest ones are
    /// joined into one of their total length.
    /// </summary>
    public const int OutagesPerEvseMax = 200;

    /// <summary>How long computed uptime is cached while no outage starts or ends.</summary>
    public static readonly TimeSpan UptimeCachedFor = TimeSpan.FromMinutes(1);

    /// <summary>
    /// Offers and outages up to which uptime is computed again after each outage. With more, it is
    /// computed in the background, as often as <c>UptimeCachedPerRow</c> allows.
    /// </summary>
    public const int LiveUptimeRowsMax = 5_000;

    /// <summary>How long such uptime is cached, for each offer and outage that it counts.</summary>
    public static readonly TimeSpan UptimeCachedPerRow = TimeSpan.FromMilliseconds(5);

    /// <summary>Time ranges whose uptime is cached. The least recently read is dropped.</summary>
    public const int UptimeRangesMax = 4;
}
