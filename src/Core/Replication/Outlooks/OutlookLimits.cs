namespace Tomada.Replication;

/// <summary>Limits of the availability forecasts that CPOs send to other members.</summary>
public static class OutlookLimits
{
    /// <summary>
    /// Time slots in a forecast, which is one day with the default grid. For later slots, only
    /// reservations are known.
    /// </summary>
    public const int SlotsMax = 288;

    /// <summary>Size of the slot bitmap of one EVSE.</summary>
    public const int TakenBytesMax = SlotsMax / 8;

    /// <summary>EVSEs in one forecast message. A CPO with more sends several messages.</summary>
    public const int EvsesPerWordMax = 256;

    /// <summary>Maximum size of a forecast message. A larger one is rejected.</summary>
    public const int ContentBytesMax = 64 * 1024;

    /// <summary>
    /// EVSEs in one forecast request. A node that needs more sends several requests.
    /// </summary>
    public const int AskedMax = 64;

    /// <summary>Longest validity of a forecast.</summary>
    public const int ValidMsMax = 600_000;

    /// <summary>
    /// Forecasts and requests per second from one peer. Further ones are dropped.
    /// </summary>
    public const int MessagesPerSecondMax = 64;
}
