namespace Tomada.Ocpp;

/// <summary>Limits of the gateway's metering.</summary>
public static class MeterLimits
{
    /// <summary>
    /// The newest readings of a transaction that are kept, so that they may arrive in any order.
    /// </summary>
    public const int RecentReadingsMax = 16;

    /// <summary>Reboots of the charging station that are kept for one transaction.</summary>
    public const int RebootsMax = 4;

    /// <summary>Readings of one transaction that are logged when they are set aside.</summary>
    public const int NotesMax = 10;

    /// <summary>
    /// How far the final reading may be below an earlier one, in Wh. Some meters round their
    /// periodic readings to 0.1 kWh.
    /// </summary>
    public const int RoundingWh = 50;

    /// <summary>
    /// The longest time for which a reset or a missing reading may leave energy uncounted. After a
    /// longer time, the energy is in doubt. It is three sample intervals.
    /// </summary>
    public static TimeSpan UnmeteredMax { get; } = TimeSpan.FromMinutes(3);

    /// <summary>Timestamps that differ by no more than this may mean the same moment.</summary>
    public static TimeSpan SameMoment { get; } = TimeSpan.FromSeconds(1);
}
