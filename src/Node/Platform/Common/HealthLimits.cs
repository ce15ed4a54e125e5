namespace Tomada.Node.Common;

/// <summary>Thresholds of the health checks, and limits of their reports.</summary>
public static class HealthLimits
{
    /// <summary>
    /// Problems that are listed for one code. One more entry gives the number of the others.
    /// </summary>
    public const int ProblemsPerCodeMax = 20;

    /// <summary>
    /// Consecutive counts of the votes, 2 s apart, that find new blocks but no vote from a
    /// connected member. Then the member is reported as not voting.
    /// </summary>
    public const int MissedCountsMin = 3;

    /// <summary>Failures in a row from which a background task is reported as failing.</summary>
    public const int TaskFailuresMin = 3;

    /// <summary>Blocks by which a node may stay behind the network without a warning.</summary>
    public const int BehindBlocksMax = 100;

    /// <summary>Rejected device logins within `LoginWindow` that cause a warning.</summary>
    public const int RejectedLoginsMin = 3;

    /// <summary>
    /// Connections of one client ID in a row, each replacing the last within `TakeoverWithin`,
    /// from which on a login counts as rejected.
    /// </summary>
    public const int TakeoversMin = 5;

    /// <summary>Age of a replaced connection below which it counts for `TakeoversMin`.</summary>
    public static readonly TimeSpan TakeoverWithin = TimeSpan.FromMinutes(1);

    /// <summary>Devices that the warning about rejected logins names.</summary>
    public const int RejectedDevicesMax = 5;

    /// <summary>
    /// Share of the disk that must be free, but at least `FreeBytesMin` and at most
    /// `FreeBytesMax`.
    /// </summary>
    public const int FreePermille = 50;

    /// <summary>Free space below which any disk is reported as full.</summary>
    public const long FreeBytesMin = 256L << 20;

    /// <summary>Free space above which no disk is reported as full.</summary>
    public const long FreeBytesMax = 5L << 30;

    /// <summary>Bytes from the end of a log file that a diagnostics bundle includes.</summary>
    public const int BundleLogBytesMax = 8 << 20;

    /// <summary>Files of the data directory that a diagnostics bundle lists.</summary>
    public const int BundleFilesMax = 2_000;

    /// <summary>Latest beginnings and ends of problems that a node keeps in memory.</summary>
    public const int ChangesMax = 200;

    /// <summary>Interval at which all checks run.</summary>
    public static readonly TimeSpan Period = TimeSpan.FromSeconds(1);

    /// <summary>How often the node looks for invoices that are not issued yet.</summary>
    public static TimeSpan InvoicesPeriod { get; } = TimeSpan.FromMinutes(10);

    /// <summary>Age at which the results of the checks are themselves reported as stale.</summary>
    public static readonly TimeSpan StaleAfter = TimeSpan.FromSeconds(10);

    /// <summary>Time that work may wait without a new block before the chain is stalled.</summary>
    public static readonly TimeSpan StalledAfter = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Time for which the broker may not respond, a member may lack its voting key, or the node
    /// may be behind, before that is reported.
    /// </summary>
    public static readonly TimeSpan Grace = TimeSpan.FromSeconds(5);

    /// <summary>How long missed votes are reported when no further block is decided.</summary>
    public static readonly TimeSpan MissedVotesKept = TimeSpan.FromSeconds(15);

    /// <summary>Difference between two members' clocks above which a warning is given.</summary>
    public static readonly TimeSpan ClockSkewMax = TimeSpan.FromSeconds(1);

    /// <summary>How far the newest block may be ahead of the clock before it is reported.</summary>
    public static readonly TimeSpan BlockAheadMax = TimeSpan.FromMinutes(1);

    /// <summary>How long an approved admission waits before its missing connections are reported.
    /// </summary>
    public static readonly TimeSpan AdmissionReportedAfter = TimeSpan.FromSeconds(20);

    /// <summary>Interval at which the node syncs a small file to test the disk.</summary>
    public static readonly TimeSpan DiskProbePeriod = TimeSpan.FromSeconds(2);

    /// <summary>Duration above which a sync is slow.</summary>
    public static readonly TimeSpan SlowSync = TimeSpan.FromMilliseconds(500);

    /// <summary>Time in slow syncs within `SyncWindow` from which the disk is slow.</summary>
    public static readonly TimeSpan SlowSyncTotal = TimeSpan.FromSeconds(2);

    /// <summary>How long a slow sync counts.</summary>
    public static readonly TimeSpan SyncWindow = TimeSpan.FromSeconds(10);

    /// <summary>Duration of an unfinished sync from which the disk is hung.</summary>
    public static readonly TimeSpan HungSync = TimeSpan.FromSeconds(5);

    /// <summary>How long a rejected device login counts.</summary>
    public static readonly TimeSpan LoginWindow = TimeSpan.FromSeconds(60);

    /// <summary>How long new proof against a member is reported, in ledger time.</summary>
    public static readonly TimeSpan ProofReportedFor = TimeSpan.FromDays(1);

    /// <summary>
    /// Time after which a CDR, dispute or vote that waits for the company is reported, but at most
    /// a tenth of the acceptance time. Until then, the node may still respond by itself.
    /// </summary>
    public static readonly TimeSpan WaitingReportedAfter = TimeSpan.FromMinutes(10);

    /// <summary>How long before a payment is due its debtor is reminded. It covers two working days
    /// and a long weekend.</summary>
    public static readonly TimeSpan PaymentReminder = TimeSpan.FromDays(6);

    /// <summary>Interval at which the ledger's deadlines are searched, in ledger time.</summary>
    public static readonly TimeSpan DeadlineSearchPeriod = TimeSpan.FromSeconds(10);

    /// <summary>How long `tomada doctor` waits for each response of the node.</summary>
    public static readonly TimeSpan ResponseTimeout = TimeSpan.FromSeconds(10);
}
