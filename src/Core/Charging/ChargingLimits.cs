namespace Tomada.Charging;

/// <summary>Limits of admission, reservations, faults, caps and billing.</summary>
public static class ChargingLimits
{
    /// <summary>The least time for an ad hoc session before a reservation's lead time, in ledger
    /// time.</summary>
    public static TimeSpan AdHocMin { get; } = TimeSpan.FromMinutes(10);

    /// <summary>How long before a reservation window its holder can start an ad hoc session that
    /// takes the place of the reservation, in ledger time.</summary>
    public static TimeSpan HolderEarlyMax { get; } = TimeSpan.FromHours(12);

    /// <summary>Other drivers' reservations that one ad hoc session stores. It can waive the
    /// no-show fee of a further one.</summary>
    public const int NotHeldMax = 128;

    /// <summary>How long an MQTT or OCPP station must report a fault before it is published, or a
    /// reservation is moved or broken, in wall time.</summary>
    public static TimeSpan StationTroubleDelay { get; } = TimeSpan.FromSeconds(10);

    /// <summary>How long a backend must report a fault before it is published.</summary>
    public static TimeSpan BackendFaultDelay { get; } = TimeSpan.FromMinutes(2);

    /// <summary>How long an EVSE must work after a fault before it is offered again.</summary>
    public static TimeSpan RecoveryDelay { get; } = TimeSpan.FromMinutes(1);

    /// <summary>The shortest time between two such changes of one EVSE.</summary>
    public static TimeSpan FaultPause { get; } = TimeSpan.FromMinutes(5);

    /// <summary>How long a backend must report a fault before a reservation is moved or broken, in
    /// ledger time.</summary>
    public static TimeSpan BackendFaultedFor { get; } = TimeSpan.FromSeconds(30);

    /// <summary>How long an EVSE must be taken, or a backend's EVSE offline, before a reservation
    /// is moved or broken. The driver may have plugged in and not started yet. It never exceeds the
    /// driver's wait.</summary>
    public static TimeSpan TakenFor { get; } = TimeSpan.FromMinutes(2);

    /// <summary>How long a driver can be expected to wait for an EVSE during the window, in ledger
    /// time. It is at most half of the window.</summary>
    public static TimeSpan DriverWait { get; } = TimeSpan.FromMinutes(5);

    /// <summary>The most moves of a leg for rejected locks. Its other moves are kept for an EVSE
    /// that is taken or faulted.</summary>
    public const int LockMovesMax = 2;

    /// <summary>The shortest pause between two checks of a reservation that can count as an
    /// outage of the node, in wall time. It matters only on a fast ledger clock.</summary>
    public static TimeSpan OutageMin { get; } = TimeSpan.FromSeconds(2);

    /// <summary>How often the node stores that an EVSE is still usable during a window, in ledger
    /// time.</summary>
    public static TimeSpan SaveEvery { get; } = TimeSpan.FromMinutes(1);

    /// <summary>How long the node waits for the sessions of a charging station that was offline,
    /// in ledger time.</summary>
    public static TimeSpan LateSessionWait { get; } = TimeSpan.FromMinutes(5);

    /// <summary>How long before the end of the grace period the node stops waiting for an offline
    /// backend, in ledger time.</summary>
    public static TimeSpan GraceMargin { get; } = TimeSpan.FromHours(1);

    /// <summary>How long failed calls to an eMSP are retried before a session is stopped at its
    /// cap or its offline limit, in ledger time.</summary>
    public static TimeSpan RetryBeforeStop { get; } = TimeSpan.FromSeconds(15);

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

    /// <summary>The largest difference between a backend's total and the ledger's price that
    /// counts as rounding, in minor units of the currency.</summary>
    public const int TotalDifferenceMax = 2;

    /// <summary>When this percentage of the network's report time is left, the node bills the
    /// certain part of a held session.</summary>
    public const int CertainPartPercent = 10;

    /// <summary>How long an ended session waits for the backend's CDR before its last values are
    /// billed, in ledger time. It waits at most half of the time that is left to report it.
    /// </summary>
    public static TimeSpan BackendCdrWait { get; } = TimeSpan.FromDays(7);

    /// <summary>The longest failed attempt. A session without energy is priced by its tariff only
    /// if it states more charging or parking time than this.</summary>
    public static TimeSpan FailedAttemptTime { get; } =
        TimeSpan.FromMilliseconds(Ledger.LedgerLimits.FailedAttemptMsMax);

    /// <summary>The least unbilled energy for which a billed session is listed for staff, in Wh.
    /// </summary>
    public const long RecoverableMinWh = 1_000;

    /// <summary>How far the clock of an eMSP or a station may be ahead, in wall time.</summary>
    public static TimeSpan ClockAheadMax { get; } = TimeSpan.FromMinutes(5);

    /// <summary>The default of sessions.costMax, in euros. Other currencies get the same order of
    /// magnitude. A truck's session of 1 MWh costs about a tenth of it.</summary>
    public const long SessionCeilingEuros = 10_000;

    /// <summary>The default of sessions.kwhPriceMax, in euros.</summary>
    public const long KwhCeilingEuros = 100;

    /// <summary>The default of sessions.dailyBudget, in euros. It covers 100,000 vouchers of 100
    /// euros.</summary>
    public const long DailyBudgetEuros = 10_000_000;

    /// <summary>The most that a standing voucher pays for one session, in euros. A lower
    /// sessions.costMax replaces it.</summary>
    public const long StandingSessionEuros = 1_000;

    /// <summary>The default of sessions.offlineBudget, in euros.</summary>
    public const long OfflineBudgetEuros = 100_000;

    /// <summary>How long sessions can start under a standing voucher, in ledger time.</summary>
    public static TimeSpan StandingWindow { get; } = TimeSpan.FromDays(3);

    /// <summary>How long after its end a session waits for the eMSP's own voucher before it is
    /// reported under a standing voucher, in ledger time.</summary>
    public static TimeSpan StandingWait { get; } = TimeSpan.FromHours(24);

    /// <summary>A new voucher must cover this much time at the EVSE's full power, so that it lasts
    /// until the first meter reading.</summary>
    public static TimeSpan FirstReading { get; } = TimeSpan.FromMinutes(1);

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
