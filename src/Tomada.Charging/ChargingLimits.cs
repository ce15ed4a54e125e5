namespace Tomada.Charging;

/// <summary>Limits of admission, reservations, faults, caps and billing.</summary>
public static class ChargingLimits
{
    /// <summary>
    /// A session without a voucher is stopped before it costs more than this energy would, in Wh,
    /// charged over two hours.
    /// </summary>
    public const long OfflineLimitWh = 40_000;

    /// <summary>The duration of the session whose price is the offline limit.</summary>
    public static TimeSpan OfflineLimitTime { get; } = TimeSpan.FromHours(2);

    /// <summary>The longest meter interval that the check against the cap allows for.</summary>
    public static TimeSpan MeterIntervalMax { get; } = TimeSpan.FromMinutes(15);

    /// <summary>How long a session within its cap waits for an unreachable eMSP before it is
    /// reported. A session above its cap waits for half of the voucher's life.</summary>
    public static TimeSpan FinalProgressWait { get; } = TimeSpan.FromSeconds(30);

    /// <summary>How long the CPO asks for the voucher of an offline session, in ledger time.
    /// </summary>
    public static TimeSpan VoucherWait { get; } = TimeSpan.FromDays(30);

    /// <summary>How long an ended session waits for the backend's CDR before its last values are
    /// billed, in ledger time. It waits at most half of the time that is left to report it.
    /// </summary>
    public static TimeSpan BackendCdrWait { get; } = TimeSpan.FromDays(7);

    /// <summary>How far the clock of an eMSP or a station may be ahead, in wall time.</summary>
    public static TimeSpan ClockAheadMax { get; } = TimeSpan.FromMinutes(5);

    /// <summary>How many times the usual margin of a cap a CPO may ask for in advance.</summary>
    public const int NeededAheadMax = 4;

    /// <summary>A cap covers this much more time at the EVSE's full power.</summary>
    public static TimeSpan CapAhead { get; } = TimeSpan.FromMinutes(15);

    /// <summary>The allowance for the clocks of a CPO and its stations, in wall time. With a fast
    /// ledger clock, it is also the least wall time that a start window or a cap covers.</summary>
    public static TimeSpan ClockSlack { get; } = TimeSpan.FromMinutes(1);

    /// <summary>Returns a span of ledger time, widened to the clock slack of a fast clock.
    /// </summary>
    public static TimeSpan Scaled(TimeSpan span, int clockFactor) =>
        span > ClockSlack * clockFactor ? span : ClockSlack * clockFactor;
}
