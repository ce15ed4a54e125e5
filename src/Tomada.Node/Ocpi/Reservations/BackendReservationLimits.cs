namespace Tomada.Node.Ocpi.Reservations;

/// <summary>Limits of reservations at the EVSEs of the company's OCPI backend.</summary>
internal static class BackendReservationLimits
{
    /// <summary>The most booking locations of one backend. Further EVSEs get RESERVE_NOW.</summary>
    public const int BookingLocationsMax = 100_000;

    /// <summary>The most moves of a leg for rejected locks. Its other moves are kept for an EVSE
    /// that is taken or faulted.</summary>
    public const int LockMovesMax = 2;

    /// <summary>How long a hold waits for a status or a booking before it is rejected.</summary>
    public static TimeSpan HoldWait { get; } = TimeSpan.FromSeconds(5);

    /// <summary>The time between two checks of a reservation from its lead time on, in ledger
    /// time.</summary>
    public static TimeSpan CheckEvery { get; } = TimeSpan.FromSeconds(10);

    /// <summary>The shortest time between two such checks on a fast ledger clock.</summary>
    public static TimeSpan CheckEveryMin { get; } = TimeSpan.FromMilliseconds(250);

    /// <summary>The shortest pause between two such checks that can count as an outage of the
    /// node, in wall time. It matters only on a fast ledger clock.</summary>
    public static TimeSpan OutageMin { get; } = TimeSpan.FromSeconds(2);

    /// <summary>The longest time between two checks of any reservation.</summary>
    public static TimeSpan CheckEveryMax { get; } = TimeSpan.FromMinutes(10);

    /// <summary>How long a fault must last before a reservation is moved or broken, in ledger
    /// time.</summary>
    public static TimeSpan FaultedFor { get; } = TimeSpan.FromSeconds(30);

    /// <summary>How long an EVSE must be taken or offline before a reservation is moved, in ledger
    /// time. The driver may have plugged in and not started yet.</summary>
    public static TimeSpan TakenFor { get; } = TimeSpan.FromMinutes(2);

    /// <summary>How long a driver can be expected to wait for an EVSE during the window, in ledger
    /// time. For a short window, half of it applies.</summary>
    public static TimeSpan DriverWait { get; } = TimeSpan.FromMinutes(5);

    /// <summary>How often the node stores that an EVSE is still usable during a window, in ledger
    /// time.</summary>
    public static TimeSpan SaveEvery { get; } = TimeSpan.FromMinutes(1);

    /// <summary>How long the node waits for the sessions of a charging station that was offline,
    /// in ledger time.</summary>
    public static TimeSpan LateSessionWait { get; } = TimeSpan.FromMinutes(5);

    /// <summary>How long before the end of the grace period the node stops waiting for an offline
    /// backend, in ledger time.</summary>
    public static TimeSpan GraceMargin { get; } = TimeSpan.FromHours(1);

    /// <summary>The delay before a failed lock, booking or pull is tried again.</summary>
    public static TimeSpan RetryAfter { get; } = TimeSpan.FromSeconds(30);

    /// <summary>The first delay before a transaction that was not applied is sent again. It
    /// doubles each time, up to the longest time between two checks.</summary>
    public static TimeSpan SubmitPause { get; } = TimeSpan.FromSeconds(1);

    /// <summary>How often the node pulls a backend's booking locations.</summary>
    public static TimeSpan BookingLocationsEvery { get; } = TimeSpan.FromHours(1);
}
