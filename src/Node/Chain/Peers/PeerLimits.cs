using Tomada.Node.Common;

namespace Tomada.Node.Peers;

/// <summary>Limits of discovery and of the connections between nodes.</summary>
public static class PeerLimits
{
    /// <summary>
    /// Maximum size of a frame. A larger frame is not sent, and receiving one closes the stream.
    /// </summary>
    public const int FrameBytesMax = 8 * 1024 * 1024;

    /// <summary>
    /// Maximum size of a frame while a network is created, several times the largest genesis. A
    /// larger one closes the stream.
    /// </summary>
    public const int FoundingBytesMax = 256 * 1024;

    /// <summary>
    /// Maximum size of a batch of small frames. Receiving a larger batch closes the stream.
    /// </summary>
    public const int BatchBytesMax = 64 * 1024;

    /// <summary>Maximum overhead of the message that wraps a frame.</summary>
    public const int EnvelopeBytesMax = 64;

    /// <summary>Maximum size of a handshake frame. A larger one closes the stream.</summary>
    public const int HandshakeBytesMax = 4_096;

    /// <summary>Timeout for a handshake, after which the stream is closed.</summary>
    public static readonly TimeSpan HandshakeTimeout = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Maximum size of a multicast announcement, small enough to avoid fragmentation. A larger one
    /// is rejected.
    /// </summary>
    public const int DatagramBytesMax = 1_200;

    /// <summary>Datagrams processed per second. Further ones are dropped unread.</summary>
    public const int DatagramsPerSecondMax = 500;

    /// <summary>
    /// Frames queued for one peer. The oldest is dropped, because consensus resends its messages.
    /// </summary>
    public const int SendFramesMax = 4_096;

    /// <summary>Total size of the frames queued for one peer. The oldest are dropped.</summary>
    public const long SendBytesMax = 4L * FrameBytesMax;

    /// <summary>
    /// Frames per second from one peer, as average and as burst. A faster peer is throttled, and
    /// its own send queue drops the oldest frames.
    /// </summary>
    public const int FramesPerSecondMax = 20_000;

    /// <summary>
    /// Data per second from one peer, as average and as burst. A faster peer is throttled.
    /// </summary>
    public const int BytesPerSecondMax = 64 * 1024 * 1024;

    /// <summary>
    /// Frames from one peer that wait to be processed. At the limit, the node stops reading from
    /// that peer only.
    /// </summary>
    public const int IncomingFramesMax = 1_024;

    /// <summary>
    /// Total size of the frames from one peer that wait to be processed, excluding the first. At
    /// the limit, the node stops reading from that peer only.
    /// </summary>
    public const long IncomingBytesMax = 2L * FrameBytesMax;

    /// <summary>
    /// Average frames per second from one peer while a network is created. Further ones are
    /// dropped, and the peer resends them.
    /// </summary>
    public const int FoundingPerSecondMax = 100;

    /// <summary>
    /// Frames in a burst from one peer while a network is created. Further ones are dropped.
    /// </summary>
    public const int FoundingBurstMax = 500;

    /// <summary>
    /// Frames that wait to be processed while a network is created. Further ones are dropped, and
    /// the peers resend them.
    /// </summary>
    public const int FoundingIncomingMax = 1_024;

    /// <summary>
    /// Companies whose addresses are remembered. At the limit, an announcement from a non-member is
    /// rejected, and a member replaces the least recently seen non-member.
    /// </summary>
    public const int KnownPeersMax = 400;

    /// <summary>
    /// Non-members remembered from one source address. Further ones are rejected. It equals the
    /// maximum number of founders, which can share a machine.
    /// </summary>
    public const int KnownPerSourceMax = NodeLimits.FoundersMax;

    /// <summary>Address changes of one company in a burst. Further ones are rejected.</summary>
    public const int MovesMax = 5;

    /// <summary>Time after which a company can change its address once more.</summary>
    public static readonly TimeSpan MovePeriod = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Average announcements per second that one connection can forward. Further ones are dropped.
    /// </summary>
    public const int PassedOnPerSecondMax = 10;

    /// <summary>
    /// Announcements that one connection can forward in a burst, as it does when it opens.
    /// </summary>
    public const int PassedOnBurstMax = KnownPeersMax + 100;

    /// <summary>
    /// Messages per second with blocks, snapshot parts or heights from a company that is not on
    /// this node's ledger. Further ones are dropped.
    /// </summary>
    public const int ChainPerSecondMax = 20;

    /// <summary>IP addresses that are tried for one DNS name.</summary>
    public const int AddressesPerNameMax = 4;

