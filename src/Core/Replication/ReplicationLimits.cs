namespace Tomada.Replication;

/// <summary>
/// Limits of the transaction queue, of building blocks and of catching up with other nodes.
/// </summary>
public static class ReplicationLimits
{
    /// <summary>Transactions that wait for a block. A further one gets BUSY.</summary>
    public const int PendingMax = 8_192;

    /// <summary>
    /// Transactions of one company that wait for a block. A further one gets BUSY. It is below the
    /// ledger's sequence number window, so a waiting transaction never falls out of that window.
    /// </summary>
    public const int PendingPerCompanyMax = 1_000;

    /// <summary>
    /// A node's own waiting transactions that reserve or change a trip, and separately all its
    /// others, so that each kind leaves room for the other. A further one gets BUSY.
    /// </summary>
    public const int PendingPerKindMax = 750;

    /// <summary>
    /// Emergencies that go first can take one in this many of a block's transactions and bytes.
    /// Further emergencies go last.
    /// </summary>
    public const int EmergencyShare = 4;

    /// <summary>
    /// How long leg acceptances that do not complete a trip wait for those of the other CPOs, in
    /// addition to the round trip to the farthest of them. They then get their own block.
    /// </summary>
    public const long EarlyAcceptanceMs = 40;

    /// <summary>
    /// Longest round trip that is added to this wait. It is half of the shortest ballot timeout, so
    /// a distant CPO cannot make a leader look unresponsive.
    /// </summary>
    public const int EarlyAcceptanceRoundTripMsMax = 250;

    /// <summary>
    /// Leg acceptances that can wait for others, enough for all but one leg of the longest trip. A
    /// further one starts a block immediately.
    /// </summary>
    public const int EarlyAcceptancesMax = 15;

    /// <summary>
    /// How long reports, CDR acceptances and meter readings can wait to share a block, in ledger
    /// time. With the node's next tick, the wait stays below a second.
    /// </summary>
    public const long RoutineWaitMs = 900;

    /// <summary>
    /// Blocks of such transactions that a quiet network decides without a wait. That is enough for
    /// one session's last reading, report, acknowledgement and acceptance.
    /// </summary>
    public const int RoutineBurstBlocks = 4;

    /// <summary>
    /// Such transactions that start a block immediately. A node submits more than that at once, so
    /// the wait does not slow down a backlog.
    /// </summary>
    public const int RoutineBatchMin = 64;

    // The leader does not wait for a fuller batch: waiting 15 or 40 ms confirms no more trips.
    /// <summary>
    /// Total size of the transactions that a leader puts into one block, if its uplink is fast
    /// enough. The rest wait for the next block.
    /// </summary>
    public const int BatchBytesMax = 512 * 1024;

    /// <summary>
    /// Failing transactions that are remembered. The oldest is forgotten, and is tried again if it
    /// is resubmitted.
    /// </summary>
    public const int SetAsideMax = 2 * PendingMax;

    /// <summary>
    /// Steps that a leader spends testing one company's suspect transactions before a block. The
    /// rest wait for the next block.
    /// </summary>
    public const long ScreeningStepsMax = 30_000;

    /// <summary>
    /// Steps per second for testing the transactions that one peer reports as failing. Further
    /// reports are dropped.
    /// </summary>
    public const long ReportStepsPerSecondMax = 250_000;

    /// <summary>Fixed cost of testing one transaction, in steps, in addition to its rule.</summary>
    public const int TrialSteps = 50;

    /// <summary>
    /// How long a failed rule stays in the status and similar transactions stay suspect. It exceeds
    /// a node's longest retry delay.
    /// </summary>
    public const long FaultMemoryMs = 2 * 60 * 60 * SecondMs;

    /// <summary>Transactions in one gossip message. Further ones go into another message.</summary>
    public const int GossipTransactionsMax = 64;

    /// <summary>
    /// The node's own waiting transactions that are resent in one round, oldest first.
    /// </summary>
    public const int RegossipMax = 256;

