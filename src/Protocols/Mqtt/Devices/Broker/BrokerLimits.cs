using Tomada.Common;
using Tomada.DeviceApi;

namespace Tomada.Node.Devices.Broker;

/// <summary>
/// Limits of the embedded MQTT broker and of the node's connections to an external broker.
/// </summary>
public static class BrokerLimits
{
    /// <summary>
    /// Maximum size of a connection's first packet, which arrives before authentication, in bytes.
    /// </summary>
    public const int FirstPacketMax = 8_192;

    /// <summary>
    /// Maximum size of every later packet, in bytes. A larger one resets the connection.
    /// </summary>
    public const int PacketMax = 262_144;

    /// <summary>
    /// Maximum number of this machine's addresses in the broker's certificate. Further ones are
    /// left out.
    /// </summary>
    public const int OwnAddressesMax = 64;

    /// <summary>
    /// Maximum number of connected devices. A further one is rejected with "server busy".
    /// </summary>
    public const int SessionsMax = 40_000;

    /// <summary>Subscriptions per MQTT session. A further one is rejected.</summary>
    public const int SubscriptionsMax = 16;

    /// <summary>Unacknowledged messages that an MQTT 5 client can send (Receive Maximum).</summary>
    public const ushort ReceiveMax = DeviceLimits.RateBurst;

    /// <summary>
    /// Bytes buffered from a throttled device. When the buffer is full, the broker stops reading
    /// its connection.
    /// </summary>
    public const int ReadAheadMax = 65_536;

    /// <summary>
    /// Messages that wait to be processed. When the queue is full, the broker stops reading all
    /// connections.
    /// </summary>
    public const int InboxMax = 10_000;

    /// <summary>
    /// Queued messages to an external broker at which announcements to further devices wait.
    /// </summary>
    public const int BacklogQueuedMax = 100;

    /// <summary>Maximum number of messages in one disk write.</summary>
    public const int LogBatchMax = 256;

    /// <summary>
    /// Newest rows of the device log in which messages are kept. Older ones are deleted, except for
    /// session messages.
    /// </summary>
    public const long LogRowsMax = 1_000_000;

    /// <summary>
    /// Session messages kept in the device log. They have their own limit because they are needed
    /// for billing and may have to wait for the ledger. The oldest are deleted.
    /// </summary>
    public const long SessionRowsMax = 1_000_000;

    /// <summary>How long a car's plan requests, positions and other queries are kept.</summary>
    public static readonly TimeSpan CarQueryKept = TimeSpan.FromDays(3);

    /// <summary>The pause between two searches for car data that is past its time.</summary>
    public static readonly TimeSpan CarDataCheckPeriod = TimeSpan.FromHours(6);

    /// <summary>
    /// Unacknowledged messages that an external broker can send to one of the node's connections.
    /// </summary>
    public const int WorkerUnackedMax = 256;

    /// <summary>
    /// Messages of one device that wait for an earlier message. At the limit, the oldest is
    /// processed without it.
    /// </summary>
    public const int HeldMax = 64;

    /// <summary>
    /// Messages queued for one throttled device when the broker is external. Further ones are
    /// dropped.
    /// </summary>
    public const int EarlyMax = 1_000;

    /// <summary>
    /// Gaps that are tracked in one device's message sequence. The oldest is abandoned.
    /// </summary>
    public const int GapsMax = 16;

    /// <summary>
    /// Requests whose MQTT 5 response topic is remembered. At the limit, the reply to the oldest
    /// goes to dn/reply/{op}.
    /// </summary>
    public const int ReplyRoutesMax = 10_000;

    /// <summary>Maximum size of MQTT 5 correlation data. A request with more is rejected.</summary>
    public const int CorrelationBytesMax = 256;

    /// <summary>Times that missing messages are requested before the gap is abandoned.</summary>
    public const int GapAsksMax = 3;

    /// <summary>How long a message from an external broker waits for an earlier message.</summary>
    public static TimeSpan HeldFor { get; } = TimeSpan.FromMilliseconds(250);

    /// <summary>
    /// How long an external broker keeps messages for a node that is offline (session expiry).
    /// </summary>
    public static TimeSpan WorkerSession { get; } = TimeSpan.FromDays(7);

    /// <summary>Delay before an external broker is reloaded after a credential changes.</summary>
    public static TimeSpan ReloadAfter { get; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Interval between checks whether an external broker's certificate needs renewal.
    /// </summary>
    public static TimeSpan RenewalLook { get; } = TimeSpan.FromDays(1);

    /// <summary>
    /// Initial delay before the node reconnects to an external broker. It doubles after each
    /// failure.
    /// </summary>
    public static TimeSpan WorkerRetryMin { get; } = TimeSpan.FromMilliseconds(100);

    /// <summary>Longest delay before the node reconnects to an external broker.</summary>
    public static TimeSpan WorkerRetryMax { get; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Timeout for a client to send CONNECT, and to complete any packet that it has started.
    /// </summary>
    public static TimeSpan CommunicationTimeout { get; } = TimeSpan.FromSeconds(10);

    /// <summary>How long a connection waits for the one with the same client ID to end.</summary>
    public static TimeSpan TakeoverDelay { get; } = TimeSpan.FromMilliseconds(500);

    /// <summary>How long a request through the control API waits for its final reply.</summary>
    public static TimeSpan DirectReplyTimeout { get; } = TimeSpan.FromSeconds(30);

    /// <summary>How long the broker waits for connections to close when it stops.</summary>
    public static TimeSpan ShutdownTimeout { get; } = TimeSpan.FromSeconds(2);

    /// <summary>Creates one device's rate limit. The burst grows with the rate.</summary>
    internal static TokenBucket DeviceRate(
        TimeProvider wall, int perSecond = DeviceLimits.RatePerSecond) => new(
        perSecond, (double)perSecond * DeviceLimits.RateBurst / DeviceLimits.RatePerSecond, wall);
}
