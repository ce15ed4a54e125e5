using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Threading.Channels;
using Tomada.DeviceApi;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Broker;

/// <summary>
/// A message of a device, safe on disk where it must be, with a body that its topic allows.
/// </summary>
/// <param name="From">Who said it, by its credential.</param>
/// <param name="Topic">Where.</param>
/// <param name="Envelope">What.</param>
/// <param name="Invalid">Of a request: what is wrong with its body; null when nothing is.</param>
public sealed record Received(
    DeviceAddress From, UpTopic Topic, Envelope Envelope, string? Invalid)
{
    /// <summary>Where MQTT 5 wants the answer.</summary>
    internal ReplyRoute? Route { get; init; }

    /// <summary>What the topic says that it is, read once at the border.</summary>
    internal object? Body { get; init; }

    /// <summary>Whether a broker sent its stored copy because the node subscribed.</summary>
    internal bool IsRetained { get; init; }

    /// <summary>Whether it came through the control API, and so has no sequence number.</summary>
    internal bool IsDirect { get; init; }

    /// <summary>When the node read it, as a Stopwatch timestamp.</summary>
    internal long? ArrivedAt { get; init; }

    /// <summary>
    /// Whether the message log stores it. An authorization contains a card id, and a report is
    /// stored with its session before the reply.
    /// </summary>
    internal bool IsLogged =>
        Topic is not UpTopic.Request { Op: RequestOp.Authorize or RequestOp.Report };

    /// <summary>The body, where it is of this type.</summary>
    internal bool TryRead<T>([NotNullWhen(true)] out T? body)
        where T : class, IDeviceBody<T>
    {
        body = Body as T;
        return body is not null || (Body is null && Envelope.TryRead(out body, out _));
    }
}

/// <summary>What goes out to a device.</summary>
/// <param name="Topic">The whole topic.</param>
/// <param name="Payload">JSON.</param>
/// <param name="Retained">Whether a later subscriber is given the last one.</param>
/// <param name="CorrelationData">Of MQTT 5.</param>
public sealed record Outgoing(
    string Topic, byte[] Payload, bool Retained, byte[]? CorrelationData = null);

/// <summary>
/// How the company hears its devices and speaks to them: over a broker of its own in this process,
/// or over one that is run elsewhere. The desks behind it cannot tell which.
/// </summary>
/// <param name="describeNode">What dn/node says at this moment.</param>
/// <param name="wall">The wall clock.</param>
public abstract class DeviceBroker(Func<NodeBody> describeNode, TimeProvider wall)
    : IAsyncDisposable
{
    private readonly ReplyRoutes _routes = new();
    private long _sequence;

    /// <summary>Where it is, host:port.</summary>
    public abstract string Address { get; }

    /// <summary>What devices said; their order may differ from that of (bs, seq).</summary>
    public ChannelReader<Received> Inbox => Arrivals.Reader;

    /// <summary>
    /// Whether one connection carries all that a session says: then what comes after a gap need
    /// not wait for what is missing.
    /// </summary>
    public abstract bool KeepsOrder { get; }

    /// <summary>Whether sending to a device that is offline returns false.</summary>
    internal virtual bool KnowsWhoIsConnected => true;

    /// <summary>Stops accepting messages before a handover.</summary>
    internal IntakeGate Gate { get; } = new();

    /// <summary>Receive the replies to requests that came through the control API.</summary>
    internal ConcurrentDictionary<(DeviceAddress Car, MessageId Id), ChannelWriter<Reply>> Callers
    { get; } = [];

    /// <summary>Whether no message is queued on a working connection to another process.</summary>
    internal virtual bool IsIdle => true;

    protected Channel<Received> Arrivals { get; } =
        Channel.CreateBounded<Received>(BrokerLimits.InboxMax);

    protected Timestamp WallNow => new(wall.GetUtcNow().ToUnixTimeMilliseconds());

    /// <summary>
    /// Queues a message for a device; false when it is known that nothing takes it.
    /// </summary>
    public bool TrySend<T>(
        DeviceAddress to, DownTopic topic, MessageId id, T body, Timestamp? exp = null)
        where T : class, IDeviceBody<T>
    {
        if (body is Reply direct && Callers.TryGetValue((to, direct.Re), out var caller))
        {
            return caller.TryWrite(direct);
        }

        ReplyRoute? route = body is Reply reply ? _routes.Find(to, reply) : null;
        return TrySend(to, new Outgoing(
            route?.Topic ?? to.DownPrefix + topic.Path,
            Encode(id, WallNow, describeNode().Epoch, body, exp),
            topic.Retained,
            route?.CorrelationData));
    }

    /// <summary>Tells every device what dn/node says now.</summary>
    public abstract void AnnounceNode();

    /// <summary>What dn/node says at this moment.</summary>
    public NodeBody DescribeNode() => describeNode();

    /// <summary>An id for a message of the node.</summary>
    public MessageId NewId() => new(Guid.CreateVersion7(wall.GetUtcNow()));

    public abstract ValueTask DisposeAsync();

    /// <summary>Runs the broker's health checks.</summary>
    internal virtual IEnumerable<HealthFinding> CheckHealth() => [];

    /// <summary>Returns whether a device is known to have no connection. Thread-safe.</summary>
    internal virtual bool IsOffline(DeviceAddress device) => false;

    /// <summary>Returns whether a device is connected from within this process. Thread-safe.
    /// </summary>
    internal virtual bool IsInProcess(DeviceAddress device) => false;

    protected abstract bool TrySend(DeviceAddress to, Outgoing message);

    /// <summary>Remembers where a request wants its answer.</summary>
    protected void NoteRoute(Received received)
    {
        if (received is { Route: { } route, Topic: UpTopic.Request })
        {
            _routes.Keep(received.From, received.Envelope.Id, route);
        }
    }

    /// <summary>Encodes dn/node for a device, with the ledger time of this moment.</summary>
    protected Outgoing Encode(DeviceAddress to, NodeBody node)
    {
        // Devices set their clock by the difference of these two, so both are read together.
        (Timestamp ledgerNow, Timestamp wallNow) = (describeNode().Now, WallNow);
        DownTopic topic = new DownTopic.Node();
        return new Outgoing(
            to.DownPrefix + topic.Path,
            Encode(NewId(), wallNow, node.Epoch, node with { Now = ledgerNow }, null),
            topic.Retained);
    }

    private byte[] Encode<T>(MessageId id, Timestamp sentAt, long epoch, T body, Timestamp? exp)
        where T : class, IDeviceBody<T> => Envelope.Encode(
        id, sentAt, epoch, Interlocked.Increment(ref _sequence), body, exp);
}