    /// <summary>Total size of the transactions that are resent in one round.</summary>
    public const int RegossipBytesMax = 128 * 1024;

    /// <summary>Interval at which the node resends its own waiting transactions.</summary>
    public const long RegossipMs = 1_000;

    /// <summary>
    /// Blocks in one response to a peer that is behind. The peer requests the rest.
    /// </summary>
    public const int BlocksPerAnswerMax = 128;

    /// <summary>
    /// Total size of the blocks in one response, which has at least one. Votes wait behind a
    /// response, and this size takes 2 s at 2 Mbit/s.
    /// </summary>
    public const int BlockAnswerBytesMax = 512 * 1024;

    /// <summary>Size at which a response with block headers is full.</summary>
    public const int AnswerBytesMax = 4 * 1024 * 1024;

    /// <summary>
    /// Size of the changes of members that a node keeps from pruned blocks, so that they fit in one
    /// response. With more, pruning stops.
    /// </summary>
    public const int PrunedChangesBytesMax = 3 * 1024 * 1024;

    /// <summary>
    /// A node that joins from a pruned peer omits one in this many of the peer's blocks, the oldest
    /// ones. The peer could prune them before the node has fetched them.
    /// </summary>
    public const int JoinMarginDivisor = 8;

    /// <summary>Maximum size of an encoded snapshot part. A larger one is rejected.</summary>
    public const int SnapshotPartBytesMax = 4 * 1024 * 1024;

    /// <summary>
    /// Block headers in one response to a new node. The node requests more only from a peer that
    /// sends full responses.
    /// </summary>
    public const int SealsPerAnswerMax = 1_024;

    /// <summary>
    /// Timeout for downloading a snapshot from one peer. The node then tries the next peer.
    /// </summary>
    public const long SnapshotPeerMs = 300_000;

    /// <summary>
    /// Additional timeout for block headers or a snapshot part: the time of the largest one at
    /// 2 Mbit/s.
    /// </summary>
    public const long SnapshotTransferMs = 17_000;

    /// <summary>
    /// Time added to <see cref="SnapshotPeerMs"/> for each verified block header, because a long
    /// chain takes longer and headers cannot be forged.
    /// </summary>
    public const long SnapshotSealMs = 1;

    /// <summary>
    /// Blocks that a node must be behind before it ignores gossiped transactions, to save time for
    /// catching up. Their senders resend them.
    /// </summary>
    public const long FarBehindMin = 64;

    /// <summary>
    /// Blocks that a starting node must be behind a snapshot to load it. With fewer, it executes
    /// the blocks.
    /// </summary>
    public const long SnapshotGapMin = 2_000;

    /// <summary>
    /// Blocks that a running node must be behind to restart its services and load a snapshot. It is
    /// higher than at startup because devices are briefly disconnected.
    /// </summary>
    public const long RunningSnapshotGapMin = 10 * SnapshotGapMin;

    /// <summary>
    /// How long a running node waits for block 1, which its peers may have pruned, before it
    /// restarts its services to load a snapshot.
    /// </summary>
    public const long FirstBlockWaitMs = 60_000;

    /// <summary>
    /// How long a new node waits for a peer with all blocks before it starts from a pruned one.
    /// </summary>
    public const long PrunedJoinWaitMs = 30_000;

    /// <summary>
    /// Additional time in which a new node retries a connected peer that reports all blocks.
    /// </summary>
    public const long FullPeerWaitMs = 300_000;

    /// <summary>Interval at which a running node that is far behind requests a snapshot.</summary>
    public const long SnapshotAskMs = 5_000;

    /// <summary>
    /// Maximum number of parts in a snapshot. A larger state has no snapshot and must be rebuilt
    /// from the blocks.
    /// </summary>
    public const int SnapshotPartsMax = 16_384;

    /// <summary>Initial timeout for a block request. The node then asks another peer.</summary>
    public const long BlockRequestTimeoutMs = 1_000;

