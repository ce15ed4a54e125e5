using Tomada.Ledger;

namespace Tomada.Node.Common;

/// <summary>Limits of a node's configuration, database, startup and pruning.</summary>
public static class NodeLimits
{
    /// <summary>Maximum size of tomada.json. A larger file is rejected.</summary>
    public const int ConfigBytesMax = 65_536;

    /// <summary>Maximum number of founders in the configuration.</summary>
    public const int FoundersMax = LedgerLimits.MembersMax;

    /// <summary>
    /// Public keys in the cache. A full cache is cleared, which costs about 20 µs for each key in
    /// use.
    /// </summary>
    public const int ImportedKeysMax = 4_096;

    /// <summary>
    /// Maximum number of rows that one database read returns. The caller continues with another
    /// read.
    /// </summary>
    public const int ReadRowsMax = 1_024;

    /// <summary>
    /// Largest <c>node.db</c> that gets an integrity check before every start, which takes about
    /// 1 s per GiB. A larger one is checked in the background.
    /// </summary>
    public const long CheckedStoreBytesMax = 1L << 30;

    /// <summary>
    /// Size of the write-ahead log of <c>node.db</c> from which the background check stops pausing.
    /// That log cannot shrink until the check ends.
    /// </summary>
    public const long CheckWalBytesMax = 256L << 20;

    /// <summary>
    /// Largest <c>bank.db</c>, <c>cards.db</c>, <c>drivers.db</c>, <c>ocpi.db</c> or
    /// <c>staff.db</c> that gets an integrity check at every start. A larger one is checked only by
    /// a backup.
    /// </summary>
    public const long CheckedDatabaseBytesMax = 32L << 20;

    /// <summary>
    /// Writes by which a database can be ahead of its record in <c>revisions/</c>, as after a power
    /// cut. A file that is further ahead counts as replaced.
    /// </summary>
    public const int RevisionLeadMax = 4_096;

    /// <summary>Writes of OCPI or CPO sessions that wait for the disk. Further ones wait for room.
    /// </summary>
    public const int WritesWaitingMax = 10_000;

    /// <summary>Writes of OCPI or CPO sessions that share one sync.</summary>
    public const int WritesPerSyncMax = 512;

    /// <summary>
    /// Corrupt databases that the node moves aside. After one more, it does not start, because the
    /// disk is probably failing.
    /// </summary>
    public const int SetAsideMax = 8;

    /// <summary>
    /// Longest delay before the node's background tasks read a block that only updates locations,
    /// tariffs or other companies' EVSEs. They read every other block immediately.
    /// </summary>
    public static readonly TimeSpan BlockBatchPeriod = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// State snapshots that are kept. Older ones are deleted, except the last one before a gap in
    /// the history.
    /// </summary>
    public const int SnapshotsKept = 2;

    /// <summary>
    /// Minimum number of log entries between two snapshots. A large state waits until replaying
    /// them would cost as much as writing it.
    /// </summary>
    public const long SnapshotEntriesMin = 10_000;

    /// <summary>Log entries for which a snapshot waits at most during the pause after the last
    /// one, unless the state is so large that it waits longer anyway.</summary>
    public const long SnapshotEntriesMax = 100_000;

    /// <summary>State records that cost as much to write as one log entry costs to replay.
    /// </summary>
    public const int SnapshotRecordsPerEntry = 16;

    /// <summary>
    /// Log entries after the newest snapshot from which a clean stop writes another one.
    /// </summary>
    public const long StopSnapshotEntriesMin = 5_000;

    /// <summary>Records in a snapshot from which a start compacts the memory.</summary>
    public const long CompactedRecordsMin = 100_000;

    /// <summary>The heap size from which a node starts garbage collections itself.</summary>
    public const long WatchedHeapBytesMin = 1L << 30;

    /// <summary>How much such a heap grows before the next background collection.</summary>
    public const int HeapGrowthPercentMax = 15;

    /// <summary>How long a stop waits for its snapshot before it abandons it.</summary>
    public static readonly TimeSpan StopSnapshotTimeout = TimeSpan.FromSeconds(20);

    /// <summary>
    /// Queued requests from peers for older blocks. A further request is dropped.
    /// </summary>
    public const int ChainRequestsMax = 64;

    /// <summary>
    /// Queued requests for older blocks from one peer: one to catch up and one to fill a gap. A
    /// further request is dropped.
    /// </summary>
    public const int ChainRequestsPerPeerMax = 2;

