namespace Tomada.Node.Roaming.Cpo;

/// <summary>Limits of ad hoc charging at this company's EVSEs.</summary>
internal static class CpoLimits
{
    /// <summary>The billed sessions at its EVSE that an ended session is compared with. They are
    /// the last ones that started before its end.</summary>
    public const int NeighborsMax = 4;

    /// <summary>Most unfinished sessions. Further ones get BUSY, and their stations retry.
    /// </summary>
    public const int OpenSessionsMax = 100_000;

    /// <summary>Most sessions of one EVSE without a final report. A further one gets BUSY until
    /// its final report.</summary>
    public const int RunningPerEvseMax = 64;

    /// <summary>Most stored authorizations of one eMSP that no session has used. Further remote
    /// starts get BUSY.</summary>
    public const int UnusedPerEmspMax = 500_000;

    /// <summary>Most stored standing vouchers of one eMSP. Further ones get BUSY.</summary>
    public const int StandingPerEmspMax = 2_000;

    /// <summary>Most authorizations and reports in progress. Further ones get BUSY.</summary>
    public const int RequestsMax = 4_096;

    /// <summary>Latest authorization requests whose reply a repeated request gets again.</summary>
    public const int AuthorizeRepliesMax = 4_096;

    /// <summary>Most sessions that are submitted to the ledger at once. Others wait.</summary>
    public const int SubmissionsMax = 128;

    /// <summary>Most progress and voucher calls to one eMSP at once. Others wait.</summary>
    public const int CallsMax = 32;

    /// <summary>Unknown cards that one charging station may present each second.</summary>
    public const int UnknownCardsPerSecond = 1;

    /// <summary>Unknown cards that one charging station may present in a burst.</summary>
    public const int UnknownCardsBurst = 30;

    /// <summary>Remote starts and stops that one eMSP may request each second.</summary>
    public const int OrdersPerSecond = 100;

    /// <summary>Remote starts and stops that one eMSP may request in a burst.</summary>
    public const int OrdersBurst = 1_000;

    /// <summary>Most times that the CPO asks for a higher cap after a session has ended.</summary>
    public const int FinalRaisesMax = 8;

    /// <summary>Invalid responses of one eMSP that are logged each minute.</summary>
    public const int InvalidLogsMax = 5;

    /// <summary>Most sessions in one page of the list for staff.</summary>
    public const int PageMax = 500;

    /// <summary>Most expired records that one write removes.</summary>
    public const int PruneBatchMax = 1_000;

    /// <summary>The longest note of staff on a session, in characters.</summary>
    public const int NoteMax = 500;

    /// <summary>How long the CPO waits for an eMSP before it decides offline.</summary>
    public static TimeSpan CallTimeout { get; } = TimeSpan.FromMilliseconds(2_500);

    /// <summary>How long the CPO waits to learn whether an ad hoc driver has a reservation.
    /// </summary>
    public static TimeSpan HolderTimeout { get; } = TimeSpan.FromSeconds(1);

    /// <summary>Reservations whose holders' ad hoc sessions stay in memory. The oldest is dropped.
    /// </summary>
    public const int HoldersMax = 4_096;

    /// <summary>How long a station may take to acknowledge a remote start or stop.</summary>
    public static TimeSpan AckTimeout { get; } = TimeSpan.FromSeconds(2);

    /// <summary>How long a backend, or a station that has replied PENDING, may take to report the
    /// result of an eMSP's command. After that, the result is unknown.</summary>
    public static TimeSpan ResultTimeout { get; } = TimeSpan.FromSeconds(26);

    /// <summary>How long all cards of a station get BUSY after too many unknown ones.</summary>
    public static TimeSpan UnknownCardsPause { get; } = TimeSpan.FromSeconds(5);

    /// <summary>How long after a restore a CPO asks the eMSPs for the sessions that it lost.
    /// </summary>
    public static TimeSpan LostSessionsAskedFor { get; } = TimeSpan.FromDays(7);

    /// <summary>Most credits of no-show fees that are submitted at once. Others wait.</summary>
    public const int FeeCreditsMax = 32;

