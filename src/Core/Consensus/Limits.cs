namespace Tomada.Consensus;

/// <summary>Limits of the consensus core. T0 is the base timeout of a ballot.</summary>
public static class Limits
{
    /// <summary>
    /// Maximum number of members. A larger set is rejected. The design target is 10.
    /// </summary>
    public const int MembersMax = 100;

    /// <summary>
    /// Highest block height. A message with a higher one is rejected as malformed.
    /// </summary>
    public const long HeightMax = Primitives.VoteContent.HeightMax;

    /// <summary>
    /// Highest ballot of a height. A replica that reaches it stays there and waits for a decision.
    /// </summary>
    public const int BallotMax = Primitives.VoteContent.BallotMax;

    /// <summary>
    /// Maximum size of a proposed value (a block). A larger one is rejected as malformed. It is
    /// twice the size of a block's transactions, which leaves room for their effects and the block
    /// header.
    /// </summary>
    public const int ValueBytesMax = 4 * 1024 * 1024;

    /// <summary>
    /// Ballots for which one member's votes of one type are kept at a height. The lowest is
    /// dropped. Ballot timeouts double, so only a Byzantine member reaches this limit.
    /// </summary>
    public const int BallotsPerSignerMax = 64;

    /// <summary>
    /// Values kept at a height in addition to the locked one. The oldest is dropped.
    /// </summary>
    public const int KnownValuesMax = 16;

    /// <summary>
    /// Justifications kept for one ballot. Further ones are dropped, and the replica learns the
    /// decision from a peer.
    /// </summary>
    public const int JustificationsMax = 4;

    /// <summary>
    /// Messages for the next height that are buffered per peer. The oldest is dropped.
    /// </summary>
    public const int EarlyPerPeerMax = 16;

    /// <summary>Minimum T0, as a number of network round trips.</summary>
    public const int BaseTimeoutRoundTrips = 10;

    /// <summary>
    /// Longest T0 that is derived from round trips. A slower network decides in higher ballots.
    /// </summary>
    public const int DerivedBaseTimeoutMsMax = 10_000;

    /// <summary>
    /// Longest ballot timeout, as a multiple of T0, without the extra time for a large value.
    /// </summary>
    public const int TimeoutFactorMax = 64;

    /// <summary>
    /// Time in which a leader aims to send a proposal to all members. Transactions that its uplink
    /// cannot carry in this time wait for the next block.
    /// </summary>
    public const int ProposalTransferMs = 400;

    /// <summary>
    /// Uplink in kbit/s that a member assumes until it has timed its own large proposals.
    /// </summary>
    public const int InitialUplinkKbitsPerSecond = 10_000;

    /// <summary>
    /// Lowest estimate of an uplink in kbit/s, so that stalls and slow peers cannot shrink blocks
    /// without bound.
    /// </summary>
    public const int UplinkKbitsPerSecondMin = 2_000;

    /// <summary>
    /// Largest value that gets no extra time. A leader sends its Endorse ahead of a larger one.
    /// </summary>
    public const int SmallValueBytesMax = 8 * 1024;

    /// <summary>Extra time for a large value, as a multiple of its estimated transfer.</summary>
    public const int TransferTimeFactor = 3;

    /// <summary>
    /// Longest extra time that a ballot gets for a large value, as a multiple of T0. It bounds the
    /// delay from a leader that announces a value and never sends it.
    /// </summary>
    public const int ExtraTimeFactorMax = 1;

    /// <summary>
    /// Longest time before an idle replica announces its height again, as a multiple of T0.
    /// </summary>
    public const int IdleResendFactor = 4;

    /// <summary>
    /// Votes kept to detect equivocation, per signer, height and forwarding peer. The oldest is
    /// dropped. A member casts up to three votes in each ballot.
    /// </summary>
    public const int WatchedPerSignerMax = 24;

    /// <summary>
    /// Ballots of one height that are checked for conflicting values. The highest is dropped, so a
    /// Byzantine member cannot displace the low ballots that honest members use.
    /// </summary>
    public const int WatchedBallotsMax = 64;

    /// <summary>
    /// Total votes from one forwarding peer that are kept to detect equivocation. The oldest is
    /// dropped.
    /// </summary>
    public const int WatchedPerPeerMax = 16_384;

    /// <summary>
    /// Invalid signatures per second from one peer. Above this rate, its messages are dropped
    /// without verification.
    /// </summary>
    public const int FailedChecksPerSecondMax = 50;
}
