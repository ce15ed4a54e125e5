namespace Tomada.Node.Ocpi.Reservations;

/// <summary>Limits of reservations at the EVSEs of the company's OCPI backend.</summary>
internal static class BackendReservationLimits
{
    /// <summary>The most booking locations of one backend. Further EVSEs get RESERVE_NOW.</summary>
    public const int BookingLocationsMax = 100_000;

    /// <summary>How long a hold waits for a status or a booking before it is rejected.</summary>
    public static TimeSpan HoldWait { get; } = TimeSpan.FromSeconds(5);

    /// <summary>The time between two checks of a reservation from its lead time on, in ledger
    /// time.</summary>
    public static TimeSpan CheckEvery { get; } = TimeSpan.FromSeconds(10);

    /// <summary>The shortest time between two such checks on a fast ledger clock.</summary>
    public static TimeSpan CheckEveryMin { get; } = TimeSpan.FromMilliseconds(250);

    /// <summary>The longest time between two checks of any reservation.</summary>
    public static TimeSpan CheckEveryMax { get; } = TimeSpan.FromMinutes(10);

    /// <summary>The delay before a failed lock, booking or pull is tried again.</summary>
    public static TimeSpan RetryAfter { get; } = TimeSpan.FromSeconds(30);

    /// <summary>How often the node pulls a backend's booking locations.</summary>
    public static TimeSpan BookingLocationsEvery { get; } = TimeSpan.FromHours(1);
}