    /// <summary>How long the credit of a no-show fee may take before staff see it.</summary>
    public static TimeSpan FeeCreditDelayMax { get; } = TimeSpan.FromMinutes(10);

    /// <summary>Most such fees that staff see at once. The oldest come first.</summary>
    public const int FeesReportedMax = 20;

    /// <summary>How long before a late session a fee can be booked that the session disproves. It
    /// covers a replaced leg's window, the time until its replacement, and that window.</summary>
    public static TimeSpan FeeBeforeSessionMax { get; } = TimeSpan.FromDays(3);

    /// <summary>How often a history with a gap is searched for skipped no-show fees.</summary>
    public static TimeSpan FeeGapInterval { get; } = TimeSpan.FromHours(1);

    /// <summary>How long such a gap may last before staff see it.</summary>
    public static TimeSpan FeeGapDelayMax { get; } = TimeSpan.FromHours(6);

    /// <summary>How long a running node waits for such a gap to close.</summary>
    public static TimeSpan FeeGapMax { get; } = TimeSpan.FromDays(7);

    /// <summary>How often the follower of fees stores its place while it finds nothing.</summary>
    public static TimeSpan FeePlaceSavedEvery { get; } = TimeSpan.FromDays(1);

    /// <summary>How long an offline authorization is valid, in wall time.</summary>
    public static TimeSpan OfflineStartWithin { get; } = TimeSpan.FromMinutes(10);

    /// <summary>The least time between two progress messages, unless the cap is near.</summary>
    public static TimeSpan ProgressPause { get; } = TimeSpan.FromSeconds(1);

    /// <summary>How long a running session's readings from a gateway or backend stay only in memory
    /// and in the database that acknowledged them.</summary>
    public static TimeSpan ProgressSaveInterval { get; } = TimeSpan.FromMinutes(5);

    /// <summary>The first delay before a failed call is retried, or a session that could not be
    /// billed yet is checked again. It doubles.</summary>
    public static TimeSpan RetryMin { get; } = TimeSpan.FromMilliseconds(500);

    /// <summary>The longest such delay.</summary>
    public static TimeSpan RetryMax { get; } = TimeSpan.FromSeconds(10);

    /// <summary>How often a backend's running session is checked against the next reservation, in
    /// ledger time.</summary>
    public static TimeSpan CalendarInterval { get; } = TimeSpan.FromSeconds(30);

    /// <summary>How far from now a reported time can be. Any other is moved to this bound.
    /// </summary>
    public static TimeSpan TimeRange { get; } = TimeSpan.FromDays(3_650);

    /// <summary>How long a running session may send no report before staff see it.</summary>
    public static TimeSpan SilenceMax { get; } = TimeSpan.FromHours(12);

    /// <summary>How long a finished session is kept. One that awaits review is never removed.
    /// </summary>
    public static TimeSpan Retention { get; } = TimeSpan.FromDays(400);

    /// <summary>How often expired sessions and authorizations are removed.</summary>
    public static TimeSpan PruneInterval { get; } = TimeSpan.FromHours(1);

    /// <summary>
    /// How long after a start an earlier session waits for missing batches of the archive, which
    /// may contain its CDR. After that it is held for review.
    /// </summary>
    public static readonly TimeSpan ArchiveWait = TimeSpan.FromHours(1);

    /// <summary>How long an ended session may take to reach the ledger before staff see it.
    /// </summary>
    public static TimeSpan ReportDelayMax { get; } = TimeSpan.FromDays(2);

    /// <summary>How long before a held session's deadline staff are notified again.</summary>
    public static TimeSpan DeadlineNotice { get; } = TimeSpan.FromDays(7);

    /// <summary>How often the causes and deadlines of held sessions are checked.</summary>
    public static TimeSpan HoldCheckInterval { get; } = TimeSpan.FromMinutes(15);

    /// <summary>How often the watches of ended reservations are deleted.</summary>
    public static TimeSpan WatchesPrunedEvery { get; } = TimeSpan.FromSeconds(10);

    /// <summary>How long a reported arrival is kept after its time.</summary>
    public static TimeSpan DelayKept { get; } = TimeSpan.FromDays(7);
}
