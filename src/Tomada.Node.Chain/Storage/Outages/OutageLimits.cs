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

    /// <summary>Outages in the log. Beyond it, the oldest finished ones are deleted.</summary>
    public const int OutagesMax = 500_000;

    /// <summary>How long computed uptime is cached while no outage starts or ends.</summary>
    public static readonly TimeSpan UptimeCachedFor = TimeSpan.FromMinutes(1);
}