    /// <summary>
    /// Responses with older blocks that wait to be verified. A further one is dropped and requested
    /// again.
    /// </summary>
    public const int ChainAnswersMax = 4;

    /// <summary>
    /// Searches and exports that can run at once, each on its own thread. With more, other work
    /// can wait for a thread.
    /// </summary>
    public const int LongRequestsMax = 14;

    /// <summary>Entries in the setting trustedProxies. A longer list is rejected.</summary>
    public const int TrustedProxiesMax = 64;

    /// <summary>Timeout for a peer to send older blocks. The node then asks another peer.</summary>
    public static readonly TimeSpan ChainAnswerTimeout = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Minimum age of a network before a starting node requests a snapshot. A younger network has
    /// too few blocks to need one.
    /// </summary>
    public static readonly TimeSpan SyncNetworkAgeMin = TimeSpan.FromMinutes(10);

    /// <summary>
    /// Minimum interval between two restarts of a node's services to load a snapshot. In between,
    /// the node catches up by executing blocks.
    /// </summary>
    public static readonly TimeSpan OpenAnewPeriod = TimeSpan.FromMinutes(10);

    /// <summary>
    /// How long a starting node waits for its first peer before it continues with its local data.
    /// </summary>
    public static readonly TimeSpan SyncPeersWait = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Total time that a starting node looks for a snapshot before it executes the blocks instead.
    /// A download in progress keeps its own timeout.
    /// </summary>
    public static readonly TimeSpan SyncTimeMax = TimeSpan.FromMinutes(20);

    /// <summary>
    /// Peer messages that are buffered while a node starts. The oldest is dropped.
    /// </summary>
    public const int KeptMessagesMax = 256;

    /// <summary>Timeout for a peer's response to a snapshot request.</summary>
    public static readonly TimeSpan SyncAnswerTimeout = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Interval between progress lines in the log while a snapshot is downloaded.
    /// </summary>
    public static readonly TimeSpan SyncSayPeriod = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Shortest allowed value of keepBlocksFor. State proofs, stored votes and peers that were
    /// offline need the recent blocks.
    /// </summary>
    public const int KeepBlocksDaysMin = 7;

    /// <summary>
    /// How long a member warns before it prunes for the first time, if no other member keeps all
    /// blocks. A restart begins the delay again.
    /// </summary>
    public static readonly TimeSpan LastCopyDelay = TimeSpan.FromHours(24);

    /// <summary>How often a node records for backups that another member keeps all blocks.
    /// </summary>
    public static readonly TimeSpan OtherCopyRenewal = TimeSpan.FromHours(1);

    /// <summary>Blocks that are pruned in one write. A pause follows each write.</summary>
    public const int OldBlocksMax = 16;

    /// <summary>
    /// Length of the pause after a pruning write, as a multiple of the time that the write took.
    /// </summary>
    public const int OldBlocksRest = 10;

    /// <summary>
    /// Age of its snapshot from which a pruned node writes a new one when a candidate is proposed.
    /// </summary>
    public static readonly TimeSpan JoinSnapshotAgeMax = TimeSpan.FromHours(1);

    /// <summary>How long an open admission pauses pruning, so that the candidate gets its blocks.
    /// </summary>
    public static readonly TimeSpan JoinPruningPause = TimeSpan.FromDays(1);

    /// <summary>Interval between checks for blocks to prune.</summary>
    public static readonly TimeSpan OldBlocksPeriod = TimeSpan.FromMinutes(1);

    /// <summary>Interval between checks for damaged and missing blocks.</summary>
    public static readonly TimeSpan RepairPeriod = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Idle read connections to the database. Further ones are closed after their query.
    /// </summary>
    public const int IdleReadersMax = 8;

    /// <summary>
    /// The largest request that imports blocks from a mirror. It holds the largest block in base64.
    /// </summary>
    public const int ImportedBlocksBytesMax = 16 * 1024 * 1024;

    /// <summary>Ledger time after a snapshot in which the next one waits for one log entry per
    /// state record.</summary>
    public static TimeSpan SnapshotPause { get; } = TimeSpan.FromMinutes(1);

    /// <summary>Attempts to empty a write-ahead log after an erasure. It then reports the file.
    /// </summary>
    public const int PurgeAttemptsMax = 100;

    /// <summary>The pause between those attempts.</summary>
    public const int PurgePauseMs = 50;
}