    /// <summary>Failed connections that one health message names. The log has all.</summary>
    public const int FailuresShownMax = 5;

    /// <summary>Timeout for a DNS lookup. The lookup is retried later.</summary>
    public static readonly TimeSpan ResolveTimeout = TimeSpan.FromSeconds(5);

    /// <summary>Interval between lookups of a name that resolves to this node.</summary>
    public static readonly TimeSpan ResolvePeriod = TimeSpan.FromSeconds(60);

    /// <summary>
    /// Concurrent connections, including handshakes in progress. Further ones are closed.
    /// </summary>
    public const int ConnectionsMax = 512;

    /// <summary>
    /// Connections from companies that are not on the ledger. Further ones are rejected. It exceeds
    /// the maximum number of founders.
    /// </summary>
    public const int StrangersMax = 128;

    /// <summary>
    /// Unauthenticated connections. Further ones are closed, unless they come from a member's last
    /// known address, so that outsiders cannot lock members out.
    /// </summary>
    public const int UnprovenMax = 256;

    /// <summary>
    /// Unauthenticated connections from one IPv4 address or IPv6 /64 network. Further ones are
    /// closed. Founders on one machine share an address.
    /// </summary>
    public const int UnprovenPerAddressMax = 16;

    /// <summary>Rejections that are logged in a burst. Further ones are only counted.</summary>
    public const int RefusalLogsMax = 20;

    /// <summary>Time after which one more rejection can be logged.</summary>
    public static readonly TimeSpan RefusalLogPeriod = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Initial delay before reconnecting. It doubles after each failure, and the actual wait is a
    /// random 50% to 100% of it.
    /// </summary>
    public static readonly TimeSpan BackoffMin = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Longest delay before reconnecting. The node with the higher company ID also waits this long
    /// for the other node to connect first.
    /// </summary>
    public static readonly TimeSpan BackoffMax = TimeSpan.FromSeconds(2);

    /// <summary>Interval between the first announcements after a start.</summary>
    public static readonly TimeSpan AnnounceFast = TimeSpan.FromMilliseconds(250);

    /// <summary>
    /// Number of announcements that are sent at the <see cref="AnnounceFast"/> interval.
    /// </summary>
    public const int AnnounceFastCount = 40;

    /// <summary>Interval between later announcements.</summary>
    public static readonly TimeSpan AnnounceSlow = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Interval at which an idle connection sends a heartbeat and checks for the peer's.
    /// </summary>
    public static readonly TimeSpan AlivePeriod = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Time without data after which a connection is dead, if two consecutive checks confirm it.
    /// The checks add up to 2 s. A one-way failure is detected just as fast.
    /// </summary>
    public static readonly TimeSpan SilenceMax = TimeSpan.FromSeconds(3);

    /// <summary>
    /// Interval at which a connected node proves that it is the newest copy of its data directory.
    /// </summary>
    public static readonly TimeSpan InstancePeriod = TimeSpan.FromSeconds(5);

    /// <summary>
    /// How long a restored node waits for the remaining members, once one has confirmed that the
    /// original node is not connected.
    /// </summary>
    public static readonly TimeSpan RestoredWaitMax = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How long a quorum recovery waits after a start for other nodes to connect, and after a
    /// connection for that node's height.
    /// </summary>
    public static readonly TimeSpan RecoveryWait = TimeSpan.FromSeconds(15);

    /// <summary>How long a stale copy is reported after it last tried to connect.</summary>
    public static readonly TimeSpan DuplicateReportedFor = TimeSpan.FromMinutes(10);

    /// <summary>
    /// Time after a start until a member that has not been found is reported as not responding.
    /// </summary>
    public static readonly TimeSpan FindWithin = TimeSpan.FromSeconds(8);

    /// <summary>
    /// Announcements of other networks that are inspected per second to identify the sender.
    /// Further ones are ignored.
    /// </summary>
    public const int OthersPerSecondMax = 10;

    /// <summary>
    /// Change in a peer's measured clock offset that is ignored as network jitter.
    /// </summary>
    public static readonly TimeSpan ClockWobble = TimeSpan.FromSeconds(1);

    /// <summary>How long the information in a peer's announcement stays valid.</summary>
    public static readonly TimeSpan HeardFor = TimeSpan.FromMinutes(2);

    /// <summary>
    /// How long a dead connection gets to close normally before it is aborted. Unacknowledged data
    /// could otherwise keep it open for 15 minutes.
    /// </summary>
    public static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(1);
}
