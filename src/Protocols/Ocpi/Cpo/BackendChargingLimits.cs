namespace Tomada.Node.Ocpi.Cpo;

/// <summary>Limits of charging at the EVSEs of the company's OCPI backend.</summary>
internal static class BackendChargingLimits
{
    /// <summary>The sum of a tariff's differences that raises a health warning, in euros. Other
    /// currencies get the same order of magnitude.</summary>
    public const long DifferenceWarningEurosMin = 100;

    /// <summary>After staff dismiss a sum, the next warning needs ten times as much, but no more
    /// than this, in euros.</summary>
    public const long DifferenceWarningEurosMax = 10_000;

    /// <summary>The most charging periods in a session or CDR. More get status 2001.</summary>
    public const int PeriodsMax = 10_000;

    /// <summary>The most dimensions in one charging period. More get status 2001.</summary>
    public const int DimensionsMax = 64;

    /// <summary>The most sessions with one ID among which a PATCH looks for the running one.
    /// </summary>
    public const int NamesakesMax = 100;

    /// <summary>The most cards that one write compares with the backend's tokens.</summary>
    public const int TokensPerWriteMax = 1_000;

    /// <summary>The most changed cards that are remembered. After more, all are compared.</summary>
    public const int ChangedCardsMax = 20_000;

    /// <summary>Requests to an eMSP for one card of a backend, while it is still deciding.
    /// </summary>
    public const int UndecidedRequestsMax = 8;

    /// <summary>The most commands that wait for their result. Further ones are rejected.</summary>
    public const int OpenCommandsMax = 10_000;

    /// <summary>The most pulled sessions or CDRs that are processed at once.</summary>
    public const int ParallelObjectsMax = 16;

    /// <summary>The most waiting sessions and CDRs that one round tries again.</summary>
    public const int RetriesPerRoundMax = 200;

    /// <summary>The most expired records of one table that one round removes.</summary>
    public const int PrunePerRoundMax = 5_000;

    /// <summary>The most past CDRs that 'tomada ocpi check' prices.</summary>
    public const int CheckedCdrsMax = 5_000;

    /// <summary>The time between two rounds of retrying and pruning.</summary>
    public static TimeSpan RoundInterval { get; } = TimeSpan.FromSeconds(30);

    /// <summary>How long a backend may take to respond to a stop, a reservation or its
    /// cancellation. The node's own work also pauses this long for the result.</summary>
    public static TimeSpan CommandWait { get; } = TimeSpan.FromSeconds(4);

    /// <summary>The longest wait for a command's result, whatever the backend announces.</summary>
    public static TimeSpan ResultWaitMax { get; } = TimeSpan.FromMinutes(3);

    /// <summary>How long an accepted stop is not sent again.</summary>
    public static TimeSpan StopPause { get; } = TimeSpan.FromSeconds(30);

    /// <summary>How long after its session an eMSP may unlock the connector.</summary>
    public static TimeSpan UnlockWithin { get; } = TimeSpan.FromMinutes(30);

    /// <summary>How far the backend's clock may be behind the node's when a session is matched
    /// with an authorization or a CDR.</summary>
    public static TimeSpan ClockSlack { get; } = TimeSpan.FromMinutes(2);

    /// <summary>How far a session's start may lie in the future before its charging station's
    /// clock counts as wrong.</summary>
    public static TimeSpan ClockAheadMax { get; } = TimeSpan.FromSeconds(30);

    /// <summary>How far from its authorization a session can really have started.</summary>
    public static TimeSpan StartDistanceMax { get; } = TimeSpan.FromDays(1);

    /// <summary>How far apart a session and its CDR may start, if neither an ID nor an overlap
    /// links them.</summary>
    public static TimeSpan CdrStartDistanceMax { get; } = TimeSpan.FromMinutes(30);

    /// <summary>How long a backend's authorization request waits for an eMSP that is still
    /// deciding.</summary>
    public static TimeSpan UndecidedMax { get; } = TimeSpan.FromSeconds(10);

    /// <summary>How far back the daily pull requests sessions and CDRs.</summary>
    public static TimeSpan LookBack { get; } = TimeSpan.FromDays(35);

    /// <summary>How long the backend's sessions and CDRs and their authorizations are kept.
    /// </summary>
    public static TimeSpan Retention { get; } = TimeSpan.FromDays(100);

    /// <summary>How long a removed card remains as an invalid token.</summary>
    public static TimeSpan RemovedTokenKept { get; } = TimeSpan.FromDays(7);

    /// <summary>How often all cards are compared with the backend's tokens.</summary>
    public static TimeSpan CompareAllEvery { get; } = TimeSpan.FromDays(1);

    /// <summary>How long the bridge keeps a copy of readings that the list of sessions had only in
    /// memory. That list saves them much sooner.</summary>
    public static TimeSpan UnsavedReadingsKept { get; } = TimeSpan.FromHours(1);
}
