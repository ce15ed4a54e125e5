namespace Tomada.Node.Ocpi.Bookings;

/// <summary>Limits of the bookings, trips and reservations of an eMSP's backend.</summary>
public static class BookingLimits
{
    /// <summary>Size of one booking request or reservation command, in bytes of JSON.</summary>
    public const int RequestBytesMax = 8_192;

    /// <summary>Tokens in one booking request.</summary>
    public const int TokensMax = 10;

    /// <summary>Requests that a booking lists. Beyond that, the oldest change is dropped.</summary>
    public const int RequestsListedMax = 16;

    /// <summary>
    /// Bookings of one connection that are kept although they were never reserved. Beyond that, a
    /// new request deletes the oldest.
    /// </summary>
    public const int RejectedMax = 10_000;

    /// <summary>Bookings or booking locations that one database write handles.</summary>
    public const int BatchMax = 256;

    /// <summary>
    /// Transactions that wait for a block, and as many that wait to be submitted. A further new
    /// booking ends as FAILED, and a further cancellation or extension is retried.
    /// </summary>
    public const int SubmissionsMax = 1_024;

    /// <summary>
    /// How long a booking request waits for the decision. After that, the response is PENDING.
    /// </summary>
    public static TimeSpan DecisionWait { get; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// How long RESERVE_NOW and CANCEL_RESERVATION wait for the ledger. After that, the result is
    /// TIMEOUT, and a new reservation that is confirmed later is canceled.
    /// </summary>
    public static TimeSpan CommandWait { get; } = TimeSpan.FromSeconds(25);

    /// <summary>
    /// Time to charge that RESERVE_NOW reserves after its expiry date, in ledger time.
    /// </summary>
    public static TimeSpan ChargingTime { get; } = TimeSpan.FromHours(1);

    /// <summary>Time for a block to include a booking that starts now.</summary>
    public static TimeSpan StartMargin { get; } = TimeSpan.FromSeconds(2);

    /// <summary>Interval at which a reservation that waits for the ledger is checked.</summary>
    public static TimeSpan Recheck { get; } = TimeSpan.FromSeconds(90);

    /// <summary>Interval at which the node looks for no-show fees that it missed while it was down.
    /// </summary>
    public static TimeSpan MissedFeesEvery { get; } = TimeSpan.FromMinutes(1);

    /// <summary>Interval at which the node checks for expired reservations and retries.</summary>
    public static TimeSpan Tick { get; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Interval at which all booking locations are compared with the ledger. This finds offers that
    /// expired without a transaction, and moves the calendars forward.
    /// </summary>
    public static TimeSpan LocationScan { get; } = TimeSpan.FromMinutes(15);

    /// <summary>
    /// How long a booking is kept after its last change and its end. Late CDRs need its token.
    /// </summary>
    public static TimeSpan Retention { get; } = TimeSpan.FromDays(120);

    /// <summary>How long a booking that was never reserved is kept.</summary>
    public static TimeSpan RejectedRetention { get; } = TimeSpan.FromDays(7);
}