    /// <summary>
    /// Longest timeout for a block request, enough for the largest response at 2 Mbit/s. The
    /// timeout doubles when it expires and halves after a useful response.
    /// </summary>
    public const long BlockRequestPatienceMaxMs = 16_000;

    /// <summary>
    /// Maximum difference between a proposed block's time and the local ledger clock, in real time.
    /// </summary>
    public const long ClockToleranceMs = 2_000;

    /// <summary>
    /// Time for which blocks can omit a company's waiting transactions before the leader counts as
    /// censoring, as a multiple of the base ballot timeout.
    /// </summary>
    public const int ComplaintFactor = 4;

    /// <summary>Verified signatures in the cache. The oldest is dropped.</summary>
    public const int VerifiedMax = 65_536;

    /// <summary>The interval over which per-second limits are counted.</summary>
    public const long SecondMs = 1_000;

    /// <summary>
    /// Recent heights whose votes are held in memory to detect equivocation. Older votes are in the
    /// database.
    /// </summary>
    public const int WatchedHeightsMax = 1_024;

    /// <summary>Interval at which received votes are written to the database.</summary>
    public const long KeepVotesMs = 2_000;

    /// <summary>
    /// Heights in one database row of stored votes. Further heights go into another row.
    /// </summary>
    public const int HeardHeightsPerRowMax = 64;

    /// <summary>
    /// Votes in one database row, unless a single height has more. Further heights go into another
    /// row.
    /// </summary>
    public const int HeardVotesPerRowMax = 1_024;

    /// <summary>
    /// Votes in one message that shows conflicting votes to peers. Further votes are left out.
    /// </summary>
    public const int HeldVotesPerMessageMax = 512;

    /// <summary>
    /// Ballots per second for which a node sends conflicting votes to its peers. Further ballots
    /// are skipped.
    /// </summary>
    public const int ShowsPerSecondMax = 10;

    /// <summary>
    /// Votes for old heights that are compared with the database per second. Further ones are
    /// dropped.
    /// </summary>
    public const int RecallsPerSecondMax = 20;

    /// <summary>
    /// Interval at which a starting node repeats its request to peers that have not responded.
    /// </summary>
    public const long AwakeningAskMs = 500;

    /// <summary>Interval at which a node repeats its offer or signature in a recovery.</summary>
    public const long RecoveryResendMs = 1_000;

    /// <summary>
    /// How long a recovery waits for a reachable member that does not report its height, or does
    /// not deliver the blocks that it reports. After that, the plan can be signed without it.
    /// </summary>
    public const long RecoveryCatchUpMs = 30_000;

    /// <summary>
    /// Maximum age of a recovery block's time when a node signs it, in real time. An older plan is
    /// rejected, because it would leave too little time for postponed deadlines.
    /// </summary>
    public const long RecoveryPlanAgeMsMax = 12L * 60 * 60 * 1_000;

    /// <summary>
    /// How many attempts a recovery plan may be ahead of a node's own count. The node does not sign
    /// a plan that is further ahead.
    /// </summary>
    public const int RecoveryRoundsAheadMax = 16;

    /// <summary>
    /// Recovery blocks that a node sends to its peers, so that a member on another chain notices.
    /// A further one replaces the oldest.
    /// </summary>
    public const int AnnouncedRecoveriesMax = 8;

    /// <summary>Interval at which a node sends those blocks again.</summary>
    public const long RecoveryAnnounceMs = 60_000;

    /// <summary>Accepted breaks that a node remembers. A further one replaces the oldest.</summary>
    public const int AcceptedBreaksMax = 256;

    /// <summary>
    /// How long a starting node waits for responses from a quorum. It then follows the ledger
    /// without voting until they arrive.
    /// </summary>
    public const long AwakeningFollowMs = 1_000;

    /// <summary>
    /// How long a starting node waits for further responses once a quorum, including itself, has
    /// responded.
    /// </summary>
    public const long AwakeningGraceMs = 1_000;
}
